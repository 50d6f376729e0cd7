/** Whom clients reach, and who is silent: what a story may claim of the service. */
import { ENDED } from '../../protocol/Frame.ts';
import type { FailoverAnatomy, RunSummary } from '../../protocol/Summary.ts';
import type { LinkFault, NodeIndex } from '../../protocol/WorldInput.ts';
import { DEADLY, isMasterUp, isOut, type StoryNode } from './storyNodes.ts';

interface Service {
  readonly summary: Pick<RunSummary, 'faults' | 'clients'>;
  readonly nodes: readonly StoryNode[];
  readonly isCluster: boolean;
}

/** Clients stand on the far side of a cut that parts them from anybody. */
function isCutFromClients(faults: readonly LinkFault[], node: NodeIndex): boolean {
  return faults.some(({ kind, clients, from }) => kind === 'cut' && clients && from.includes(node));
}

/** A master that clients reach, and that would take their writes. */
export function isServing({ nodes, summary, isCluster }: Service, node: NodeIndex): boolean {
  const master = nodes[node];
  return (
    isMasterUp(master) &&
    (!isCluster || master?.isClusterOk === true) &&
    !isCutFromClients(summary.faults, node)
  );
}

/** All may run, and somebody is refused: a master that has just come back waits, or clients have not found the new one. */
export function isAnybodyRefused({ nodes, summary, isCluster }: Service): boolean {
  const isWaiting = nodes.some((one) => isMasterUp(one) && one.slots > 0 && !one.isClusterOk);
  return (isCluster && isWaiting) || areClientsFailing(summary.clients);
}

/** A shard whose reads succeed may refuse every write. */
export function areClientsFailing({ shardOk, errorsLately }: RunSummary['clients']): boolean {
  return shardOk.includes(0) || errorsLately > 0;
}

/**
 * How a master is silent whom nobody suspects yet. The fault that it began with may not be the last one: who was cut off
 * can die as well.
 */
export function silenceOf(
  { faultKind, master }: Pick<FailoverAnatomy, 'faultKind' | 'master'>,
  nodes: readonly StoryNode[],
  faults: readonly LinkFault[],
): 'dead' | 'cut' | 'silent' {
  const state = nodes[master]?.state;
  if (DEADLY.has(faultKind) || ENDED.includes(state)) return 'dead';
  const isHeard = !isOut(state ?? 0) && !isCutFromClients(faults, master);
  return faultKind === 'fault.cut' && isHeard ? 'cut' : 'silent';
}
