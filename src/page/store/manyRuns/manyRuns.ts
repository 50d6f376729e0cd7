/** The store for the page's experiment: its definition (`Question`) and its results so far. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { RequestError } from '../../../model/protocol/messages.ts';
import {
  planExperiment,
  playExperiment,
  type Experiment,
} from '../../../analysis/runs/experiments/Experiment.ts';
import type { ReplayableRun } from '../../../analysis/runs/experiments/ManyRuns.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import {
  builtInQuestion,
  listTopics,
  type QuestionTopic,
} from '../../../analysis/runs/experiments/builtInQuestions.ts';
import { changesLoad, withSettingsInSetup } from '../../../analysis/runs/withSettingsInSetup.ts';
import { openRun } from '../actions.ts';
import { behaviourOf } from '../behaviourOf.ts';
import { layoutStore, openDialog } from '../layout.ts';
import { historyKeyOf } from '../run.ts';
import { acquirePool, drainPool, releasePool } from './experimentPool.ts';
import type { SuggestedPlot } from '../../../analysis/runs/experiments/factors/choosePlot.ts';
import {
  canUseLightWorkload,
  withFittingWorkload,
} from '../../../analysis/runs/experiments/factors/fitWorkload.ts';
import { withChoicesAsFactor } from '../../../analysis/runs/experiments/factors/offeredFactors.ts';
import { plotOfRun, withPlot } from '../../../analysis/runs/experiments/factors/plotOfRun.ts';
import { reuseRuns } from '../../../analysis/runs/experiments/factors/reuseRuns.ts';
import { STOPPED, type Workers } from '../../../analysis/runs/experiments/Workers.ts';
import { isBreaking } from '../../../analysis/runs/headline/faultKindIn.ts';
import { factorsOf } from '../../../model/formats/questions/factors.ts';
import { fail, ok } from '../../../model/base/Result.ts';
import type { BuiltDeployment } from '../../../model/protocol/SetupObstacle.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { templateFor } from '../../../model/formats/setup/labSetup.ts';
import type { Workspace } from '../session/session.ts';

type OwnSeeds = Partial<Pick<Question, 'seeds' | 'firstSeed'>>;

export interface ManyRunsState {
  /** The experiment definition currently in the form, or null if the form has never been opened. */
  readonly question: Question | null;
  /**
   * The built-in experiment that the form started from (unmodified if `isUntouched`), or null if
   * the definition came from the open run, a link or a file.
   */
  readonly topic: QuestionTopic | null;
  readonly isUntouched: boolean;
  /** Whether the form shows all fields. Otherwise it shows those of the plot, and an edit starts the runs. */
  readonly isDetailed: boolean;
  /**
   * Seed settings chosen by the user. They are kept when another built-in experiment is selected.
   */
  readonly ownSeeds: OwnSeeds;
  /**
   * The number of seeds that the built-in experiment uses on the command line, or 0 if the
   * experiment is not built in.
   */
  readonly fullSeeds: number;
  /** The experiment that was started last. The form may have changed since. */
  readonly experiment: Experiment | null;
  /** Incremented whenever the experiment has new results. */
  readonly version: number;
  readonly isPlaying: boolean;
  /** Wall-clock time spent on the experiment's runs. */
  readonly elapsedMs: number;
  readonly error: RequestError | null;
  /** The `visitId` of the run that was last opened from the experiment's results. */
  readonly openedVisit: string | null;
  /**
   * The initial number of inputs of the run that was last opened from the experiment's results. If
   * the run now has more inputs, the user has modified it.
   */
  readonly openedInputs: number;
  /** The dot whose run was opened last, which is selected when the user returns. */
  readonly openedDot: DotAddress | null;
  /** The `RunState.visitId` of the run from which the question was built. */
  readonly plottedVisit: string | null;
}

export interface DotAddress {
  readonly choice: number;
  readonly inCase: number;
  readonly seed: number;
}

/** Minimum interval between redraws of the results. */
const REDRAW_MS = 300;
/**
 * A built-in experiment starts with at most this many seeds, so that one click does not start
 * minutes of work.
 */
