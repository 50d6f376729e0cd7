/** Proposes undoing the active faults. */
import { must } from '../../../model/base/assert.ts';
import { nodesAtRisk } from '../../../model/protocol/servers/nodesAtRisk.ts';
import type { NodeIndex, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { findLastingExit } from '../headline/lastingExit.ts';
import { scriptRemedies } from './endlessScripts.ts';
import { passwordRemedies } from './passwordRemedies.ts';
import { limitRemedies } from './limitRemedies.ts';
import { distinct, FEW, HEAL, restart, type Proposal } from './Proposal.ts';
import type { DiagnosisScene } from './DiagnosisScene.ts';
import { versionRemedies } from './versionRemedies.ts';
import { undoNodeFaults } from '../undoNodeFaults.ts';

/** Proposes undoing each active fault, and ending the problems that the present state shows. */
export function repairsOf(scene: DiagnosisScene): readonly Proposal[] {
  return [
    ...scriptRemedies(scene),
    ...versionRemedies(scene),
    ...restartsAfterRepair(scene),
    ...restarts(scene),
    ...undos(scene),
    ...limitRemedies(scene),
    ...passwordRemedies(scene),
  ];
}

/**
 * Proposes undoing all active faults at once, because undoing only one of them may not be enough.
 *
 * @param reverts the operator's commands to undo at the same time
 */
export function undoAll(scene: DiagnosisScene, reverts: readonly Proposal[]): readonly Proposal[] {
  const dead = [...restartable(scene), ...exitedOnFullDisk(scene)].toSorted((a, b) => a - b);
  const all = [...undos(scene), ...(dead.length > 0 ? [restart(dead)] : []), ...reverts];
  if (all.length < 2) return [];
  const kind = reverts.length > 0 ? 'revertAll' : 'undoAll';
  const proposal = { remedy: { kind }, inputs: all.flatMap(({ inputs }) => inputs) } as const;
  return distinct([proposal], restartsAfterRepair(scene));
}

/** The dead nodes that would not exit again after a restart. */
function restartable({ summary, dead }: DiagnosisScene): readonly NodeIndex[] {
  const unstartable = nodesAtRisk(summary.versions, 'cannotStart');
  return dead.filter((node) => !unstartable.includes(node) && !findLastingExit(summary, node));
}

function exitedOnFullDisk(scene: DiagnosisScene): readonly NodeIndex[] {
  return scene.dead.filter(
    (node) => findLastingExit(scene.summary, node) && diskRepairOf(node, scene),
  );
}

/** The fault may have been injected on another node of the same machine. */
function diskRepairOf(
  node: NodeIndex,
  { summary: { nodeFaults, nodes } }: DiagnosisScene,
): WorldInput | null {
  const fault = nodeFaults.find(
    (one) => one.type === 'disk.fill' && nodes[one.node]?.machine === nodes[node]?.machine,
  );
  return fault === undefined ? null : { type: 'disk.free', node: fault.node };
}

function restartsAfterRepair(scene: DiagnosisScene): readonly Proposal[] {
  return exitedOnFullDisk(scene)
    .slice(0, FEW)
    .map((node) => {
      const input = must(diskRepairOf(node, scene), 'the node has a full disk');
      const { remedy: second, inputs } = restart([node]);
      const remedy = { kind: 'sequence', first: { kind: 'undo', input }, second } as const;
      return { remedy, inputs: [input, ...inputs] };
    });
}

function restarts(scene: DiagnosisScene): readonly Proposal[] {
  const dead = restartable(scene);
  const together = dead.length > 1 ? [restart(dead)] : [];
  return [...together, ...(dead.length <= FEW ? dead.map((node) => restart([node])) : [])];
}

/**
 * Proposes undoing each active fault other than a kill: pauses, power cuts, disk, clock and DNS
 * faults, and network faults.
 */
function undos({ summary, states, setup }: DiagnosisScene): readonly Proposal[] {
  const inputs = undoNodeFaults(summary, states, setup);
  return [
    ...inputs.map((input): Proposal => ({ remedy: { kind: 'undo', input }, inputs: [input] })),
    ...(summary.faults.length > 0 ? [HEAL] : []),
  ];
}
