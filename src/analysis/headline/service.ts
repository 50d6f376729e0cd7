/**
 * Determines which nodes clients can reach and which are unresponsive, so that the headline
 * describes availability correctly.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { CAUSE_ROWS } from '../../protocol/causes/causes.table.ts';
import { ENDED } from '../../protocol/Frame.ts';
import type { FailoverPhases, RunSummary, ActiveCause } from '../../protocol/Summary.ts';
import type { LinkFault, NodeIndex } from '../../protocol/WorldInput.ts';
import { FATAL_FAULTS, isMasterUp, isOut, type HeadlineNode } from './headlineNodes.ts';

interface Service {
  readonly summary: Pick<RunSummary, 'faults' | 'clients' | 'causes' | 'failovers'>;
  readonly nodes: readonly HeadlineNode[];
  readonly isCluster: boolean;
}

/**
 * Whether a network partition separates a node from the clients. In a `LinkFault`, the clients are
 * always on the `to` side.
 */
function isCutFromClients(faults: readonly LinkFault[], node: NodeIndex): boolean {
  return faults.some(({ kind, clients, from }) => kind === 'cut' && clients && from.includes(node));
}

/** Whether a node is a master that clients can reach and that would accept their writes. */
export function isServing({ nodes, summary, isCluster }: Service, node: NodeIndex): boolean {
  const master = nodes[node];
  return (
    isMasterUp(master) &&
    (!isCluster || master?.isClusterOk === true) &&
    !isCutFromClients(summary.faults, node)
  );
}

/**
 * Whether some keys cannot be written by a new client. The result is derived from the nodes' state,
 * because the workload may be off or may not have used those keys yet.
 */
export function hasUnservedKeys(service: Service): boolean {
  const { nodes, summary, isCluster } = service;
  const blocked = blockedNodes(summary);
  const isWritable = writableNodes(service);
  const serving = nodes.filter((_, node) => isWritable(node));
  if (isCluster) return serving.reduce((sum, { slots }) => sum + slots, 0) < SLOT_COUNT;
  // Ignore problems on a master that has been replaced, because Sentinels direct new clients to the
  // new master.
  for (const { outcome, master } of summary.failovers)
    if (outcome === 'won') blocked.delete(master);
  return serving.length === 0 || blocked.size > 0;
}

/** Returns a predicate for whether a new client could write to a node. */
export function writableNodes(service: Service): (node: NodeIndex) => boolean {
  const blocked = blockedNodes(service.summary);
  return (node) => isServing(service, node) && !blocked.has(node);
}

function blockedNodes({ causes }: Service['summary']): Set<NodeIndex> {
  return new Set(causes.filter(failsWrites).flatMap((cause) => cause.nodes));
}

/**
 * Whether an active problem (`ActiveCause`) makes writes fail. A problem that produces no error
 * reply, such as CLIENT PAUSE, only delays writes.
 */
function failsWrites({ id }: ActiveCause): boolean {
  const row = CAUSE_ROWS[id];
  return row.stops === 'redirect' || (row.stops === 'write' && row.error !== undefined);
}

/**
 * Whether any client's commands are being rejected. This can happen even with all nodes running,
 * for example while a restarted master is not serving yet or clients have not discovered the new
 * master.
 */
export function isAnyClientRejected({ nodes, summary, isCluster }: Service): boolean {
  const isWaiting = nodes.some((one) => isMasterUp(one) && one.slots > 0 && !one.isClusterOk);
  return (isCluster && isWaiting) || areClientsFailing(summary.clients);
}

/**
 * Whether the clients' commands are failing. Recent errors count as well as each shard's last
 * result, because a shard whose reads succeed may still reject every write.
 */
export function areClientsFailing({ shardOk, errorsLately }: RunSummary['clients']): boolean {
  return shardOk.includes(0) || errorsLately > 0;
}

/**
 * Returns why a master is unresponsive, for the headline that is shown before any node suspects a
 * failure. The master's current state is checked as well as the original fault, because a
 * partitioned master may since have been killed.
 */
export function silenceOf(
  { faultKind, master }: Pick<FailoverPhases, 'faultKind' | 'master'>,
  nodes: readonly HeadlineNode[],
  faults: readonly LinkFault[],
): 'dead' | 'cut' | 'silent' {
  const state = nodes[master]?.state;
  if (FATAL_FAULTS.has(faultKind) || ENDED.includes(state)) return 'dead';
  const isReachable = !isOut(state ?? 0) && !isCutFromClients(faults, master);
  return faultKind === 'fault.cut' && isReachable ? 'cut' : 'silent';
}
