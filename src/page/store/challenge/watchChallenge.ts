/** Follows the lesson and the run, and keeps the attempt at the open challenge up to date. */
import { opensAtUs } from '../../../content/lessons/challenges/challengeRuns.ts';
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import { countKeptInputs } from '../failedRuns.ts';
import { lessonStore } from '../lesson/lesson.ts';
import { hasStopped, historyKeyOf } from '../run.ts';
import { challengeRecord, ownAttempt, preferAttempt, recordAttempt } from './challengeRecords.ts';
import { consoleStore, type PendingCommand } from '../console/consoleLog.ts';
import { isTestShown, shownTestStore } from './shownTest.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { workStatusStore } from '../work/workStatus.ts';
import type { RunSession, Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';
import {
  attemptStore,
  discardCheck,
  followLesson,
  actionsInRun,
  ownInputs,
  playingOf,
} from './playChallenge.ts';
import { playAfterCheck } from './playDesign.ts';
import { watchLab } from '../lab/playLab.ts';

/** Keeps the attempt at the open challenge from now on. That challenge may already be open. */
export const watchChallenge = perWorkspace((workspace): void => {
  followLesson(workspace);
  lessonStore.subscribe(workspace, () => followLesson(workspace));
  workspace.onDispose(workStatusStore.subscribe(() => takeStoredHints(workspace)));
  workspace.subscribe((run, previous) => {
    const { open, seen } = playingOf(workspace);
    if (seen !== null && hasStopped(run) && previous.phase === 'running')
      shortenCrashingAttempt(workspace, seen);
    if (isTestShown(shownTestStore.get(workspace))) return;
    if (open !== null && historyKeyOf(run) !== historyKeyOf(previous))
      storeActions(workspace, open);
    if (open !== null && run.branches !== previous.branches && !run.transport.playing)
      awaitReply(workspace.session);
    discardCheckIfRewound(workspace, run.transport.nowUs);
  });
  watchLab(workspace);
  playAfterCheck(workspace);
});

/** A hint that another tab has shown counts here too. */
function takeStoredHints(workspace: Workspace): void {
  const { open } = playingOf(workspace);
  if (open === null) return;
  const { hintsShown } = challengeRecord(open.lesson, open.seed);
  if (hintsShown > attemptStore.get(workspace).hintsShown)
    attemptStore.set(workspace, { hintsShown });
}

function storeActions(workspace: Workspace, { lesson, seed }: LessonState): void {
  if (lesson.challenge?.level === 'design' || workspace.isReplacingRun) return;
  const inputs = ownInputs(lesson, workspace.session.inputs, Infinity);
  const checkedAtUs = inputs.at(-1)?.atUs;
  if (playingOf(workspace).pool === null) discardCheck(workspace);
  if (checkedAtUs !== undefined)
    recordAttempt(lesson, seed, actionsInRun(workspace, inputs, checkedAtUs));
}

/** An attempt whose actions keep crashing the worker would make its exercise impossible to open. */
function shortenCrashingAttempt(workspace: Workspace, { lesson, seed }: LessonState): void {
  const attempt = ownAttempt(lesson, seed);
  if (attempt === null || !('inputs' in attempt) || !Array.isArray(attempt.inputs)) return;
  const { inputs, checkedAtUs } = attempt;
  const kept = countKeptInputs(workspace, `${lesson.name} ${seed}`, checkedAtUs, inputs.length);
  if (kept === null) return;
  const endUs = inputs[kept]?.atUs ?? opensAtUs(lesson);
  preferAttempt(lesson, seed, { ...attempt, inputs: inputs.slice(0, kept), checkedAtUs: endUs });
}

/** Enough simulated time for a node to answer, and for `redis-cli --cluster` to print or prompt. */
const REPLY_US: Partial<Record<PendingCommand, number>> = { answer: 20_000, program: SECOND_US };

/** A challenge is often paused while the learner investigates, and a paused node would not reply. */
function awaitReply(session: RunSession): void {
  const last = session.inputs.at(-1);
  const replyUs = REPLY_US[consoleStore.get(session).underWay];
  if (last?.input.type === 'console.command' && replyUs !== undefined)
    void session.ask('transport.runUntil', { kind: 'time', atUs: last.atUs + replyUs });
}

/** Rewinding past an action undoes that action, so the last verdict no longer applies. */
function discardCheckIfRewound(workspace: Workspace, nowUs: number): void {
  const solution = attemptStore.get(workspace).checked?.solution;
  const lastUs = solution && 'inputs' in solution ? solution.inputs.at(-1)?.atUs : undefined;
  if (lastUs !== undefined && nowUs < lastUs) discardCheck(workspace);
}
