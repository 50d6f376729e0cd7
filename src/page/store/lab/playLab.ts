/** Stores the learner's progress in the open lab. `playChallenge.ts` restores it after a reload. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import type { Mark } from '../../../content/lessons/marks.ts';
import { LAB_US_MAX } from '../../../model/protocol/LabGoals.ts';
import type { RunState } from '../run.ts';
import { challengeRecord, recordAttempt, recordCheck } from '../challenge/challengeRecords.ts';
import { actionsInRun, attemptedChallenge, ownInputs } from '../challenge/playChallenge.ts';
import { layoutOf, lessonStore } from '../lesson/lesson.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore, perWorkspace } from '../session/scoped.ts';

/**
 * An unattended lab pauses after this time, so that it neither runs out of time nor makes its replay
 * slow. It is longer than the 6 minutes after which a Sentinel retries a failover by default.
 */
const IDLE_US = 420 * SECOND_US;

/** The open lab's highest mark, as of its latest tick. */
export const labMarkStore = createWorkspaceStore<Mark | null>(() => null);

/** Identifies the run and the number of ticks that were last stored. */
const storedOf = perWorkspace(() => ({ storedKey: '' }));

function storeTicks(
  workspace: Workspace,
  { lesson, seed }: LessonState,
  { summary, visitId }: RunState,
): void {
  const stored = storedOf(workspace);
  const reached = summary?.progress?.reached ?? 0;
  const key = `${visitId}/${reached}`;
  if (summary === null || key === stored.storedKey) return;
  stored.storedKey = key;
  if (reached === 0) return;
  const checkedAtUs = Math.min(summary.nowUs, LAB_US_MAX);
  const inputs = ownInputs(lesson, workspace.session.inputs, Infinity);
  // After a rewind, the run passes ticks that are already stored.
  const isRewound = inputs.some(({ atUs }) => atUs > checkedAtUs);
  const isSolved = reached === lesson.challenge?.goals.length;
  const solution = actionsInRun(workspace, ownInputs(lesson, inputs, checkedAtUs), checkedAtUs);
  if (isSolved || !isRewound) recordCheck(lesson, seed, solution, isSolved ? reached : null);
  if (!isRewound) recordAttempt(lesson, seed, solution);
  labMarkStore.set(workspace, challengeRecord(lesson, seed).mark);
}

/** The next typed line resumes the run; see `playUntilWaiting`. */
function pauseIfIdle(workspace: Workspace, { transport }: RunState, previous: RunState): void {
  const periodOf = (atUs: number): number =>
    Math.floor(Math.max(0, atUs - (workspace.session.inputs.at(-1)?.atUs ?? 0)) / IDLE_US);
  if (transport.playing && periodOf(transport.nowUs) > periodOf(previous.transport.nowUs))
    void workspace.ask('transport.pause', null);
}

export function watchLab(workspace: Workspace): void {
  workspace.subscribe((run, previous) => {
    const open = attemptedChallenge(workspace);
    if (
      open === null ||
      layoutOf(lessonStore.get(workspace)) !== 'workbench' ||
      workspace.isReplacingRun
    )
      return;
    storeTicks(workspace, open, run);
    pauseIfIdle(workspace, run, previous);
  });
}
