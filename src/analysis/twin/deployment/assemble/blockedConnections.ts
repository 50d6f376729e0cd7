/**
 * Finds the network policies that may block a connection between two members. The nodes of a twin
 * always reach each other, so a connection counts as allowed only if the files prove that it is.
 */
import { BUS_PORT_OFFSET } from '../../../../model/protocol/busPort.ts';
import type { Fact } from '../../texts/TextReading.ts';
import { DNS_NAMESPACE, type NetworkPolicy } from '../kubernetes/networkPolicies.ts';
import { matchSelector, type SelectorMatch } from '../kubernetes/selectors.ts';
import { problemAt } from '../problemAt.ts';
import { listWords } from '../yaml/listWords.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { membersIn, type TwinDeployment } from './TwinDeployment.ts';
import { isOfBitnami, isServer, valueOf, type Chosen, type Member } from './Member.ts';

const INGRESS = { type: 'Ingress', rules: 'ingress', peers: 'from' } as const;
const EGRESS = { type: 'Egress', rules: 'egress', peers: 'to' } as const;
type Direction = typeof INGRESS | typeof EGRESS;

const DNS_PORT = 53;
/** CoreDNS keeps this label of its predecessor. The other labels of its pods differ between clusters. */
const DNS_LABELS: ReadonlyMap<string, string> = new Map([['k8s-app', 'kube-dns']]);
/** Kubernetes and network plugins add these labels to a pod. */
const ADDED_LABEL = /-hash$|^io\.(?:kubernetes|cilium)\./;
/** A chart or an operator may add such labels to those that its reader lists. */
const PRODUCT_LABEL = /kubernetes\.io|helm|chart|heritage|redis|valkey|sentinel|kubeblocks/i;

export function findBlockedConnections(
  deployment: TwinDeployment,
  chosen: Chosen,
): readonly Fact[] {
  const facts = listConnections(deployment).flatMap(([from, to]) => {
    const ports = listPorts(to, deployment.isCluster, chosen);
    return [
      ...ports.flatMap((port) => [
        ...checkPort(to, INGRESS, from, port),
        ...checkPort(from, EGRESS, to, port),
      ]),
      // The nodes of a cluster connect to IP addresses, but Bitnami's script first looks up their names.
      ...(deployment.isCluster && !isOfBitnami(from) ? [] : checkDns(from)),
    ];
  });
  return [...new Map(facts.toReversed().map((one) => [one.subject, one])).values()].toReversed();
}

/** After a failover, any member may connect to any server. */
function listConnections(deployment: TwinDeployment): readonly (readonly [Member, Member])[] {
  const { isCluster, sentinels, shards } = deployment;
  const members = chooseDistinct(membersIn(deployment));
  const pairs =
    isCluster || sentinels.length > 0
      ? members.flatMap((from) => members.map((to) => [from, to] as const))
      : shards.flatMap(({ master, replicas }) => replicas.map((from) => [from, master] as const));
  return pairs.filter(([from, to]) => from.pod !== to.pod && (isServer(to) || !isServer(from)));
}

/** Keeps two of the members that no policy tells apart, and none if there is no policy. */
function chooseDistinct(members: readonly Member[]): readonly Member[] {
  const policies = new Set(members.flatMap(({ workload }) => workload.network?.policies ?? []));
  if (policies.size === 0) return [];
  const words = new Set([...policies].flatMap(({ spec }) => listWords(spec)));
  const counts = new Map<string, number>();
  return members.filter(({ workload, pod, port }) => {
    const labels = [...pod.labels].filter(([key]) => words.has(key));
    const key = JSON.stringify([workload.scope, workload.name, port, labels]);
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return count <= 2;
  });
}

/** A port that a variable decides is NaN. */
function listPorts(member: Member, isCluster: boolean, chosen: Chosen): readonly number[] {
  const setting = (name: string): string | undefined => valueOf(chosen.get(member) ?? [], name);
  const portFor = (tls: string): number =>
    setting(tls) === 'yes' ? Number(setting('tls-port')) : (member.port ?? NaN);
  const stated = Number(setting('cluster-port') ?? 0);
  const bus = stated === 0 ? portFor('tls-cluster') + BUS_PORT_OFFSET : stated;
  return [portFor('tls-replication'), ...(isCluster ? [bus] : [])];
}

function checkPort(own: Member, direction: Direction, peer: Member, port: number): readonly Fact[] {
  const { pod } = direction === INGRESS ? own : peer;
  const policy = findBlockingPolicy(
    own,
    direction,
    (rule) =>
      allows(rule.get(direction.peers), (entry) => selectsPeer(entry, own, peer)) &&
      allows(rule.get('ports'), (entry) => hasPort(entry, 'TCP', port, pod.namedPorts)),
  );
  return report(own, policy, { port: String(port || '?'), peer: peer.workload.name });
}

