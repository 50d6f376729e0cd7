import {
  fitScenes,
  LENGTHS_S,
  naturalLengthMs,
  shortestLengthMs,
  type VideoScene,
} from '../../../../content/lessons/rendering/fitScenes.ts';
import { MOVIE_RULES, type MovieFormat } from '../../../files/media/MovieWriter.ts';
import type { SlideShape } from '../../../ui/picture/slideOf.ts';
import type { T } from '../../shared/language/useT.ts';

export const FORMAT_NAMES: Readonly<Record<MovieFormat, string>> = {
  mp4: 'MP4',
  webm: 'WebM',
  gif: 'GIF',
};

export interface MovieChoices {
  /** Null for the natural length. */
  readonly lengthS: number | null;
  readonly shape: SlideShape;
  readonly format: MovieFormat;
}

interface MovieDescription {
  /** The video's size and length, or the reason why it cannot be made. */
  readonly text: string;
  /** The duration of each scene, or null if the video cannot be made. */
  readonly durationsMs: readonly number[] | null;
}

/** @param isComplete false while further scenes are being prepared */
export function describeMovie(
  scenes: readonly VideoScene[],
  isComplete: boolean,
  { lengthS, shape, format }: MovieChoices,
  t: T,
): MovieDescription {
  const { sizes, minutesMax: minutes } = MOVIE_RULES[format];
  const refuse = (text: string): MovieDescription => ({ text, durationsMs: null });
  const lengthMs = lengthS === null ? naturalLengthMs(scenes) : lengthS * 1_000;
  if (lengthMs > minutes * 60_000)
    return refuse(t('export.tooLong', { format: FORMAT_NAMES[format], minutes }));
  if (!isComplete) return refuse(t('export.preparing'));
  const durationsMs = fitScenes(scenes, lengthMs);
  if (durationsMs !== null)
    return { text: `${sizes[shape].join('×')} · ${(lengthMs / 1_000).toFixed(1)} s`, durationsMs };
  const needed = Math.ceil(shortestLengthMs(scenes) / 1_000);
  const length = LENGTHS_S.find((one) => one >= needed);
  return refuse(t(`export.tooShort${length ? '' : '_natural'}`, { needed, length }));
}
