/** Writes MP4 and WebM files with the browser's WebCodecs encoder. */
import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  Quality,
  WebMOutputFormat,
} from 'mediabunny';
import { MOVIE_RULES, type MovieWriter } from './MovieWriter.ts';

/** The codecs in order of preference. Presentation software plays H.264 most reliably. */
const CODECS = ['avc', 'vp9', 'vp8'] as const;
/** An upper bound for text and flat colours. The encoder needs much less for a step that stands still. */
const QUALITY = new Quality({ bitrate: 4_000_000, bitrateMode: 'variable' });
/** A key frame costs as much as many seconds of other frames, and makes the text flicker. */
const KEY_FRAME_S = 10;

function findCodec(): ReturnType<typeof getFirstEncodableVideoCodec> {
  // The square has more pixels, so an encoder that accepts it also accepts the wide size.
  const [width, height] = MOVIE_RULES.mp4.sizes.square;
  return getFirstEncodableVideoCodec([...CODECS], { width, height, quality: QUALITY });
}

/** @returns null if the browser has no encoder, as on a plain HTTP address */
export async function findVideoFormat(): Promise<'mp4' | 'webm' | null> {
  const codec = await findCodec();
  return codec && (codec === 'avc' ? 'mp4' : 'webm');
}

/** Starts a file in the format of `findVideoFormat`. It has a constant frame rate, which editors expect. */
export async function videoWriter(canvas: HTMLCanvasElement): Promise<MovieWriter> {
  const codec = (await findCodec()) ?? CODECS[0];
  const format =
    codec === 'avc' ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat();
  const output = new Output({ format, target: new BufferTarget() });
  const source = new CanvasSource(canvas, {
    codec,
    quality: QUALITY,
    keyFrameInterval: KEY_FRAME_S,
  });
  const frameS = MOVIE_RULES.mp4.frameMs / 1_000;
  output.addVideoTrack(source, { frameRate: 1 / frameS });
  await output.start();
  let frames = 0;
  return {
    async add(durationMs) {
      const end = frames + durationMs / MOVIE_RULES.mp4.frameMs;
      while (frames < end) await source.add(frameS * frames++, frameS);
    },
    async finish() {
      await output.finalize();
      return new Blob([output.target.buffer as ArrayBuffer], { type: format.mimeType });
    },
    async cancel() {
      if (output.state === 'started') await output.cancel();
    },
  };
}
