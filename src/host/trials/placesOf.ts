/** Everything of a deployment that can be lost at once, and the inputs that lose it. */
import type { Standing } from '../../engine/index.ts';
import type { NodeCard } from '../../protocol/Summary.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { Place } from '../../protocol/Survey.ts';
import type { NodeIndex, WorldInput } from '../../protocol/WorldInput.ts';

export interface Loss {
  readonly place: Place;
  readonly inputs: readonly WorldInput[];
}

/** Those with the most masters first, then those with the most processes: where not all can be tried, they matter most. */
export function placesOf(
  { processes }: RunSetup,
  cards: readonly NodeCard[],
  { states, masters }: Standing,
): readonly Loss[] {
  const running = [...cards.keys()].filter((node) => states[node] === 'up');
  const placeOf = (kind: Place['kind'], name: string, nodes: readonly NodeIndex[]): Place => ({
    kind,
    name,
    nodes,
    masters: nodes.filter((node) => masters.includes(node)),
  });
  const machines = groups(running, (node) => processes[node]?.host).filter(isSeveral);
  const losses: readonly Loss[] = [
    ...machines.map((nodes) => ({
      place: placeOf('machine', cards[nodes[0] ?? -1]?.ip ?? '', nodes),
      inputs: nodes.slice(0, 1).map((node) => ({ type: 'host.powerCut', node }) as const),
    })),
    ...running.map((node) => ({
      place: placeOf('node', '', [node]),
      inputs: [{ type: 'node.kill', node } as const],
    })),
  ];
  return losses.toSorted(
    ({ place: a }, { place: b }) =>
      b.masters.length - a.masters.length || b.nodes.length - a.nodes.length,
  );
}

function isSeveral(nodes: readonly NodeIndex[]): boolean {
  return nodes.length > 1;
}

/** @param keyOf undefined = it belongs to none */
function groups(
  nodes: readonly NodeIndex[],
  keyOf: (node: NodeIndex) => number | string | undefined,
): readonly (readonly NodeIndex[])[] {
  const found = new Map<number | string, NodeIndex[]>();
  for (const node of nodes) {
    const key = keyOf(node);
    if (key !== undefined) found.set(key, [...(found.get(key) ?? []), node]);
  }
  return [...found.values()];
}
