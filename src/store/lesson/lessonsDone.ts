import { recall, remember } from '../remembered.ts';

/** The user's lesson progress, stored in this browser. */
export interface LessonProgress {
  /** Names of the completed lessons. */
  readonly done: readonly string[];
  /** The most recent lesson and its step number, if the user left it unfinished. */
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
