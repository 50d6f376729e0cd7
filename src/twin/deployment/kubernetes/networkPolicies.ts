/** Reads the policies that may restrict the connections of a workload's pods. */
import type { Tree } from '../yaml/Tree.ts';
import { kindOf, nameOf, namespaceOf, type Resources } from './Resources.ts';

export interface NetworkPolicy {
  readonly name: string;
  readonly spec: Tree;
  /** Selects the pods to which the policy applies. */
  readonly selector: Tree;
  /** Whether the rules are those of a network plugin or a service mesh, which are not read. */
  readonly isForeign: boolean;
}

export interface NetworkRules {
  readonly policies: readonly NetworkPolicy[];
  /** The resource of the workload's namespace, if the files have it. */
  readonly namespace: Tree | undefined;
}

const KINDS: readonly string[] = [
  'NetworkPolicy',
  'GlobalNetworkPolicy',
  'AdminNetworkPolicy',
  'BaselineAdminNetworkPolicy',
  'ClusterNetworkPolicy',
  'CiliumNetworkPolicy',
  'CiliumClusterwideNetworkPolicy',
  'AuthorizationPolicy',
];

/** @param embedded the further resources in a chart's values */
export function readNetworkRules(
  resources: Resources,
  owner: Tree,
  embedded: readonly Tree[] = [],
): NetworkRules {
  const policies = KINDS.flatMap((kind) => [
    ...resources.ofKind(kind, owner),
    ...embedded.filter((one) => kindOf(one) === kind || one.peek.includes(`kind: ${kind}`)),
  ]);
  return {
    policies: policies.map(readPolicy),
    namespace: resources.find('Namespace', namespaceOf(owner), owner),
  };
}

function readPolicy(resource: Tree): NetworkPolicy {
  const spec = resource.get('spec');
  const isForeign =
    kindOf(resource) !== 'NetworkPolicy' ||
    !/^(?:networking\.k8s\.io\/|extensions\/|$)/.test(resource.get('apiVersion').peek);
  const foreignKey = spec.has('endpointSelector') ? 'endpointSelector' : 'selector';
  return {
    name: nameOf(resource) || resource.path,
    spec: spec.with({ at: resource.at }),
    selector: spec.get(isForeign ? foreignKey : 'podSelector'),
    isForeign,
  };
}
