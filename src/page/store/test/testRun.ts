/** Tests a run of the playground, and opens the runs of a test's results. */
import { withTestTraffic } from '../../../analysis/runs/experiments/failureCost.ts';
import { tooLargeToTry } from '../../../analysis/runs/tooLargeToTry.ts';
import { ok } from '../../../model/base/Result.ts';
import type { Answer } from '../../../model/protocol/messages.ts';
import type { ResilienceReport } from '../../../model/protocol/ResilienceReport.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import { giveTogether, openRun } from '../actions.ts';
import { openDialog } from '../layout.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { newBackgroundLink, NO_WORKER } from '../link/backgroundHost.ts';
import { requestWhatIfs } from '../link/requestWhatIfs.ts';
import { opensAtUs, presentDeployment } from '../manyRuns/manyRuns.ts';
import { historyKeyOf, type RunState } from '../run.ts';
import { addFoundFailures, tableOf } from './table.ts';
import { deploymentOf, publishTest, showTest, testStore, type Test } from './test.ts';
import type { Workspace } from '../session/session.ts';

/** The run advances a little whenever one page replaces another. */
const CURRENT_US = 2_000_000;

/** The test that has opened a run, by the run's `visitId`. */
const openers = new Map<string, Test>();

export function testOfVisit(visitId: string): Test | undefined {
  return openers.get(visitId);
}

/** Keeps the test if the open run has not changed since, returns to the test that has opened that run, or else tests it. */
export async function prepareTest(workspace: Workspace): Promise<void> {
  const { test, shownAt } = testStore.getState();
  const run = workspace.session.state;
  const opener = openers.get(run.visitId);
  const isCurrent = test !== null && (opener === test || !isOutdated(test, run));
  if (isCurrent && (shownAt === run.visitId || shownAt === '')) showTest(workspace, test);
  else if (opener !== undefined) showTest(workspace, opener);
  else await testOpenRun(workspace);
}

/** After a fault, the state of a run also changes without a further action. */
function isOutdated({ checked }: Test, run: RunState): boolean {
  if (checked?.historyKey === undefined) return false;
  const hasMoved = Math.abs(run.transport.nowUs - checked.atUs) > CURRENT_US;
  return (
    run.isLive ||
    checked.historyKey !== historyKeyOf(run) ||
    (hasMoved && checked.inputs.length > 0)
  );
}

/** A run with real clients cannot be replayed, so it gets no table. */
export async function testOpenRun(workspace: Workspace): Promise<void> {
  const run = workspace.session.state;
  const { setup, transport } = run;
  if (setup === null) return;
  const position = { setup, inputs: workspace.session.inputs, atUs: Math.floor(transport.nowUs) };
  testStore.setState({ test: null });
  const deployed = run.isLive ? null : await presentDeployment(workspace, setup);
  if (testStore.getState().test !== null) return;
  const test: Test = {
    name: '',
    checked: { ...position, historyKey: historyKeyOf(run) },
    nodes: run.summary?.nodes ?? [],
    ...(deployed?.ok === false && { obstacle: deployed.error }),
    ...tableOf(
      deployed?.ok ? { setup: withTestTraffic(deployed.value), inputs: [], atUs: 0 } : null,
    ),
  };
  showTest(workspace, test);
}

/**
 * Runs the resilience check of a test without files, unless it has finished.
 *
 * @returns a function that stops the check
 */
export function checkResilience(workspace: Workspace, test: Test): () => void {
  const { checked } = test;
  if (checked === undefined || finished.has(test)) return () => {};
  let isWanted = true;
  const show = (report: Answer<ResilienceReport>): void => {
    if (isWanted) test.report = report;
    addFoundFailures(test);
    publishTest();
  };
  const resilience = (report: ResilienceReport): void => show(ok(report));
  const isLarge = tooLargeToTry(checked.setup.processes.length) !== null;
  const needsHost = checked.historyKey !== undefined && (workspace.session.state.isLive || isLarge);
  const link = needsHost ? null : newBackgroundLink(() => {}, { resilience });
  const { setup, inputs, atUs } = checked;
  const answer = needsHost
    ? requestWhatIfs(workspace.session, 'resilience', resilience)
    : (link?.ask('run.resilience', { setup, inputs, atUs }) ?? Promise.resolve(NO_WORKER));
  void answer.then((ended) => {
    if (!ended.ok) show(ended);
    else finished.add(test);
    link?.close();
  });
  return () => {
    isWanted = false;
    link?.close();
  };
}

const finished = new WeakSet<Test>();

/** Opens a run in the playground, from which the user can return to this test. */
export async function openTestedRun(
  workspace: Workspace,
  test: Test,
  run: RunPosition,
): Promise<boolean> {
  const isOpen = await openRunOf(workspace, test, run);
  if (isOpen) openDialog(null);
  return isOpen;
}

/** Makes the user's deployment the open run behind Test, unless that would end work of theirs. */
export async function openDeployment(workspace: Workspace, test: Test): Promise<void> {
  const open = workspace.session.state;
  const run = deploymentOf(test);
  const isInUse =
    open.isLive || isLessonOpen(lessonStore.get(workspace)) || workspace.session.inputs.length > 0;
  if (run && test.name !== '' && !isInUse && openers.get(open.visitId) !== test)
    await (opening = openRunOf(workspace, test, run));
}

let opening: Promise<unknown> = Promise.resolve();

/** Leaves Test for the deployment. A large one takes seconds to start, so it is not opened a second time. */
export async function showDeployment(
  workspace: Workspace,
  test: Test,
  run: RunPosition,
): Promise<void> {
  await opening;
  if (openers.get(workspace.session.state.visitId) === test) openDialog(null);
  else await openTestedRun(workspace, test, run);
}

async function openRunOf(
  workspace: Workspace,
  test: Test,
  { setup, inputs, atUs }: RunPosition,
): Promise<boolean> {
  if (!(await openRun(workspace, setup, inputs, atUs))) return false;
  openers.set(workspace.session.state.visitId, test);
  publishTest();
  return true;
}

/** Applies a failure of the resilience check: to the open run if that was checked, and otherwise to a new one. */
export async function runFailure(
  workspace: Workspace,
  test: Test,
  faults: readonly WorldInput[],
): Promise<void> {
  const { checked, report } = test;
  if (checked === undefined || !report?.ok) return;
  const open = workspace.session.state;
  if (open.isLive || checked.historyKey === historyKeyOf(open)) {
    openDialog(null);
    await giveTogether(workspace.session, faults);
    return;
  }
  const faultUs = report.value.atUs;
  const past = checked.inputs.filter(({ atUs }) => atUs <= checked.atUs);
  const inputs = [...past, ...faults.map((input) => ({ atUs: faultUs, input }))];
  await openTestedRun(workspace, test, {
    setup: checked.setup,
    inputs,
    atUs: opensAtUs({ faultUs }),
  });
}
