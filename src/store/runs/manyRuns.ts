/** The question that is being asked on the page, and its answer as far as it has come. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { RequestError } from '../../protocol/messages.ts';
import {
  planExperiment,
  playExperiment,
  type Experiment,
} from '../../analysis/experiments/Experiment.ts';
import type { WholeRun } from '../../analysis/experiments/ManyRuns.ts';
import type { Question } from '../../formats/questions/Question.ts';
import { builtInQuestion, type Topic } from '../../analysis/experiments/builtInQuestions.ts';
import { openRun } from '../actions.ts';
import { openDialog } from '../layout.ts';
import { inputsOfBranch, runStore } from '../run.ts';
import { STOPPED, WorkerPool } from './WorkerPool.ts';

type OwnSeeds = Partial<Pick<Question, 'seeds' | 'firstSeed'>>;

export interface ManyRunsState {
  /** As it stands in the form; null = the form was never open. */
  readonly question: Question | null;
  /** The usual question that it began as, and still is if `isUntouched`; null = it came as a link or a file. */
  readonly topic: Topic | null;
  readonly isUntouched: boolean;
  /** Seeds that somebody chose: they stay when another usual question is taken. */
  readonly ownSeeds: OwnSeeds;
  /** The number of seeds that the built-in question has on the command line; 0 = the question is not built in. */
  readonly fullSeeds: number;
  /** The question that was asked last; the form may have changed since. */
  readonly inquiry: Experiment | null;
  /** Counts up when the inquiry has more figures. */
  readonly version: number;
  readonly isPlaying: boolean;
  /** Time on the wall that its runs have taken. */
  readonly elapsedMs: number;
  readonly error: RequestError | null;
  /** `generation` of the run that was opened from an answer last. */
  readonly openedGeneration: number;
  /** The inputs that it was opened with. */
  readonly openedInputs: number;
}

/** The answer is drawn anew no more often than this. */
const REDRAW_MS = 300;
/** A built-in question starts with at most this many seeds, so that one click does not start minutes of work. */
const FIRST_SEEDS = 20;
/** A run opens so long before its fault. */
const LEAD_US = 1_500_000;

export const manyRunsStore = createStore<ManyRunsState>()(() => ({
  question: null,
  topic: null,
  isUntouched: false,
  ownSeeds: {},
  fullSeeds: 0,
  inquiry: null,
  version: 0,
  isPlaying: false,
  elapsedMs: 0,
  error: null,
  openedGeneration: -1,
  openedInputs: 0,
}));

let pool: WorkerPool | null = null;

export function useManyRuns<T>(select: (state: ManyRunsState) => T): T {
  return useStore(manyRunsStore, select);
}

/** The form opens: one in which nothing was written or asked follows the open run. */
export function prepareQuestion(): void {
  const { question, topic, isUntouched, inquiry } = manyRunsStore.getState();
  if (question === null || (isUntouched && inquiry === null)) chooseTopic(topic ?? 'timeout');
}

/** Puts a usual question to the open run; if that is just one of an answer's, to the deployment that was asked about. */
export function chooseTopic(topic: Topic): void {
  const { setup: open, generation } = runStore.getState();
  const { question: former, openedGeneration, ownSeeds } = manyRunsStore.getState();
  const isOfAnswer = generation === openedGeneration && topic !== 'incident';
  const setup = isOfAnswer ? (former?.setup ?? open) : open;
  if (setup === null) return;
  const full = builtInQuestion(topic, setup, inputsOfBranch());
  const question = { ...full, seeds: Math.min(FIRST_SEEDS, full.seeds), ...ownSeeds };
  const fullSeeds = full.seeds;
  manyRunsStore.setState({ question, topic, fullSeeds, isUntouched: true, error: null });
}

/** Runs the form's question again with the full number of seeds. */
export function playFullSeeds(): void {
  const { question, fullSeeds } = manyRunsStore.getState();
  if (question === null) return;
  manyRunsStore.setState({ question: { ...question, seeds: fullSeeds } });
  void playQuestion();
}

export function editQuestion(question: Question): void {
  manyRunsStore.setState({ question, isUntouched: false, error: null });
}

export function chooseSeeds(chosen: OwnSeeds): void {
  const { question, ownSeeds } = manyRunsStore.getState();
  manyRunsStore.setState({ ownSeeds: { ...ownSeeds, ...chosen } });
  if (question !== null) editQuestion({ ...question, ...chosen });
}

/** Somebody else's question takes the page, and is computed again. */
export function openQuestion(question: Question): void {
  manyRunsStore.setState({ question, topic: null, fullSeeds: 0, isUntouched: false });
  openDialog('runs');
  void playQuestion();
}

/** Plays the form's question; if that is the one that was stopped, the runs that are missing. */
export async function playQuestion(): Promise<void> {
  stopPlaying();
  const { question, inquiry: former, elapsedMs } = manyRunsStore.getState();
  if (question === null) return;
  const isResumed = former?.many.question === question;
  const read = isResumed ? ({ ok: true, value: former } as const) : planExperiment(question);
  if (!read.ok) return manyRunsStore.setState({ error: read.error });
  const own = (pool = new WorkerPool());
  const beganMs = performance.now() - (isResumed ? elapsedMs : 0);
  let drawnMs = 0;
  const tell = (more: Partial<ManyRunsState>): void => {
    drawnMs = performance.now();
    manyRunsStore.setState(({ version }) => ({
      version: version + 1,
      elapsedMs: drawnMs - beganMs,
      ...more,
    }));
  };
  tell({ inquiry: read.value, isPlaying: true, error: null });
  const failure = await playExperiment(read.value, own, () => {
    if (performance.now() - drawnMs >= REDRAW_MS) tell({});
  });
  if (pool !== own) return;
  stopPlaying();
  tell({ error: failure === STOPPED ? null : failure });
}

/** What has been played stays. */
export function stopPlaying(): void {
  if (pool === null) return;
  pool.close();
  pool = null;
  manyRunsStore.setState(({ version }) => ({ version: version + 1, isPlaying: false }));
}

export function opensAtUs({ faultUs }: WholeRun): number {
  return Math.max(0, faultUs - LEAD_US);
}

/** The answer stays, for who comes back to it. */
export async function openWholeRun(run: WholeRun): Promise<void> {
  if (!(await openRun(run.setup, run.inputs, opensAtUs(run)))) return;
  manyRunsStore.setState({
    openedGeneration: runStore.getState().generation,
    openedInputs: run.inputs.length,
  });
  openDialog(null);
}
