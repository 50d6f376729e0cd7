/** Plays the runs that tested a design. A finished test plays one by itself. */
import type { ManyRuns } from '../../../analysis/runs/experiments/ManyRuns.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { worstRunOf, type WorstRun } from '../../../content/lessons/challenges/designResults.ts';
import { resultsOf } from '../../../content/lessons/challenges/judge.ts';
import type { PlaybackSegment } from '../../../model/protocol/messages.ts';
import { opensAtUs } from '../manyRuns/manyRuns.ts';
import { attemptStore, showTestRun, useAttempt } from './playChallenge.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

/** The real time that the part of a run after its first fault may take. A longer run is sped up. */
const PLAYING_S_MAX = 12;

const playedStore = createWorkspaceStore(() => ({ goal: 0 }));

/** Returns the goal whose worst run the page shows, or null while it shows the design. */
export function usePlayedGoal(): number | null {
  const goal = useScopedStore(playedStore, (played) => played.goal);
  return useAttempt(({ showsTestRun }) => showsTestRun) ? goal : null;
}

export async function playWorstRun(
  workspace: Workspace,
  many: ManyRuns,
  goal: number,
): Promise<void> {
  const result = resultsOf(many)[goal];
  const run = result && worstRunOf(many, result);
  if (!run) return;
  playedStore.set(workspace, { goal });
  await showTestRun(workspace, { setup: run.setup, inputs: run.inputs, atUs: opensAtUs(run) });
  if (attemptStore.get(workspace).showsTestRun && playedStore.get(workspace).goal === goal)
    await workspace.ask('transport.glide', { legs: segmentsOf(run), stops: true });
}

/** The first fault plays at real speed, so that the learner sees it happen. */
function segmentsOf(run: WorstRun): readonly PlaybackSegment[] {
  const seenUs = run.faultUs + SECOND_US;
  const endUs = Math.max(run.metrics.endUs, seenUs + SECOND_US);
  return [
    { untilUs: seenUs, seconds: (seenUs - opensAtUs(run)) / SECOND_US },
    { untilUs: endUs, seconds: Math.min(PLAYING_S_MAX, (endUs - seenUs) / SECOND_US) },
  ];
}

export function playAfterCheck(workspace: Workspace): void {
  attemptStore.subscribe(workspace, ({ checked }, previous) => {
    if (checked === previous.checked || !checked?.verdict.ok) return;
    const verdict = checked.verdict.value;
    if ('many' in verdict)
      void playWorstRun(workspace, verdict.many, Math.max(0, verdict.goals.indexOf(false)));
  });
}
