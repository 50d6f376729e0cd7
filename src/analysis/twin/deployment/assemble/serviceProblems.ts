/** Finds the Kubernetes Services that lead to no pod, or only to the pod that starts as master. */
import { hasUnknown } from '../../shell/Unknowns.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import { selects, selectsByOrdinal, type PodService } from '../kubernetes/services.ts';
import { problemAt } from '../problemAt.ts';
import { masterHostsOf, targetOf } from './Directory.ts';
import { lineOf, valueOf, type Member } from './Member.ts';
import { membersIn, workloadsIn, type TwinDeployment } from './TwinDeployment.ts';

const ANNOUNCED = '(?:sentinel |\\w+-)announce-ip';

/** A host name that a node uses, with the Service that provides it and the pod that it names. */
interface ServiceName {
  readonly host: string;
  readonly service: PodService;
  readonly member?: Member;
}

export function serviceProblems(deployment: TwinDeployment): readonly Fact[] {
  const members = membersIn(deployment);
  const all = workloadsIn(deployment).flatMap(({ services = [] }) => services);
  const hasOpenMaster = members.flatMap(masterHostsOf).some(hasUnknown);
  const services = [...new Map(all.map((one) => [`${one.namespace}/${one.name}`, one])).values()];
  const names = hostsIn(deployment).flatMap(
    (host) => findServiceName(host, services, members) ?? [],
  );
  return services.flatMap((service) => {
    if (service.areLabelsOpen) return [];
    const own = names.filter((one) => one.service === service);
    const isUsed = own.length > 0 || hasOpenMaster;
    return (
      own.map(brokenName).find(Boolean) ??
      unusedEmptyService(service, members) ??
      serviceOfFirstMaster(service, deployment, services, isUsed) ??
      []
    );
  });
}

/** Returns the hosts by which the nodes find each other. */
function hostsIn(deployment: TwinDeployment): readonly string[] {
  const members = membersIn(deployment);
  const others = [
    ...members.flatMap(({ variants }) => variants.flatMap((one) => valueOf(one, ANNOUNCED) ?? [])),
    ...(deployment.creation?.args ?? []).flatMap((arg) => /^(.+):\d+$/.exec(arg)?.[1] ?? []),
  ];
  return [
    ...new Set([...members.flatMap(masterHostsOf), ...others.map((one) => targetOf(one).host)]),
  ];
}

/** A name is `[POD.]SERVICE[.NAMESPACE[.svc…]]`, or the address of a Service. */
function findServiceName(
  host: string,
  services: readonly PodService[],
  members: readonly Member[],
): ServiceName | undefined {
  const find = ([name, namespace, suffix = 'svc']: readonly string[]): PodService | undefined =>
    services.find(
      (one) =>
        one.name === name &&
        suffix === 'svc' &&
        (!namespace || !one.namespace || hasUnknown(namespace) || one.namespace === namespace),
    );
  const labels = host.split('.');
  const direct = find(labels) ?? services.find(({ clusterIp }) => host && clusterIp === host);
  const member = members.find(({ pod }) => pod.name === labels[0]);
  const domain = member && find(labels.slice(1));
  if (direct !== undefined) return { host, service: direct };
  return domain && { host, service: domain, member };
}

/** A pod has a name in the domain of a Service only if that is its subdomain, and if the Service selects it. */
function brokenName({ host, service, member }: ServiceName): Fact | undefined {
  const params = { ...paramsOf(service), host, pod: member?.pod.name ?? '' };
  const error = (code: string, variant: string): Fact =>
    problemAt('error', code, service.name, service.at, { ...params, variant });
  if (service.selectsNothing) return error('serviceSelector', 'used');
  if (member === undefined) return undefined;
  if (!selects(service, member.pod)) return error('serviceSelector', 'pod');
  const { subdomain } = member.pod;
  if (subdomain === '') return error('serviceDomain', 'missing');
  return subdomain && subdomain !== service.name ? error('serviceDomain', '') : undefined;
}

function unusedEmptyService(service: PodService, members: readonly Member[]): Fact | undefined {
  return service.selectsNothing && members.some((member) => targets(service, member))
    ? problemAt('warning', 'serviceSelector', service.name, service.at, paramsOf(service))
    : undefined;
}

/**
 * Sentinel changes no label. A Service is no mistake if it only gives the first master an address:
 * if the nodes use it inside the cluster, or if every server announces a Service of its own.
 */
function serviceOfFirstMaster(
  service: PodService,
  { shards, sentinels }: TwinDeployment,
  services: readonly PodService[],
  isUsed: boolean,
): Fact | undefined {
  const leadsTo = (one: PodService, member: Member): boolean =>
    selects(one, member.pod) && targets(one, member);
  const { master, replicas = [] } = shards.find((one) => leadsTo(service, one.master)) ?? {};
  if (master === undefined || sentinels.length === 0 || replicas.length === 0) return undefined;
  if (service.reach === 'headless' || replicas.some(({ pod }) => selects(service, pod)))
    return undefined;
  const hasOwnService = (replica: Member): boolean =>
    services.some(
      (one) =>
        one.reach === service.reach &&
        [master, ...replicas].every((other) => leadsTo(one, other) === (other === replica)),
    );
  const isAnnounced = master.variants.some((lines) => lineOf(lines, ANNOUNCED));
  if ((isAnnounced || selectsByOrdinal(service)) && replicas.every(hasOwnService)) return undefined;
  const params = { service: service.name, master: master.label };
  return service.reach === 'internal' && isUsed
    ? fact('assumeClientsAskSentinels', params)
    : problemAt('warning', 'serviceOfFirstMaster', service.name, service.at, params);
}

function targets({ targetPorts }: PodService, { pod, port }: Member): boolean {
  return targetPorts.some((one) => (pod.namedPorts?.get(one) ?? Number(one)) === port);
}

function paramsOf({ name, selector }: PodService): Fact['params'] {
  return { service: name, selector: selector.map((pair) => pair.join('=')).join(',') };
}
