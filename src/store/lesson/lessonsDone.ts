import type { Lesson } from '../../formats/lessons/Lesson.ts';
import { recall, remember } from '../remembered.ts';

/** The user's lesson progress, stored in this browser. */
export interface LessonProgress {
  /** Names of the completed lessons. */
  readonly done: readonly string[];
  /** The most recent lesson and its step number, if the user left it unfinished. */
  readonly begun: { readonly name: string; readonly step: number } | null;
}

export function lessonProgress(): LessonProgress {
  const { name, step } = (recall('lessonBegun') ?? {}) as Record<string, unknown>;
  const isBegun = typeof name === 'string' && typeof step === 'number' && step >= 0;
  return {
    done: recallNames('lessonsDone'),
    begun: isBegun ? { name, step } : null,
  };
}

function recallNames(key: string): readonly string[] {
  const names = recall(key);
  return Array.isArray(names) ? names.filter((one) => typeof one === 'string') : [];
}

/** Records that the learner has answered a question or taken an action in a lesson. */
export function markAttempted(name: string): void {
  const names = recallNames('lessonsAttempted');
  if (!names.includes(name)) remember('lessonsAttempted', [...names, name]);
}

export function markBegun(name: string, step: number): void {
  remember('lessonBegun', { name, step });
}

/**
 * Records that the learner has continued to the last step. The lesson counts as done only if the
 * learner has answered or acted in it, possibly on an earlier visit, or if it asks for neither.
 */
export function markFinished({ name, steps }: Lesson): void {
  const asks = steps.slice(0, -1).some(({ prediction, actions }) => prediction ?? actions);
  if (asks && !recallNames('lessonsAttempted').includes(name)) return;
  remember('lessonBegun', null);
  markDone(name);
}

export function markDone(name: string): void {
  const { done } = lessonProgress();
  if (!done.includes(name)) remember('lessonsDone', [...done, name]);
}
