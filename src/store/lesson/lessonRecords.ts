/**
 * Stores the learner's work on each lesson and seed in this browser, so that a reload restores it
 * and the learner can hand it in.
 */
import { isRecord } from '../../base/isRecord.ts';
import { contentIdOf } from '../../formats/lessons/contentIdOf.ts';
import { LATE, type Choice, type Choices, type Moves } from '../../formats/lessons/Moves.ts';
import type { LessonState } from '../../lessons/LessonState.ts';
import { predictionBefore } from '../../lessons/predictions.ts';
import { deviationsOf, firstUnplayed } from '../../lessons/moves.ts';
import { recall, remember } from '../remembered.ts';

/** The inherited fields hold the learner's latest answer and choice at each step. */
export interface LessonRecord extends Moves {
  /** The index of the step that was shown last. */
  readonly at: number;
  /** Whether the question of that step was answered during that visit. */
  readonly isAnswered: boolean;
  /** The index of the furthest step that has been shown. */
  readonly furthest: number;
  /** The first answer to each prediction, by step index. */
  readonly firstAnswers: Moves['predictions'];
  /** The choices with which each prediction was first revealed, by the question's step index. */
  readonly revealedWith: Readonly<Record<number, Choices>>;
  /** The choices with which the learner last finished the lesson, or null. */
  readonly solution: Choices | null;
}

type Played = Pick<LessonState, 'lesson' | 'seed'>;

/** The simulation worker validates stored faults and commands when they are replayed. */
export function lessonRecord(played: Played): LessonRecord {
  const stored = recall(keyOf(played));
  const fields = isRecord(stored) ? stored : {};
  const index = (name: string): number =>
    Number.isInteger(fields[name]) ? Number(fields[name]) : 0;
  const byStep = <T>(name: string): Readonly<Record<number, T>> =>
    isRecord(fields[name]) ? (fields[name] as Record<number, T>) : {};
  return {
    at: index('at'),
    isAnswered: fields['isAnswered'] === true,
    furthest: index('furthest'),
    predictions: byStep('predictions'),
    choices: byStep('choices'),
    firstAnswers: byStep('firstAnswers'),
    revealedWith: byStep('revealedWith'),
    solution: isRecord(fields['solution']) ? byStep('solution') : null,
  };
}

export function recordAnswer(state: LessonState, option: number): void {
  const { at } = state;
  update(state, ({ predictions, firstAnswers, furthest }) => ({
    isAnswered: true,
    predictions: { ...predictions, [at]: option },
    // A later step may have given the answer away.
    firstAnswers: { [at]: furthest > at ? LATE : option, ...firstAnswers },
  }));
}

export function recordChoice(state: LessonState, choice: Choice): void {
  update(state, ({ choices }) => ({ choices: { ...choices, [state.at]: choice } }));
}

/** Records that a step is on screen. */
export function recordStep(state: LessonState): void {
  const { lesson, at } = state;
  const asked = lesson.steps[at]?.reveals === true ? predictionBefore(lesson, at) : null;
  update(state, ({ furthest, choices, revealedWith, predictions }) => ({
    at,
    isAnswered: at in state.predictions && at in predictions,
    furthest: Math.max(furthest, at),
    ...(asked !== null && {
      revealedWith: { [asked]: deviationsOf(lesson, choices, at), ...revealedWith },
    }),
  }));
}

/**
 * Records that the learner has continued to the last step.
 *
 * @returns whether the learner answered or acted at every step that asks for it, on any visit
 */
export function recordEnd(state: LessonState): boolean {
  const { predictions, choices } = lessonRecord(state);
  const isPlayed = firstUnplayed(state.lesson, predictions, choices) === null;
  if (isPlayed) update(state, () => ({ solution: choices }));
  return isPlayed;
}

export function forgetLesson(played: Played): void {
  remember(keyOf(played), null);
}

function update(played: Played, change: (record: LessonRecord) => Partial<LessonRecord>): void {
  const record = lessonRecord(played);
  remember(keyOf(played), { ...record, ...change(record) });
}

/** The key includes the content, because step indices mean nothing in an edited lesson. */
function keyOf({ lesson, seed }: Played): string {
  return `lesson.${lesson.name}.${contentIdOf(lesson)}.${seed}`;
}
