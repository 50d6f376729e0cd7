import { cutsBetween, type Side } from '../../protocol/network/Reachability.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';

/**
 * Returns the inputs that move some nodes, with the other nodes of their machines, to another side
 * of the partition. Returns no inputs if the sides would stay the same.
 *
 * @param target an index into `sides`, or -1 for a new side
 */
export function moveToSide(
  { nodes: all, reachability }: Pick<RunSummary, 'nodes' | 'reachability'>,
  sides: readonly Side[],
  nodes: Side,
  target: number,
): readonly WorldInput[] {
  const machines = new Set(nodes.map((node) => all[node]?.machine));
  const moved = sides.flat().filter((node) => machines.has(all[node]?.machine));
  const next = [...(target < 0 ? [[]] : []), ...sides]
    .map((side, at) => ({
      isClosed: side.length > 0 && side.every((node) => reachability.cutFromClients.includes(node)),
      nodes: [
        ...side.filter((node) => !moved.includes(node)),
        ...(at === Math.max(0, target) ? moved : []),
      ].sort((a, b) => a - b),
    }))
    .filter((side) => side.nodes.length > 0);
  const keyOf = (some: readonly Side[]): string => some.map(String).sort().join(';');
  if (keyOf(next.map((side) => side.nodes)) === keyOf(sides)) return [];
  const heals = cutsBetween(reachability, sides).map((fault): WorldInput => ({
    type: 'link.heal',
    fault,
  }));
  return [...heals, ...separate(next)];
}

interface NextSide {
  readonly nodes: Side;
  /** Whether the side is cut off from the clients too. */
  readonly isClosed: boolean;
}

/** Only the `from` side of a cut can lose its clients, so the closed sides come first. */
function separate(sides: readonly NextSide[]): readonly WorldInput[] {
  const ordered = sides.toSorted(
    (a, b) => Number(b.isClosed) - Number(a.isClosed) || a.nodes.length - b.nodes.length,
  );
  return ordered.flatMap(({ nodes, isClosed }, at) => {
    const later = ordered.slice(at + 1);
    const others = later.length > 0 || !isClosed ? later : ordered.slice(0, at);
    const to = others.flatMap((side) => side.nodes);
    const cut = { type: 'link.cut', from: nodes, to, ways: 'both', clients: isClosed } as const;
    return to.length === 0 ? [] : cut;
  });
}
