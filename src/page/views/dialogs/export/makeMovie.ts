import { gifWriter } from '../../../files/media/gifWriter.ts';
import { MOVIE_RULES, type MovieFormat } from '../../../files/media/MovieWriter.ts';
import { videoWriter } from '../../../files/media/videoWriter.ts';
import { PicturePainter } from '../../../ui/picture/canvas/PicturePainter.ts';
import { currentWords } from '../../shared/language/useT.ts';
import { renderLesson, type RenderJob, type Shot } from './renderLesson.ts';

export interface MoviePlan extends Pick<RenderJob, 'lesson' | 'seed' | 'shape'> {
  readonly format: MovieFormat;
  /** The duration of each scene. */
  readonly durationsMs: readonly number[];
}

interface MovieJob extends MoviePlan {
  /** Shows each frame while it is encoded. */
  readonly canvas: HTMLCanvasElement;
  readonly onProgress: (doneMs: number) => void;
}

/** Renders and encodes a lesson's video. At most two of its frames are in memory at a time. */
export async function makeMovie(job: MovieJob, signal: AbortSignal): Promise<Blob> {
  const { lesson, seed, shape, format, durationsMs, canvas, onProgress } = job;
  const { sizes, frameMs } = MOVIE_RULES[format];
  const [width, height] = sizes[shape];
  Object.assign(canvas, { width, height });
  // Both encoders read the pixels on the CPU.
  const options = { willReadFrequently: true };
  const context = canvas.getContext('2d', options) as CanvasRenderingContext2D;
  const writer = format === 'gif' ? gifWriter(context) : await videoWriter(canvas);
  const painter = new PicturePainter(context);
  let doneMs = 0;
  const encode = async ({ picture, durationMs }: Shot): Promise<void> => {
    await painter.draw(picture);
    await writer.add(durationMs);
    doneMs += durationMs;
    if (!signal.aborted) onProgress(doneMs);
  };
  let encoded = Promise.resolve();
  // A frame is encoded while the renderer waits for the next one.
  const onShot = async (shot: Shot): Promise<void> => {
    await encoded;
    encoded = encode(shot);
    encoded.catch(() => {});
  };
  try {
    const video = { frameMs, durationsMs };
    await renderLesson({ lesson, seed, shape, video, onShot }, signal, currentWords());
    await encoded;
    return await writer.finish();
  } finally {
    await writer.cancel();
  }
}