function checkDns(own: Member): readonly Fact[] {
  const policy = findBlockingPolicy(
    own,
    EGRESS,
    (rule) =>
      allows(rule.get('to'), (entry) => selectsDns(entry, own)) &&
      allows(rule.get('ports'), (entry) =>
        hasPort(entry, 'UDP', DNS_PORT, new Map([['dns', DNS_PORT]])),
      ),
  );
  return report(own, policy, { variant: 'dns' });
}

function selectsDns(entry: Tree, { workload: { network } }: Member): boolean {
  const namespaces = entry.get('namespaceSelector');
  return (
    namespaces.isMap &&
    matchNamespace(namespaces, DNS_NAMESPACE, network?.dnsNamespace) === 'yes' &&
    matchSelector(entry.get('podSelector'), (key) => DNS_LABELS.get(key) ?? null) === 'yes'
  );
}

function report(
  { workload: { name }, pod }: Member,
  policy: NetworkPolicy | undefined,
  details: Fact['params'],
): readonly Fact[] {
  if (policy === undefined) return [];
  const ofPlain = pod.hasHostNetwork ? { variant: 'host' } : details;
  const own = policy.isForeign ? { variant: 'foreign', kind: policy.kind } : ofPlain;
  const params = { name, policy: policy.name, ...own };
  return [problemAt('warning', 'unknownNetworkPolicy', name, policy.spec.at, params)];
}

/** Kubernetes adds up the rules of all policies that select a pod. A foreign policy can also deny. */
function findBlockingPolicy(
  member: Member,
  { type, rules }: Direction,
  isAllowedBy: (rule: Tree) => boolean,
): NetworkPolicy | undefined {
  const selecting = (member.workload.network?.policies ?? []).filter(
    ({ selector }) => matchPod(selector, member) !== 'no',
  );
  const isolating = selecting.filter(({ spec }) => {
    const types = spec.get('policyTypes').items;
    if (types.length > 0) return types.some(({ peek }) => peek === type);
    return type === 'Ingress' || spec.get(rules).items.length > 0;
  });
  const allowing = isolating.filter(({ spec }) => spec.get(rules).items.some(isAllowedBy));
  const isAllowed = allowing.some(({ selector }) => matchPod(selector, member) === 'yes');
  return (
    selecting.find(({ isForeign }) => isForeign) ??
    (isAllowed ? undefined : isolating.find((one) => !allowing.includes(one)))
  );
}

/** An empty list allows everything. */
function allows(list: Tree, test: (item: Tree) => boolean): boolean {
  return list.items.length === 0 ? list.isEmpty : list.items.some(test);
}

/** An `ipBlock` proves nothing, because pod addresses change and some network plugins never match them. */
function selectsPeer(entry: Tree, own: Member, peer: Member): boolean {
  const namespaces = entry.get('namespaceSelector');
  const pods = entry.get('podSelector');
  const scopes = new Set([own.workload.scope, peer.workload.scope].filter(Boolean));
  const isInNamespace = namespaces.isMap
    ? matchNamespace(namespaces, peer.workload.scope, peer.workload.network?.namespace) === 'yes'
    : pods.isMap && namespaces.isEmpty && scopes.size <= 1;
  return isInNamespace && !peer.pod.hasHostNetwork && matchPod(pods, peer) === 'yes';
}

function matchPod(
  selector: Tree,
  { pod, workload: { product, release = '' } }: Member,
): SelectorMatch {
  return matchSelector(selector, (key, wanted) => {
    const value = pod.labels.get(key);
    if (value === null) return wanted.includes(release) ? release : null;
    const mayExist = product !== undefined && PRODUCT_LABEL.test([key, ...wanted].join());
    return value ?? (mayExist || ADDED_LABEL.test(key) ? null : undefined);
  });
}

function matchNamespace(selector: Tree, name: string, resource: Tree | undefined): SelectorMatch {
  const labels = resource?.get('metadata.labels');
  return matchSelector(
    selector,
    (key) => (key === 'kubernetes.io/metadata.name' ? name : labels?.child(key).peek) || null,
  );
}

function hasPort(
  entry: Tree,
  protocol: string,
  port: number,
  names: ReadonlyMap<string, number> | undefined,
): boolean {
  if (!entry.isMap || (entry.get('protocol').peek || 'TCP') !== protocol) return false;
  const stated = entry.get('port').peek;
  const first = names?.get(stated) ?? Number(stated);
  const last = Number(entry.get('endPort').peek || first);
  return stated === '' || (first <= port && port <= last);
}
