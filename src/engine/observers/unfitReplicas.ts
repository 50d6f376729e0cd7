/** Why replicas of a lost master cannot be promoted: as the Sentinel finds them, and those that it does not know. */
import type { SentinelView } from '../../protocol/sentinel/SentinelView.ts';
import type { UnfitReplica } from '../../protocol/Summary.ts';
import type { PromotionCause } from '../../protocol/causes/causes.table.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import type { World } from '../kernel/World.ts';
import { isAlive, masterNodeOf, everyNode } from '../topology/identity.ts';

/** The next answer may end these: what is asked for every second comes within five. */
const PASSING: ReadonlySet<PromotionCause> = new Set(['disconnected', 'oldInfo']);

export interface Unfit {
  readonly unfit: readonly UnfitReplica[];
  /** None is left that could be promoted in a moment. */
  readonly isHopeless: boolean;
}

export function unfitReplicas(world: World, master: NodeIndex, view: SentinelView): Unfit {
  const known = view.replicas.flatMap(({ node, unfit: reason }) =>
    reason === null ? [] : [{ node, reason }],
  );
  const strangers = followersOf(world, master)
    .filter((node) => view.replicas.every((replica) => replica.node !== node))
    .map((node) => ({ node, reason: 'notKnown' as const }));
  const unfit = [...known, ...strangers];
  const isHopeless =
    known.length === view.replicas.length &&
    unfit.length > 0 &&
    !known.some(({ reason }) => PASSING.has(reason));
  return { unfit, isHopeless };
}

/** Running processes that, by their own belief, replicate this master. */
function followersOf(world: World, master: NodeIndex): readonly NodeIndex[] {
  const all = everyNode(world);
  return all.filter((node) => isAlive(world, node) && masterNodeOf(world, node) === master);
}
