/** Lists a deployment's failure domains, each with the inputs that take it down. */
import type { ServiceStatus } from '../../../simulator/engine/index.ts';
import type { NodeSummary } from '../../../model/protocol/Summary.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { nodesBySite } from '../../../model/formats/setup/sites.ts';
import { supervisionOf } from '../../../model/formats/setup/supervisionOf.ts';
import type { FailureDomain, LabPlacement } from '../../../model/protocol/ResilienceReport.ts';
import type { NodeIndex, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { remainingNodes } from '../PresentSetup.ts';

export interface DomainLoss {
  readonly place: FailureDomain;
  readonly inputs: readonly WorldInput[];
}

/**
 * Returns the deployment's failure domains, sorted by how many masters and then how many processes
 * they contain. The most important domains come first, because there may not be time to test all of
 * them.
 */
export function failureDomains(
  setup: RunSetup,
  cards: readonly Pick<NodeSummary, 'ip'>[],
  { states, masters }: Pick<ServiceStatus, 'states' | 'masters'>,
  placements: readonly LabPlacement[] | null,
): readonly DomainLoss[] {
  const running = [...cards.keys()].filter((node) => states[node] === 'up');
  const placeOf = (
    kind: FailureDomain['kind'],
    name: string,
    nodes: readonly NodeIndex[],
  ): FailureDomain => ({
    kind,
    name,
    nodes,
    masters: nodes.filter((node) => masters.includes(node)),
  });
  const hostOf = (node: NodeIndex): number | undefined =>
    placements ? placements[node]?.machine : setup.processes[node]?.host;
  // Nothing can survive the loss of a lab's only machine, which the page says in a note.
  const isOneMachine = placements !== null && groups(remainingNodes(setup), hostOf).length === 1;
  const machines = isOneMachine ? [] : groups(running, hostOf).filter(isSeveral);
  const containers = groups(running, hostOf).flatMap((nodes) =>
    groups(nodes, (node) => placements?.[node]?.container).filter(isSeveral),
  );
  const sites = nodesBySite(setup, cards.length).map((nodes) =>
    nodes.filter((node) => running.includes(node)),
  );
  const cutPower = (nodes: readonly NodeIndex[]): readonly WorldInput[] =>
    groups(nodes, hostOf).map(([node = -1]) => ({
      type: 'host.powerCut',
      node,
    }));
  const losses: readonly DomainLoss[] = [
    ...sites.flatMap((nodes, site) =>
      nodes.length === 0
        ? []
        : [{ place: placeOf('site', String(site + 1), nodes), inputs: cutPower(nodes) }],
    ),
    ...machines.map((nodes) => ({
      place: placeOf('machine', (placements ?? cards)[nodes[0] ?? -1]?.ip ?? '', nodes),
      inputs: cutPower(nodes),
    })),
    ...containers.map((nodes) => ({
      place: placeOf('container', placements?.[nodes[0] ?? -1]?.container ?? '', nodes),
      inputs: killContainer(nodes, (node) => placements?.[node]?.isMainProcess === true),
    })),
    ...running.map((node) => ({
      place: placeOf('node', '', [node]),
      inputs: killForGood(setup, node),
    })),
  ];
  return losses.toSorted(
    ({ place: a }, { place: b }) =>
      b.masters.length - a.masters.length || b.nodes.length - a.nodes.length,
  );
}

/** A supervisor would restart a process that is only killed. */
function killForGood(setup: RunSetup, node: NodeIndex): readonly WorldInput[] {
  const isRestarted = supervisionOf(setup, setup.processes[node]).restart !== 'never';
  return [
    { type: 'node.kill', node },
    ...(isRestarted ? [{ type: 'node.stop', node } as const] : []),
  ];
}

/** The main process is killed last, because its exit ends the others. The stop cancels the restart policy. */
function killContainer(
  nodes: readonly NodeIndex[],
  isMain: (node: NodeIndex) => boolean,
): readonly WorldInput[] {
  const mainLast = nodes.toSorted((a, b) => Number(isMain(a)) - Number(isMain(b)));
  return [
    ...mainLast.map((node) => ({ type: 'node.kill', node }) as const),
    { type: 'node.stop', node: nodes[0] ?? -1 },
  ];
}

function isSeveral(nodes: readonly NodeIndex[]): boolean {
  return nodes.length > 1;
}

/** @param keyOf returns undefined for a node that belongs to no group */
function groups(
  nodes: readonly NodeIndex[],
  keyOf: (node: NodeIndex) => number | string | undefined,
): readonly (readonly NodeIndex[])[] {
  const found = Map.groupBy(nodes, keyOf);
  found.delete(undefined);
  return [...found.values()];
}
