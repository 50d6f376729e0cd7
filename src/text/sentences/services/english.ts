/** Strings for the Kubernetes Services that lead to no pod, or do not follow a failover. */
export const english = {
  serviceSelector:
    'The Service {{service}} selects no pod in the files, so its clients cannot connect.',
  serviceSelector_used:
    'The Service {{service}} selects no pod in the files, so the nodes cannot connect to {{host}}.',
  serviceSelector_pod:
    'The Service {{service}} does not select the pod {{pod}}, so the name {{host}} does not resolve.',
  serviceSelector_fix:
    'Change its selector ({{selector}}) to labels that the intended pods have. A pod must have every label of the selector. Then check that kubectl describe service {{service}} lists endpoints.',
  serviceDomain:
    'The name {{host}} does not resolve, because {{service}} is not the serviceName or subdomain of the pod {{pod}}.',
  serviceDomain_fix:
    'Use the name of the headless Service that serviceName or subdomain states, and create that Service if it is missing.',
  serviceDomain_missing:
    'The name {{host}} does not resolve, because the pod {{pod}} has neither a serviceName nor a subdomain.',
  serviceDomain_fix_missing:
    'Set serviceName of its StatefulSet, or subdomain of the pod, to {{service}}. Kubernetes cannot change serviceName, so the StatefulSet must be created again, and its pods must be replaced. First check that their data is on persistent volumes.',
  serviceOfFirstMaster:
    'The Service {{service}} selects only {{master}}, which starts as master, so its clients cannot write after a failover. The clients of the twin ask the Sentinels instead.',
  serviceOfFirstMaster_detail:
    'Sentinel changes no labels. The Service has no endpoint while that pod is down, and then leads to a replica, which answers writes with READONLY.',
  serviceOfFirstMaster_fix:
    'Let the clients ask the Sentinels for the master, which needs an address for each server that the clients can reach. Otherwise point the Service at a proxy that follows the master. If no client writes through this Service, accept this finding.',
  assumeClientsAskSentinels:
    'Clients are assumed to ask the Sentinels for the master. The Service {{service}} selects only {{master}}, and does not follow a failover.',
} as const;
