/** Chooses and edits the page's experiment, and opens its runs. */
import {
  manyRunsStore,
  type DotAddress,
  type ManyRunsState,
  type OwnSeeds,
} from './manyRunsStore.ts';
import { playQuestion } from './playQuestion.ts';
import type { ReplayableRun } from '../../../analysis/runs/experiments/ManyRuns.ts';
import {
  runCount,
  RUNS_MAX,
  SEEDS_MAX,
  type Question,
} from '../../../model/formats/questions/Question.ts';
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
import type { SuggestedPlot } from '../../../analysis/runs/experiments/factors/choosePlot.ts';
import {
  canUseLightWorkload,
  withFittingWorkload,
} from '../../../analysis/runs/experiments/factors/fitWorkload.ts';
import { withChoicesAsFactor } from '../../../analysis/runs/experiments/factors/offeredFactors.ts';
import { plotOfRun, withPlot } from '../../../analysis/runs/experiments/factors/plotOfRun.ts';
import { isBreaking } from '../../../analysis/runs/headline/faultKindIn.ts';
import { factorsOf } from '../../../model/formats/questions/factors.ts';
import { ok } from '../../../model/base/Result.ts';
import type { BuiltDeployment } from '../../../model/protocol/SetupObstacle.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { templateFor } from '../../../model/formats/setup/labSetup.ts';
import type { Workspace } from '../session/session.ts';
import { findOwnExperiment } from './ownExperiments.ts';
import { newVisitId } from '../visits.ts';
import { readChoices } from '../../../analysis/runs/experiments/planRuns.ts';

/**
 * A built-in experiment starts with at most this many seeds, so that one click does not start
 * minutes of work.
 */
const FIRST_SEEDS = 20;
/** A run that is opened from the results starts this long before its first fault. */
const LEAD_US = 1_500_000;
const BUILDING_INPUTS: ReadonlySet<string> = new Set(['operation.start', 'setting.set']);

/** The open run's history when it was last plotted. */
let plottedHistory = '';
/** The open run's deployment when the form was opened, or null if the user has not changed it. */
let builtSetup: RunSetup | null = null;

/** The deployment of Test, if that page has opened the form. It replaces the open run's. */
let testedSetup: RunSetup | null = null;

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

/** Leaves the gallery for a plot of the open run, which `prepareQuestion` builds. */
export function startExperiment(): void {
  manyRunsStore.setState({ question: null });
  openDialog('runs');
}

/** Opens the page with the open run's faults,plotted against one setting. */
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
    ownId: null,
    error: null,
  });
}

/** The next number of seeds: that of a built-in experiment on the command line, or three times as many. */
export function moreSeedsOf({ experiment, fullSeeds }: ManyRunsState): number {
  if (experiment === null) return 0;
  const { question } = experiment.many;
  const most = Math.min(SEEDS_MAX, Math.floor(RUNS_MAX / runCount({ ...question, seeds: 1 })));
  const seeds = fullSeeds > question.seeds ? fullSeeds : Math.min(most, 3 * question.seeds);
  return readChoices({ ...question, seeds }).ok ? seeds : question.seeds;
}

export function playMoreSeeds(workspace: Workspace): void {
  const { experiment } = manyRunsStore.getState();
  if (experiment === null) return;
  const many = experiment.many.withSeeds(moreSeedsOf(manyRunsStore.getState()));
  manyRunsStore.setState({ question: many.question, experiment: { ...experiment, many } });
  void playQuestion(workspace);
}

export function editQuestion(workspace: Workspace, edited: Question): void {
  const { question: previous, isDetailed, ownId } = manyRunsStore.getState();
  const isRefitted =
    previous?.settings === edited.settings &&
    canUseLightWorkload(previous) !== canUseLightWorkload(edited);
  const question = isRefitted ? withFittingWorkload(edited) : edited;
  manyRunsStore.setState({
    question,
    ownId: ownId ?? newVisitId(),
    isUntouched: false,
    error: null,
  });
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
  const ownId = findOwnExperiment(question) ?? null;
  manyRunsStore.setState({ question, isDetailed, ownId, ...origin });
  openDialog('runs');
  if (starts) void playQuestion(workspace);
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
