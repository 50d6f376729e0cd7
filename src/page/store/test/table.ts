/** The table of Test. Each cell is an experiment with one failure and one deployment. */
import { withSettings } from '../../../analysis/runs/compare/withSettings.ts';
import {
  findFailure,
  listCommonFailures,
  type CommonFailure,
} from '../../../analysis/runs/experiments/commonFailures.ts';
import { planFailure } from '../../../analysis/runs/experiments/failureCost.ts';
import {
  comparePoints,
  withPointRows,
  withRestartRows,
  withRow,
} from '../../../analysis/runs/experiments/failureRows.ts';
import type { ManyRuns } from '../../../analysis/runs/experiments/ManyRuns.ts';
import { STOPPED } from '../../../analysis/runs/experiments/Workers.ts';
import { countSinglePoints } from '../../../analysis/runs/resilience/initialRoles.ts';
import { singlePointsOfFailure } from '../../../analysis/runs/resilience/singlePointsOfFailure.ts';
import { tooLargeToTry } from '../../../analysis/runs/tooLargeToTry.ts';
import { fail } from '../../../model/base/Result.ts';
import { reading } from '../../../model/formats/InputError.ts';
import { serverIn } from '../../../model/formats/settings/serverSetting.ts';
import { withServer } from '../../../model/formats/setup/withServer.ts';
import type { FileFinding, TestedRun } from '../../../model/protocol/FileCheck.ts';
import type { Answer, RequestError } from '../../../model/protocol/messages.ts';
import { WorkerPool } from '../manyRuns/WorkerPool.ts';
import { withoutLacking } from '../switchServer.ts';
import {
  findingsOf,
  isChangedRun,
  isChecking,
  publishTest,
  testStore,
  twinOf,
  type TestColumn,
  type Test,
} from './test.ts';
import type { Workspace } from '../session/session.ts';

/**
 * Returns the first column and its failures, or no table if the run is too large.
 *
 * @param ids the failures to test in place of the default ones. A master's failure and the single points of failure are always tested.
 */
export function tableOf(
  run: TestedRun | null,
  ids?: readonly unknown[],
): Pick<Test, 'columns' | 'failures' | 'points'> {
  if (run === null || tooLargeToTry(run.setup.processes.length) !== null)
    return { columns: [], failures: [], points: [] };
  const points = countSinglePoints(run);
  const failures = withPointRows(run, { failures: chooseFailures(run, ids), points });
  return { columns: [{ label: '', run, cells: new Map() }], failures, points };
}

function chooseFailures(run: TestedRun, ids?: readonly unknown[]): readonly CommonFailure[] {
  const common = listCommonFailures(run);
  if (ids === undefined || common.length === 0) return common.filter(({ isDefault }) => isDefault);
  const chosen = ids.flatMap((id) => (typeof id === 'string' && findFailure(run, id)) || []);
  const first = chosen[0]?.kind === common[0]?.kind ? [] : common.slice(0, 1);
  return chosen.reduce(withRow, first);
}

/** Adds the rows for what the check has found so far. A simulation can show more than a count. */
export function addFoundFailures(test: Test): void {
  const run = test.columns[0]?.run;
  if (run === undefined || test.failures.length === 0 || isChangedRun(test)) return;
  const report = test.report?.ok && test.report.value.isComplete ? test.report.value : null;
  // As in `check`, a warning must not lead. A link has its own list of restarts.
  const errors = findingsOf(test)?.filter(({ severity }) => severity === 'error') ?? [];
  const results = test.checked?.historyKey === undefined ? [] : report?.restarts?.results;
  const restarts = [
    ...errors.flatMap(({ subjects }) => subjects),
    ...(results?.filter(({ cause }) => cause !== null) ?? []),
  ];
  test.points = (report ? singlePointsOfFailure(report) : twinOf(test)?.points) ?? test.points;
  test.failures = withRestartRows(run, withPointRows(run, test), restarts);
}

export function cellOf({ run, cells }: TestColumn, failure: CommonFailure): Answer<ManyRuns> {
  const cell = cells.get(failure.id) ?? planFailure(run, failure);
  cells.set(failure.id, cell);
  return cell;
}

/** One run of a cell, or null if the cell has none. */
export function runOfCell(
  column: TestColumn | undefined,
  failure: CommonFailure,
  seed: number,
): ReturnType<ManyRuns['runOf']> {
  const cell = column && cellOf(column, failure);
  return cell?.ok ? cell.value.runOf(0, 0, seed) : null;
}

export function addFailure(test: Test, failure: CommonFailure): void {
  test.failures = withRow(test.failures, failure);
  publishTest();
}

/** Fills the second column, or removes it if `run` is null. */
export function tryChange(
  test: Test,
  label: string,
  run: TestedRun | null,
  isTestedFix = false,
): void {
  const added = run === null ? [] : [{ label, run, isTestedFix, cells: new Map() }];
  test.columns = [...test.columns.slice(0, 1), ...added];
  publishTest();
}

/** Fills the second column with the fix of a finding, whose failures get rows of their own. */
export function tryFix(
  test: Test,
  label: string,
  { fixed, subjects, isFixTested }: Pick<FileFinding, 'fixed' | 'subjects' | 'isFixTested'>,
): void {
  const base = test.columns[0]?.run;
  if (base !== undefined)
    test.failures = withRestartRows(base, withPointRows(base, test, subjects), subjects);
  tryChange(test, label, fixed, isFixTested);
}

/** @returns the reason why the setting cannot be applied, or null */
export async function trySetting(
  workspace: Workspace,
  test: Test,
  setting: string,
): Promise<RequestError | null> {
  const base = test.columns[0]?.run;
  if (base === undefined) return null;
  const server = serverIn(setting)?.name;
  const setup = server
    ? await withoutLacking(workspace, withServer(base.setup, server))
    : base.setup;
  const changed = reading(() => withSettings({ ...base, setup }, setting));
  if (changed.ok) tryChange(test, setting, { ...base, ...changed.value });
  return changed.ok ? null : changed.error;
}

let sparePool: WorkerPool | null = null;

/** Lets a worker load the engine for the next table, while another worker reads the files. */
export function prepareTable(): WorkerPool {
  sparePool ??= new WorkerPool(() => {
    const { test } = testStore.getState();
    return Number(test !== null && isChecking(test));
  });
  sparePool.start(1);
  return sparePool;
}

/**
 * Runs the missing runs, row by row.
 *
 * @returns a function that stops them, and keeps the results so far
 */
export function playTable(test: Test): () => void {
  const pool = prepareTable();
  sparePool = null;
  void playCells(test, pool).finally(() => pool.close());
  return () => pool.close();
}

/** The headline needs the first row and the single points of failure, so they come first. */
async function playCells(test: Test, pool: WorkerPool): Promise<void> {
  const { columns, failures } = test;
  const others = failures.slice(1).toSorted((a, b) => comparePoints(test, a, b));
  for (const failure of [...failures.slice(0, 1), ...others])
    for (const column of columns) {
      const cell = cellOf(column, failure);
      const error = cell.ok ? await cell.value.play(pool, publishTest) : null;
      if (error?.code === STOPPED.code) return;
      if (error !== null) column.cells.set(failure.id, fail(error));
      publishTest();
    }
}
