/**
 * Determines which nodes can reach a majority of the voting masters or Sentinels, and which nodes
 * are partitioned from the rest.
 */
import type { LinkFault } from '../../protocol/WorldInput.ts';
import type { NodeFields } from './NodeFields.ts';
import { sidesOf } from './sidesOf.ts';

export interface Majority {
  /**
   * The largest number of running voters (masters with slots, or Sentinels) that any side of a
   * partition can reach.
   */
  readonly have: number;
  readonly need: number;
  readonly cutOff: Uint8Array;
  reaches(node: number): boolean;
}

/**
 * @param voters all voters, running or not; if empty, the side with the most nodes counts as the
 *   majority side
 */
export function majorityOf(
  nodes: NodeFields,
  voters: readonly number[],
  faults: readonly LinkFault[],
): Majority {
  const { count, sideOf, canTalk } = sidesOf(nodes.all.length, faults);
  const reachableBy = (who: readonly number[]): readonly number[] => {
    const own = Array.from({ length: count }, () => 0);
    for (const node of who) own[sideOf[node] ?? 0] = (own[sideOf[node] ?? 0] ?? 0) + 1;
    return own.map((_, side) => own.reduce((sum, n, to) => sum + (canTalk(side, to) ? n : 0), 0));
  };
  const running = reachableBy(voters.filter((node) => !nodes.isOut(node)));
  const totals = reachableBy(nodes.all);
  const worth = running.map((have, side) => have * (nodes.all.length + 1) + (totals[side] ?? 0));
  const best = worth.indexOf(Math.max(...worth));
  const need = Math.floor(voters.length / 2) + 1;
  const isApart = running.map((have, side) => have < need && !canTalk(side, best));
  return {
    have: running[best] ?? 0,
    need,
    cutOff: Uint8Array.from(sideOf, (side) => (isApart[side] === true ? 1 : 0)),
    reaches: (node) => (running[sideOf[node] ?? 0] ?? 0) >= need,
  };
}
