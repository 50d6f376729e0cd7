/**
 * The counts of a show of hands. They belong to one class, so they last only while this tab presents
 * the lesson, and a reload restores them.
 */
import { useStore } from 'zustand';
import { createJSONStorage, persist } from 'zustand/middleware';
import { createStore } from 'zustand/vanilla';
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import { isQuestionOpen } from '../../../content/lessons/withheld.ts';
import { contentIdOf } from '../../../model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { UNSURE } from '../../../model/formats/lessons/Moves.ts';

export const HANDS_MAX = 9_999;

interface Hands {
  /** The content ID of the lesson. */
  readonly content: string;
  /** The count for each option, by the index of the step that asks. */
  readonly counts: Readonly<Record<number, readonly number[]>>;
}

const NONE: readonly number[] = [];

const handsStore = createStore<Hands>()(
  persist((): Hands => ({ content: '', counts: {} }), {
    name: 'slotscope.hands',
    storage: createJSONStorage(() => sessionStorage),
  }),
);

/** While presenting, continuing without an answer starts a show of hands. */
export function isShowOfHands(state: LessonState, isPresenting: boolean): boolean {
  return isPresenting && isQuestionOpen(state) && state.predictions[state.at] === UNSURE;
}

/**
 * Begins the count of the first option that has none, or else that of the first option.
 *
 * @returns the index of that option
 */
export function beginCount(state: LessonState, digit: number): number {
  const counts = countsOf(handsStore.getState(), state.lesson)[state.at] ?? NONE;
  const option = Math.max(0, counts.indexOf(0));
  countHands(state, option, digit);
  return option;
}

export function useHands(lesson: Lesson, asked: number): readonly number[] {
  return useStore(handsStore, (hands) => countsOf(hands, lesson)[asked] ?? NONE);
}

export function countHands({ lesson, at }: LessonState, option: number, count: number): void {
  const counts = countsOf(handsStore.getState(), lesson);
  const whole = Math.min(HANDS_MAX, Math.max(0, Math.trunc(count) || 0));
  const own = lesson.steps[at]?.prediction?.options.map((_, place) =>
    place === option ? whole : (counts[at]?.[place] ?? 0),
  );
  handsStore.setState({ content: contentIdOf(lesson), counts: { ...counts, [at]: own ?? NONE } });
}

export function forgetHands(): void {
  if (handsStore.getState().content !== '') handsStore.setState({ content: '', counts: {} });
}

function countsOf({ content, counts }: Hands, lesson: Lesson): Hands['counts'] {
  return content === contentIdOf(lesson) ? counts : {};
}
