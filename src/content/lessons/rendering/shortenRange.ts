/** Shortens the video of a run by leaving out its least important steps. */
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { shortestLengthMs, type VideoScene } from './fitScenes.ts';
import type { RangeLesson } from './lessonOfRange.ts';
import { MOTION_MS_MIN, restMs } from './videoTiming.ts';

export interface ShortenedRange {
  readonly lesson: Lesson;
  /** The time of the last step that is kept. */
  readonly endUs: number;
}

/**
 * The first step stays, so that the video begins before the fault, but its caption becomes the
 * lesson's title, which is quicker to read. The most important step stays even if it does not fit.
 *
 * @param scenes the scenes of the whole lesson, which has one rest for each step
 * @returns null if the whole lesson fits
 */
export function shortenRange(
  { lesson, stopsUs, ranking }: RangeLesson,
  scenes: readonly VideoScene[],
  lengthMs: number,
  language: keyof LocalizedText,
): ShortenedRange | null {
  if (shortestLengthMs(scenes) <= lengthMs) return null;
  const rests = scenes.filter(({ kind }) => kind === 'rest');
  const kept = [0];
  let neededMs = restMs(lesson.title[language], false);
  for (const at of ranking) {
    neededMs += MOTION_MS_MIN + (rests[at]?.shortestMs ?? 0);
    if (neededMs > lengthMs && kept.length > 1) break;
    kept.push(at);
  }
  const steps = lesson.steps
    .map((step, at) => (at === 0 ? { ...step, text: lesson.title } : step))
    .filter((_step, at) => kept.includes(at));
  return { lesson: { ...lesson, steps }, endUs: stopsUs[Math.max(...kept)] ?? 0 };
}
