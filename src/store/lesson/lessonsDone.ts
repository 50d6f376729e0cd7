import { recall, remember } from '../remembered.ts';

/** How far somebody has come in this browser. */
export interface LessonProgress {
  /** Names of the lessons that were seen to their end. */
  readonly done: readonly string[];
  /** The last lesson, if it was left before its end, and the number of its step there. */
  readonly begun: { readonly name: string; readonly step: number } | null;
}

export function lessonProgress(): LessonProgress {
  const done = recall('lessonsDone');
  const { name, step } = (recall('lessonBegun') ?? {}) as Record<string, unknown>;
  const isBegun = typeof name === 'string' && typeof step === 'number' && step >= 0;
  return {
    done: Array.isArray(done) ? done.filter((one) => typeof one === 'string') : [],
    begun: isBegun ? { name, step } : null,
  };
}

export function markBegun(name: string, step: number): void {
  remember('lessonBegun', { name, step });
}

export function markDone(name: string): void {
  const { done } = lessonProgress();
  remember('lessonBegun', null);
  if (!done.includes(name)) remember('lessonsDone', [...done, name]);
}
