/** The screen time of a figure's steps. */
import type { Step } from '../../model/formats/lessons/Lesson.ts';
import { MOMENT } from '../../model/formats/lessons/placeholders.ts';

/** An adult reads about this many characters of English in a second. */
const CHARACTERS_PER_S = 17;
const LEAST_S = 3;
/** A caption that is built when its step is played has about this length. */
const MOMENT_CHARACTERS = 80;
/** The picture stands still for this share of a step's time, and then moves on to the next step. */
const STILL_SHARE = 0.45;

export interface StepTiming {
  readonly stillS: number;
  readonly movingS: number;
}

export function timingOf(step: Step | undefined): StepTiming {
  const text = step?.text.en ?? '';
  const characters = text.length + (text.includes(`{${MOMENT}}`) ? MOMENT_CHARACTERS : 0);
  const seconds = Math.max(LEAST_S, characters / CHARACTERS_PER_S);
  return { stillS: seconds * STILL_SHARE, movingS: seconds * (1 - STILL_SHARE) };
}
