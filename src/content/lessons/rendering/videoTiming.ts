/** The timing of a video. It follows from the lesson alone, so every computer gets the same frames. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { PlaybackSegment } from '../../../model/protocol/messages.ts';

/** Every duration is a multiple of this, so that all frame rates give the same length. */
export const TICK_MS = 100;
/** A shorter playback between two steps looks like a cut. */
export const MOTION_MS_MIN = 1_000;

export interface MovingFrame {
  readonly atUs: number;
  /** Virtual seconds per second of the video. */
  readonly speed: number;
}

export function motionMs(segments: readonly PlaybackSegment[]): number {
  return inTicks(segments.reduce((sum, { seconds }) => sum + seconds * 1_000, 0));
}

/** Changes the speed of all segments by the same factor, so that their playback takes the given time. */
export function retimed<Segment extends PlaybackSegment>(
  segments: readonly Segment[],
  durationMs: number,
): readonly Segment[] {
  if (durationMs === motionMs(segments)) return segments;
  const factor = durationMs / 1_000 / segments.reduce((sum, { seconds }) => sum + seconds, 0);
  return segments.map((one) => ({ ...one, seconds: one.seconds * factor }));
}

/** Lists the frames that show the segments. Their end belongs to the step that follows. */
export function listFrames(
  fromUs: number,
  segments: readonly PlaybackSegment[],
  frameMs: number,
): readonly MovingFrame[] {
  const frames: MovingFrame[] = [];
  const count = motionMs(segments) / frameMs;
  const frameS = segments.reduce((sum, { seconds }) => sum + seconds, 0) / count;
  let start = { atUs: fromUs, atS: 0 };
  for (const { untilUs, seconds } of segments) {
    const endS = start.atS + seconds;
    const speed = (untilUs - start.atUs) / SECOND_US / seconds;
    while (frames.length < count && frames.length * frameS < endS) {
      const passedUs = (frames.length * frameS - start.atS) * speed * SECOND_US;
      frames.push({ atUs: start.atUs + Math.floor(passedUs), speed });
    }
    start = { atUs: untilUs, atS: endS };
  }
  return frames;
}

/** Subtitles for adults are shown at up to 20 Latin or 9 Chinese characters a second. */
const CHARACTER_MS = { latin: 55, han: 130 };
/** The viewer also looks at the picture. */
const LOOKING_MS = 1_000;
const REST_MS_MIN = 2_000;
/** The viewer gets this much longer to answer a question. */
const THINKING_MS = 3_000;

/** Returns the time for which a video rests on a picture with this text. */
export function restMs(text: string, isQuestion: boolean): number {
  const han = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  const readingMs = han * CHARACTER_MS.han + (text.length - han) * CHARACTER_MS.latin;
  return inTicks(Math.max(REST_MS_MIN, LOOKING_MS + readingMs) + (isQuestion ? THINKING_MS : 0));
}

function inTicks(ms: number): number {
  return Math.round(ms / TICK_MS) * TICK_MS;
}
