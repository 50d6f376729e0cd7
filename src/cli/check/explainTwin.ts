/** Explains the current state of a twin, without the problems that the sources already state. */
import { diagnose } from '../../analysis/diagnosis/diagnose.ts';
import type { Present } from '../../analysis/watchFuture.ts';
import type { WhatIfRun } from '../../analysis/WhatIfRun.ts';
import { situationOf } from '../../analysis/headline/Situation.ts';
import { finish } from '../../analysis/Sandbox.ts';
import { engineApi } from '../../engine/engineApi.ts';
import { unsyncedProcesses } from '../../twin/plan/linkFaults.ts';
import type { T } from '../../i18n/translate.ts';
import type { Diagnosis } from '../../protocol/Diagnosis.ts';
import { explainCopy, type Explanation } from '../../sentences/explainWords.ts';
import type { VersionRisk } from '../../protocol/servers/VersionSummary.ts';

/** The risks that `versionProblems.ts` already reports from the servers' real versions. */
const STATED_RISKS: ReadonlySet<VersionRisk['id']> = new Set([
  'syncWillEmpty',
  'syncWillFail',
  'invalidAddresses',
]);

/**
 * Searches for the cause of the twin's current problem. There is no search while the twin keeps a
 * replica from syncing, because it would find the means that the twin uses, and not the real cause.
 */
export function diagnoseTwin(
  run: WhatIfRun,
  { at, measure }: Present,
  onProgress: (text: string) => void,
): Diagnosis | null {
  const { unserved, unlinkedReplicas, openSlots } = measure;
  const hasProblem = unserved + unlinkedReplicas.length + openSlots.length > 0;
  if (!hasProblem || unsyncedProcesses(run.setup).length > 0) return null;
  onProgress('Looking for the cause of the current problem');
  let diagnosis: Diagnosis | null = null;
  finish(diagnose(engineApi, run, at.nowUs, (known) => (diagnosis = known)));
  return diagnosis;
}

/** @param labels the names of the nodes in the user's files */
export function explainTwin(
  { setup }: WhatIfRun,
  labels: readonly string[],
  at: Present['at'],
  diagnosis: Diagnosis | null,
  t: T,
): Explanation {
  const { summary, nodes } = situationOf(at);
  const unsynced = unsyncedProcesses(setup);
  const causes = summary.causes.flatMap((cause) => {
    const others = cause.nodes.filter((node) => cause.stops !== 'sync' || !unsynced.includes(node));
    return others.length === 0 && cause.nodes.length > 0 ? [] : [{ ...cause, nodes: others }];
  });
  const cards = summary.nodes.map((card, node) => ({ ...card, name: labels[node] ?? card.name }));
  const versions = summary.versions && {
    ...summary.versions,
    risks: summary.versions.risks.filter(({ id }) => !STATED_RISKS.has(id)),
  };
  const situation = {
    summary: { ...summary, causes, nodes: cards, ...(versions && { versions }) },
    nodes,
  };
  const explained = explainCopy(situation, diagnosis, t);
  // Each open slot already has a finding, so only the tested remedies are kept.
  return diagnosis?.symptom?.kind === 'open'
    ? { ...explained, causes: explainCopy(situation, null, t).causes }
    : explained;
}
