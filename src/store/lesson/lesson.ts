/** The lesson that is open, if one is. What plays it comes later: see `playLesson.ts`. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Lesson } from '../../formats/lessons/Lesson.ts';
import type { LeftLesson } from '../../lessons/LessonPlayer.ts';
import type { LessonState } from '../../lessons/LessonState.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';

/** Whoever does the same sees the same figures. */
export const LESSON_SEED = 42;

export interface OpenLesson {
  /** Null = the page is free. */
  readonly state: LessonState | null;
  /** The last one that was left: where it stood, and how to get there. */
  readonly left: LeftLesson | null;
  /** Somebody brought it: it has no address. */
  readonly isBrought: boolean;
  /** One is being opened. */
  readonly isComing: boolean;
  /** Which one, and at which of its steps, as soon as that is known: all steps before it are run through. */
  readonly coming: { readonly lesson: Lesson; readonly at: number } | null;
  /** The person's own deeds at this step, oldest first. */
  readonly deeds: readonly WorldInput[];
  /**
   * The meaning of these: `try` = a way of their own to do what the step asks for; `aside` = something else, and the
   * lesson waits until somebody leads back to it.
   */
  readonly own: 'try' | 'aside' | null;
  /** The room is to look at whoever speaks, not at the screen. */
  readonly isDark: boolean;
}

export const lessonStore = createStore<OpenLesson>()(() => ({
  state: null,
  left: null,
  isBrought: false,
  isComing: false,
  coming: null,
  deeds: [],
  own: null,
  isDark: false,
}));

export function useLesson<T>(select: (lesson: OpenLesson) => T): T {
  return useStore(lessonStore, select);
}

export function isLessonOpen({ state, isComing }: OpenLesson): boolean {
  return state !== null || isComing;
}

/** Somebody has done this by hand: the lesson's own deeds do not come this way. */
export function noteDeed(input: WorldInput): void {
  if (lessonStore.getState().state === null) return;
  lessonStore.setState(({ deeds }) => ({ deeds: [...deeds, input] }));
}
