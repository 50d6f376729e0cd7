/** The store for the page's experiment: its definition (`Question`) and its results so far. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { QuestionTopic } from '../../../analysis/runs/experiments/builtInQuestions.ts';
import type { Experiment } from '../../../analysis/runs/experiments/Experiment.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';

export type OwnSeeds = Partial<Pick<Question, 'seeds' | 'firstSeed'>>;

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
  /** The wall-clock time of one of the experiment's runs, or null while it is unknown. */
  readonly msPerRun: number | null;
  /** The ID under which the browser keeps the question, or null until the user changes it. */
  readonly ownId: string | null;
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
  msPerRun: null,
  ownId: null,
  error: null,
  openedVisit: null,
  openedInputs: 0,
  openedDot: null,
  plottedVisit: null,
}));

export function useManyRuns<T>(select: (state: ManyRunsState) => T): T {
  return useStore(manyRunsStore, select);
}
