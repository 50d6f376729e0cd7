/** Proposes undoing the active faults. */
import type { NodeState } from '../../protocol/faults/FaultRow.ts';
import { FAULT_ROWS } from '../../protocol/faults/faults.table.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { nodesAtRisk } from '../../protocol/servers/nodesAtRisk.ts';
import type { NodeIndex, WorldInput } from '../../protocol/WorldInput.ts';
import { limitRemedies } from './limitRemedies.ts';
import { FEW, restart, type Proposal } from './Proposal.ts';
import type { Scene } from './Scene.ts';
import { versionRemedies } from './versionRemedies.ts';

/** Proposes undoing each active fault, and ending the risks of mixed versions and of reached limits. */
export function repairsOf(scene: Scene): readonly Proposal[] {
  return [...versionRemedies(scene), ...restarts(scene), ...undos(scene), ...limitRemedies(scene)];
}

/**
 * Proposes undoing all active faults at once, because undoing only one of them may not be enough.
 *
 * @param reverts the operator's commands to undo at the same time
 */
export function undoAll(scene: Scene, reverts: readonly Proposal[]): readonly Proposal[] {
  // The first of the restarts covers all dead nodes.
  const all = [...undos(scene), ...restarts(scene).slice(0, 1), ...reverts];
  if (all.length < 2) return [];
  const kind = reverts.length > 0 ? 'revertAll' : 'undoAll';
  return [{ remedy: { kind }, inputs: all.flatMap(({ inputs }) => inputs) }];
}

function restarts(scene: Scene): readonly Proposal[] {
  const unstartable = nodesAtRisk(scene.summary.versions, 'cannotStart');
  const dead = scene.dead.filter((node) => !unstartable.includes(node));
  const together = dead.length > 1 ? [restart(dead)] : [];
  return [...together, ...(dead.length <= FEW ? dead.map((node) => restart([node])) : [])];
}

/**
 * Proposes undoing each active fault other than a kill: pauses, power cuts, disk, clock and DNS
 * faults, and network faults.
 */
function undos({ summary, states, setup }: Scene): readonly Proposal[] {
  const { faults, nodeFaults, nodes } = summary;
  const nodesIn = (state: NodeState): readonly NodeIndex[] =>
    [...states.keys()].filter((node) => states[node] === state);
  const inputs: readonly WorldInput[] = [
    ...onePerHost(nodesIn('off'), setup).map((node) => ({ type: 'host.powerOn', node }) as const),
    ...nodesIn('paused').map((node) => ({ type: 'node.resume', node }) as const),
    ...nodeFaults.flatMap(({ type, node }) => {
      const by = FAULT_ROWS[type].undoneBy;
      return by === undefined || nodes[node] === undefined
        ? []
        : ({ type: by, node } as WorldInput);
    }),
  ];
  const heal: WorldInput = { type: 'link.heal', fault: 'all' };
  return [
    ...inputs.map((input): Proposal => ({ remedy: { kind: 'undo', input }, inputs: [input] })),
    ...(faults.length > 0 ? [{ remedy: { kind: 'healLinks' }, inputs: [heal] } as const] : []),
  ];
}

/**
 * Returns one node per host: the first of the given nodes on that host. A node that was added
 * during the run has a host of its own.
 */
function onePerHost(nodes: readonly NodeIndex[], { processes }: RunSetup): readonly NodeIndex[] {
  const hosts = nodes.map((node) => processes[node]?.host);
  return nodes.filter((_, at) => hosts[at] === undefined || hosts.indexOf(hosts[at]) === at);
}