const FIRST_SEEDS = 20;
/** A run that is opened from the results starts this long before its first fault. */
const LEAD_US = 1_500_000;
const BUILDING_INPUTS: ReadonlySet<string> = new Set(['operation.start', 'setting.set']);

export const manyRunsStore = createStore<ManyRunsState>()(() => ({
  question: null,
  topic: null,
  isUntouched: false,
  isDetailed: false,
  ownSeeds: {},
  fullSeeds: 0,
  experiment: null,
  version: 0,
  isPlaying: false,
  elapsedMs: 0,
  error: null,
  openedVisit: null,
  openedInputs: 0,
  openedDot: null,
  plottedVisit: null,
}));

/** Identifies the call of `playQuestion` that is running. */
let attempt: symbol | null = null;
let runningJobs: Promise<unknown> = Promise.resolve();
/** The open run's history when it was last plotted. */
let plottedHistory = '';
/** The open run's deployment when the form was opened, or null if the user has not changed it. */
let builtSetup: RunSetup | null = null;

/** The deployment of Test, if that page has opened the form. It replaces the open run's. */
let testedSetup: RunSetup | null = null;

export function useManyRuns<T>(select: (state: ManyRunsState) => T): T {
  return useStore(manyRunsStore, select);
}

/**
 * Prepares the page when it opens. Unless the user has chosen or changed a question, it plots the
 * open run.
 */
export async function prepareQuestion(workspace: Workspace): Promise<void> {
  const { question, topic, isUntouched } = manyRunsStore.getState();
  if (layoutStore.getState().isFromTest && question !== null) return;
  const isOutdated =
    plottedHistory !== historyKeyOf(workspace.session.state) && !isViewingRun(workspace);
  const isRebuilt = question === null || (isUntouched && topic === null && isOutdated);
  builtSetup = null;
  testedSetup = null;
  if (hasBuiltDeployment(workspace)) {
    // Without a question the form is hidden, so it cannot be submitted for the previous deployment.
    if (isRebuilt) manyRunsStore.setState({ question: null });
    const answer = await workspace.ask('inspect.builtSetup', null);
    builtSetup = answer.ok ? answer.value : null;
    if (manyRunsStore.getState().question !== null) return;
  }
  if (isRebuilt) plotOpenRun(workspace);
}

/** Opens the page with the open run's faults, plotted against one setting. */
export function plotOpenRun(workspace: Workspace, plot?: SuggestedPlot): void {
  const run = workspace.session.state;
  const { question: previous, ownSeeds } = manyRunsStore.getState();
  if (run.setup === null) return;
  const inputs = behaviourOf(run.setup).canVarySetup ? workspace.session.inputs : [];
  // Faults are repeated after the operations that preceded them, so they begin with the initial nodes.
  const built = plot || inputs.some(({ input }) => isBreaking(input)) ? null : builtSetup;
  const own = built ? { setup: built, inputs: [] } : { setup: templateFor(run.setup), inputs };
  // A run that was opened from a plot has that plot's workload and values in its setup.
  const question =
    plot && previous && isViewingRun(workspace)
      ? withPlot(previous, plot)
      : { ...plotOfRun(own, plot), ...ownSeeds };
  plottedHistory = historyKeyOf(run);
  openQuestion(workspace, question);
  manyRunsStore.setState({ isUntouched: plot === undefined, plottedVisit: run.visitId });
}

/** Whether the open run was opened from the results, and the user has not changed it. */
export function isViewingRun(
  workspace: Workspace,
  { visitId, transport } = workspace.session.state,
  { openedVisit, openedInputs } = manyRunsStore.getState(),
): boolean {
  return (
    visitId === openedVisit &&
    transport.branch === 0 &&
    workspace.session.inputs.length <= openedInputs
  );
}

function hasBuiltDeployment(workspace: Workspace): boolean {
  return workspace.session.inputs.some(
    ({ input }) => BUILDING_INPUTS.has(input.type) || changesLoad(input),
  );
}

