/** How long a sentence takes to read, and how long it may be. */
import type { Step } from '../formats/lessons/Lesson.ts';

/** Characters that fit into the bar of a projector. */
export const LENGTH_MAX = { en: 90, zh: 40 } as const;

/** Slow readers manage some 12 characters a second. */
const CHARACTERS_PER_S = 12;
const LEAST_S = 3;

export function readingSeconds(step: Step | undefined): number {
  return Math.max(LEAST_S, (step?.says.en.length ?? 0) / CHARACTERS_PER_S);
}
