/**
 * Computes which nodes can reach each other under the active network partitions. Nodes that are on
 * the same side of every partition form one group, called a side. This reduces a thousand nodes to
 * a few groups.
 */
import type { LinkFault } from '../../protocol/WorldInput.ts';

export interface Sides {
  readonly count: number;
  readonly sideOf: Uint16Array;
  /** Whether heartbeats pass both ways between two sides. */
  readonly canTalk: (a: number, b: number) => boolean;
}

const FROM = 1;
const TO = 2;

export function sidesOf(nodeCount: number, faults: readonly LinkFault[]): Sides {
  const cuts = faults.filter(({ kind, plane }) => kind === 'cut' && plane !== 'data');
  const sideOf = new Uint16Array(nodeCount);
  /**
   * For each side (group of nodes), its position in each partition: a bit mask of `FROM` and `TO`,
   * or 0 if that partition does not involve it.
   */
  let sides: (readonly number[])[] = [[]];
  for (const { from, to } of cuts) {
    const ends = new Uint8Array(nodeCount);
    for (const node of from) ends[node] = FROM;
    for (const node of to) ends[node] = (ends[node] ?? 0) | TO;
    const [previous, numbers] = [sides, new Map<number, number>()];
    sides = [];
    for (let node = 0; node < nodeCount; node++) {
      const [side, end] = [sideOf[node] ?? 0, ends[node] ?? 0];
      const key = side * 4 + end;
      if (!numbers.has(key)) numbers.set(key, sides.push([...(previous[side] ?? []), end]) - 1);
      sideOf[node] = numbers.get(key) ?? 0;
    }
  }
  const isCut = (a: number, b: number): boolean =>
    sides[a]?.some((end, cut) => (end & FROM) !== 0 && ((sides[b]?.[cut] ?? 0) & TO) !== 0) ??
    false;
  return { count: sides.length, sideOf, canTalk: (a, b) => !isCut(a, b) && !isCut(b, a) };
}