/** Returns the open run's deployment, with the nodes and the settings that the user has changed. */
export async function presentDeployment(
  workspace: Workspace,
  setup: RunSetup,
): Promise<BuiltDeployment> {
  const initial = withSettingsInSetup({ setup, inputs: workspace.session.inputs }).setup;
  const hasInitialNodes = setup.processes.length > 0;
  if (hasInitialNodes && !hasBuiltDeployment(workspace)) return ok(initial);
  const answer = await workspace.ask('inspect.builtDeployment', null);
  return answer.ok && (answer.value.ok || !hasInitialNodes) ? answer.value : ok(initial);
}

/** Opens the page with a built-in experiment for the deployment that Test shows, and runs it. */
export function askAbout(workspace: Workspace, setup: RunSetup, topic: QuestionTopic): void {
  testedSetup = setup;
  chooseTopic(workspace, topic);
  openDialog('runs');
  void playQuestion(workspace);
}

/**
 * Fills the form with a built-in experiment for the open run's deployment. If the open run is
 * itself one of an experiment's runs, that experiment's deployment is used instead.
 */
export function chooseTopic(workspace: Workspace, topic: QuestionTopic): void {
  const { setup: open, visitId } = workspace.session.state;
  const { question: previous, openedVisit, ownSeeds } = manyRunsStore.getState();
  const isOfAnswer = visitId === openedVisit && topic !== 'incident';
  const setup = isOfAnswer ? (previous?.setup ?? open) : open;
  if (setup === null) return;
  const run = withSettingsInSetup({
    setup: templateFor(setup),
    inputs: behaviourOf(setup).canVarySetup ? workspace.session.inputs : [],
  });
  // An incident repeats the run's own operations, so it begins with the initial nodes.
  const built = topic === 'incident' ? null : (testedSetup ?? (isOfAnswer ? null : builtSetup));
  // The form may remember a topic of another deployment.
  if (!listTopics(built ?? run.setup).includes(topic)) return chooseTopic(workspace, 'timeout');
  const full = withChoicesAsFactor(builtInQuestion(topic, built ?? run.setup, run.inputs));
  const question = { ...full, seeds: Math.min(FIRST_SEEDS, full.seeds), ...ownSeeds };
  const fullSeeds = full.seeds;
  manyRunsStore.setState({
    question,
    topic,
    fullSeeds,
    isUntouched: true,
    isDetailed: true,
    error: null,
  });
}

/** Extends the finished built-in experiment to as many seeds as it uses on the command line. */
export function playFullSeeds(workspace: Workspace): void {
  const { experiment, fullSeeds } = manyRunsStore.getState();
  if (experiment === null) return;
  const many = experiment.many.withSeeds(fullSeeds);
  manyRunsStore.setState({ question: many.question, experiment: { ...experiment, many } });
  void playQuestion(workspace);
}

export function editQuestion(workspace: Workspace, edited: Question): void {
  const { question: previous, isDetailed } = manyRunsStore.getState();
  const isRefitted =
    previous?.settings === edited.settings &&
    canUseLightWorkload(previous) !== canUseLightWorkload(edited);
  const question = isRefitted ? withFittingWorkload(edited) : edited;
  manyRunsStore.setState({ question, isUntouched: false, error: null });
  if (!isDetailed) void playQuestion(workspace);
}

/** Asks the same question about another deployment. The first view plots the open run afresh. */
export function takeDeployment(workspace: Workspace, setup: RunSetup): void {
  const { question, isDetailed } = manyRunsStore.getState();
  if (question !== null && isDetailed) editQuestion(workspace, { ...question, setup });
  else plotOpenRun(workspace);
}

export function showDetails(isDetailed: boolean): void {
  manyRunsStore.setState({ isDetailed });
}

export function chooseSeeds(workspace: Workspace, chosen: OwnSeeds): void {
  const { question, ownSeeds } = manyRunsStore.getState();
  manyRunsStore.setState({ ownSeeds: { ...ownSeeds, ...chosen } });
  if (question !== null) editQuestion(workspace, { ...question, ...chosen });
}

