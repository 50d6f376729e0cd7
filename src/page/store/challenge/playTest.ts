/**
 * Plays the test of a solution in the open run. The judge has decided every goal before the playback
 * begins, so a result that has been shown never changes.
 */
import { testScenes, type TestScene } from '../../../content/lessons/challenges/testScenes.ts';
import type { BranchTree } from '../../../model/protocol/messages.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { consoleStore, type ConsoleLogState } from '../console/consoleLog.ts';
import { restoreConsole } from '../console/restoreConsole.ts';
import { layoutStore } from '../layout.ts';
import { lessonStore } from '../lesson/lesson.ts';
import { takeRun } from '../lesson/pageHost.ts';
import { selectionStore, selectNode } from '../selection.ts';
import { isMotionReduced } from '../settings.ts';
import { attemptStore, checkSolution } from './playChallenge.ts';
import { isTestShown, NO_TEST, shownTestStore } from './shownTest.ts';
import type { Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';

/** The time for which the end of a scene, or a still frame, stays on the screen. */
const HOLD_MS = 1_200;

/** The learner's run, console and selected node at the start of the test. */
interface OwnWork {
  readonly run: BranchTree & { readonly setup: RunSetup };
  readonly terminal: ConsoleLogState;
  readonly node: number | null;
}

interface Playback {
  own: OwnWork | null;
  isSkipped: boolean;
  /** Ends the current wait. */
  wake: () => void;
}

/** The test that is shown. It is null again once the learner has left the test or the challenge. */
const testOf = perWorkspace(() => ({ playback: null as Playback | null }), watchTestEnd);

/** Judges the learner's solution. Unless it is a design, the page then plays what happens next. */
export async function testSolution(workspace: Workspace): Promise<void> {
  const test = testOf(workspace);
  const { state } = lessonStore.get(workspace);
  const challenge = state?.lesson.challenge;
  if (
    !state ||
    !challenge ||
    isTestShown(shownTestStore.get(workspace)) ||
    attemptStore.get(workspace).checking !== null
  )
    return;
  if (!('allows' in challenge)) return checkSolution(workspace);
  const mine: Playback = (test.playback = { own: null, isSkipped: false, wake: () => {} });
  shownTestStore.set(workspace, { ...NO_TEST, phase: 'playing' });
  layoutStore.setState({ showsCharts: false, isDrawingPartition: false });
  await checkSolution(workspace);
  if (test.playback !== mine) return;
  const { solution, verdict } = attemptStore.get(workspace).checked ?? {};
  if (!verdict?.ok || !('facts' in verdict.value) || !solution || !('inputs' in solution))
    return shownTestStore.set(workspace, NO_TEST);
  await playScenes(
    workspace,
    mine,
    testScenes(state, challenge, solution, verdict.value),
    verdict.value.goals,
  );
}

export function skipTest(workspace: Workspace): void {
  const test = testOf(workspace);
  if (test.playback === null) return;
  test.playback.isSkipped = true;
  test.playback.wake();
}

/** Leaves the test, and reopens the learner's own run at the moment that was tested. */
export async function returnFromTest(workspace: Workspace): Promise<void> {
  const test = testOf(workspace);
  const mine = test.playback;
  const own = test.playback?.own;
  if (!mine || !own || shownTestStore.get(workspace).phase !== 'ended') return;
  // A second press must not reopen the run again.
  mine.own = null;
  const answer = await workspace.ask('run.restore', own.run);
  if (answer.ok) takeRun(workspace, answer.value);
  if (test.playback !== mine || !answer.ok) return;
  selectNode(workspace.session, own.node);
  await restoreConsole(workspace.session, own.terminal);
  if (test.playback === mine) shownTestStore.set(workspace, NO_TEST);
}

async function playScenes(
  workspace: Workspace,
  mine: Playback,
  scenes: readonly TestScene[],
  goals: readonly boolean[],
): Promise<void> {
  const test = testOf(workspace);
  for (const scene of scenes) {
    if (mine.isSkipped) break;
    if (await openScene(workspace, mine, scene, scene.fromUs))
      await playScene(workspace, mine, scene, goals);
    await hold(mine);
  }
  // The page stays at the end of the run that shows why the first missed goal was missed.
  const missed = scenes.find(({ decisions }) => decisions.some(({ goal }) => !goals[goal]));
  const last = missed ?? scenes.at(-1);
  if (test.playback !== mine || last === undefined) return;
  if (mine.isSkipped || last !== scenes.at(-1))
    await openScene(workspace, mine, last, last.run.atUs);
  if (test.playback === mine)
    shownTestStore.set(workspace, mine.own === null ? NO_TEST : { phase: 'ended', decided: goals });
}

async function openScene(
  workspace: Workspace,
  mine: Playback,
  scene: TestScene,
  atUs: number,
): Promise<boolean> {
  // The replies of the replayed commands may reach the console before the answer.
  const terminal = consoleStore.get(workspace.session);
  const { node } = selectionStore.get(workspace.session);
  const answer = await workspace.ask('run.open', { ...scene.run, atUs });
  if (!answer.ok) return false;
  const { replaced, setup } = answer.value;
  if (replaced !== undefined) mine.own ??= { run: { ...replaced, setup }, terminal, node };
  takeRun(workspace, answer.value);
  if (testOf(workspace).playback !== mine) return false;
  shownTestStore.set(workspace, { goal: scene.goal });
  return true;
}

/** With reduced motion, the scene is a still frame for each moment that decides a goal. */
async function playScene(
  workspace: Workspace,
  mine: Playback,
  { run, fromUs, decisions, legs }: TestScene,
  goals: readonly boolean[],
): Promise<void> {
  const isStill = isMotionReduced();
  const moments = new Set([...decisions.map(({ atUs }) => Math.max(fromUs, atUs)), run.atUs]);
  if (!isStill) await workspace.ask('transport.glide', { legs, stops: true });
  for (const momentUs of [...moments].toSorted((a, b) => a - b)) {
    await (isStill ? hold(mine) : reach(workspace, mine, momentUs));
    if (mine.isSkipped) return;
    // The user may have taken over the playback, which then does not stop by itself.
    if (isStill || momentUs === run.atUs) await workspace.ask('transport.seek', { atUs: momentUs });
    if (testOf(workspace).playback !== mine) return;
    const due = decisions.filter(({ atUs }) => atUs <= momentUs).map(({ goal }) => goal);
    shownTestStore.set(workspace, ({ decided }) => ({
      decided: goals.map((isMet, goal) => (due.includes(goal) ? isMet : (decided[goal] ?? null))),
    }));
  }
}

function reach(workspace: Workspace, mine: Playback, atUs: number): Promise<void> {
  const isThere = (): boolean => workspace.session.state.transport.nowUs >= atUs;
  if (isThere()) return Promise.resolve();
  return wait(mine, (wake) => workspace.subscribe(() => isThere() && wake()));
}

function hold(mine: Playback): Promise<void> {
  return wait(mine, (wake) => {
    const timer = setTimeout(wake, HOLD_MS);
    return () => clearTimeout(timer);
  });
}

/** @param start begins the wait, and returns a function that cancels it */
function wait(mine: Playback, start: (wake: () => void) => () => void): Promise<void> {
  if (mine.isSkipped) return Promise.resolve();
  return new Promise((resolve) => {
    const cancel = start(() => mine.wake());
    mine.wake = () => {
      cancel();
      resolve();
    };
  });
}

/** Starting over and leaving the challenge both end the test. */
function watchTestEnd(workspace: Workspace): void {
  shownTestStore.subscribe(workspace, (test) => {
    if (isTestShown(test)) return;
    skipTest(workspace);
    testOf(workspace).playback = null;
  });
}
