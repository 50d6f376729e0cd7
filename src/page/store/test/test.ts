/** The state of the page Test: the deployment that is tested, and the results so far. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { CommonFailure } from '../../../analysis/runs/experiments/commonFailures.ts';
import type { ManyRuns } from '../../../analysis/runs/experiments/ManyRuns.ts';
import type {
  CheckedTwin,
  FileCheck,
  FileFinding,
  GivenFile,
  TestedRun,
} from '../../../model/protocol/FileCheck.ts';
import type { Answer } from '../../../model/protocol/messages.ts';
import type { DomainFailure, ResilienceReport } from '../../../model/protocol/ResilienceReport.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import type { SetupObstacle } from '../../../model/protocol/SetupObstacle.ts';
import type { NodeSummary } from '../../../model/protocol/Summary.ts';
import type { Workspace } from '../session/session.ts';

/** The deployment as it is configured, or with a fix or another setting. */
export interface TestColumn {
  readonly label: string;
  readonly run: TestedRun;
  /** Whether the column has a fix that has passed the test of its finding. */
  readonly isTestedFix?: boolean;
  /** The runs of each failure, by its ID. */
  readonly cells: Map<string, Answer<ManyRuns>>;
}

export interface ImportedFiles {
  readonly given: readonly GivenFile[];
  /** The files that these have replaced. */
  readonly earlier: readonly GivenFile[];
  /** The IDs of the findings that the user has accepted. */
  readonly accepted: readonly string[];
  /** The language of the check's sentences. */
  language: string;
  /** Null until the files have been read. */
  check: Answer<FileCheck> | null;
}

/** Results arrive in place, and `publishTest` tells the page about them. */
export interface Test {
  /** The names of the files, or an empty string for a run of the playground. */
  readonly name: string;
  /** The files, and the index of the tested one among their deployments. */
  readonly source?: { readonly files: ImportedFiles; readonly index: number };
  /** Without files, the run whose resilience is checked, and its `historyKeyOf` if it was the open run. */
  readonly checked?: RunPosition & { readonly historyKey?: string };
  /** The nodes of the open run at that time. The table's deployment numbers them differently. */
  readonly nodes?: readonly NodeSummary[];
  /** Why the run's deployment has no table. */
  readonly obstacle?: SetupObstacle;
  /** The result of that check so far. */
  report?: Answer<ResilienceReport>;
  /** The list is empty if no run can be repeated with other seeds. */
  columns: readonly TestColumn[];
  failures: readonly CommonFailure[];
  /** The single points of failure of the first column, worst first. They are counted until the check has found them. */
  points: readonly DomainFailure[];
}

interface TestState {
  readonly test: Test | null;
  /** The latest test of files, which stays available while a run is tested. */
  readonly ofFiles: Test | null;
  /** The `visitId` of the run that was open when the test was last shown. */
  readonly shownAt: string;
  readonly version: number;
}

export const testStore = createStore<TestState>()(() => ({
  test: null,
  ofFiles: null,
  shownAt: '',
  version: 0,
}));

export function useTestState(): TestState {
  return useStore(testStore);
}

export function publishTest(): void {
  testStore.setState(({ version }) => ({ version: version + 1 }));
}

export function showTest(workspace: Workspace, test: Test): void {
  const shownAt = workspace.session.state.visitId;
  testStore.setState({ test, shownAt, ...(test.source && { ofFiles: test }) });
}

export function checkOf({ source }: Test): FileCheck | null {
  return source?.files.check?.ok ? source.files.check.value : null;
}

export function twinOf(test: Test): CheckedTwin | undefined {
  return checkOf(test)?.twins[test.source?.index ?? 0];
}

/** The findings of the tested deployment and those of no deployment, or null until they are known. */
export function findingsOf(test: Test): readonly FileFinding[] | null {
  const name = twinOf(test)?.name;
  const all = checkOf(test)?.findings;
  return all?.filter(({ deployment }) => deployment === null || deployment === name) ?? null;
}

/** Whether the user has acted in the checked run, so that its findings are about another state than the table. */
export function isChangedRun({ checked }: Test): boolean {
  return checked?.historyKey !== undefined && checked.inputs.length > 0;
}

/** The tested deployment. One from files is there even if it is too large for a table. */
export function deploymentOf(test: Test): TestedRun | null {
  return test.columns[0]?.run ?? twinOf(test)?.run ?? null;
}

/** Whether a worker is still looking for findings. */
export function isChecking(test: Test): boolean {
  const { source, report } = test;
  if (source) return source.files.check?.ok !== false && !checkOf(test)?.findings;
  if (report?.ok !== true) return report === undefined;
  return !report.value.isComplete || report.value.restarts?.isComplete === false;
}