/** Opens a shared experiment and, if `starts`, runs it again. */
export function openQuestion(workspace: Workspace, question: Question, starts = true): void {
  const { cases, requirements, worst } = question;
  const isPlot = factorsOf(question).length > 0 && cases.length === 1;
  const isDetailed = !isPlot || requirements.length > 0 || worst > 0;
  const origin = { topic: null, fullSeeds: 0, isUntouched: false, plottedVisit: null };
  manyRunsStore.setState({ question, isDetailed, ...origin });
  openDialog('runs');
  if (starts) void playQuestion(workspace);
}

/** Runs the form's experiment. The runs that the previous experiment has finished are not repeated. */
export async function playQuestion(workspace: Workspace): Promise<void> {
  const { question, experiment: previous, elapsedMs } = manyRunsStore.getState();
  if (question === null) return;
  const isResumed = previous?.many.question === question;
  const read = isResumed ? ({ ok: true, value: previous } as const) : planExperiment(question);
  if (!read.ok) {
    stopPlaying(workspace);
    return manyRunsStore.setState({ error: read.error });
  }
  const { many } = read.value;
  if (previous !== null && !isResumed) reuseRuns(previous.many, many);
  // The time of reused runs counts, so that the estimate of the remaining time stays right.
  const reusedMs = (elapsedMs * many.done) / (previous?.many.done || 1);
  const beganMs = performance.now() - (isResumed ? elapsedMs : reusedMs);
  let drawnMs = 0;
  let drawnSeeds = 0;
  const publish = (more: Partial<ManyRunsState>): void => {
    drawnMs = performance.now();
    drawnSeeds = many.completeSeeds;
    manyRunsStore.setState(({ version }) => ({
      version: version + 1,
      elapsedMs: drawnMs - beganMs,
      ...more,
    }));
  };
  const isReplacing = attempt !== null;
  const own = (attempt = Symbol());
  publish({ experiment: read.value, isPlaying: true, error: null, openedDot: null });
  if (isReplacing) await drainPool(runningJobs);
  if (attempt !== own) return;
  const jobs = playExperiment(read.value, workersOf(workspace, own), () => {
    const isFirstAnswer = drawnSeeds === 0 && many.completeSeeds > 0;
    if (attempt === own && (isFirstAnswer || performance.now() - drawnMs >= REDRAW_MS)) publish({});
  });
  runningJobs = jobs;
  const failure = await jobs;
  if (attempt !== own) return;
  releasePool(workspace, failure === null ? 'finished' : 'aborted');
  attempt = null;
  publish({ isPlaying: false, error: failure });
}

/** The pool's workers, which take no further runs once another attempt has begun. */
function workersOf(workspace: Workspace, own: symbol): Workers {
  const pool = acquirePool(workspace);
  return {
    get count() {
      return pool.count;
    },
    measure: async (plan) => (attempt === own ? pool.measure(plan) : fail(STOPPED)),
  };
}

/** Stops the experiment and keeps the results so far. */
export function stopPlaying(workspace: Workspace): void {
  if (attempt === null) return;
  releasePool(workspace, 'aborted');
  attempt = null;
  manyRunsStore.setState(({ version }) => ({ version: version + 1, isPlaying: false }));
}

export function opensAtUs({ faultUs }: Pick<ReplayableRun, 'faultUs'>): number {
  return Math.max(0, faultUs - LEAD_US);
}

/** Opens one run of the experiment. The results are kept, so that the user can return to them. */
export async function openWholeRun(workspace: Workspace, run: ReplayableRun): Promise<void> {
  if (!(await openRun(workspace, run.setup, run.inputs, opensAtUs(run)))) return;
  manyRunsStore.setState({
    openedVisit: workspace.session.state.visitId,
    openedInputs: run.inputs.length,
  });
  openDialog(null);
}

export function openDot(workspace: Workspace, openedDot: DotAddress): void {
  const { choice, inCase, seed } = openedDot;
  const run = manyRunsStore.getState().experiment?.many.runOf(choice, inCase, seed);
  if (!run) return;
  manyRunsStore.setState({ openedDot });
  void openWholeRun(workspace, run);
}
