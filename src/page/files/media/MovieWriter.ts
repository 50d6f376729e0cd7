/** Encodes the states of a canvas as a video or an animated image. */
export interface MovieWriter {
  /** Appends the canvas's present content, for a multiple of the format's `frameMs`. */
  readonly add: (durationMs: number) => Promise<void>;
  readonly finish: () => Promise<Blob>;
  /** Releases the encoder, unless the file is finished. */
  readonly cancel: () => Promise<void>;
}

export type MovieFormat = 'mp4' | 'webm' | 'gif';

interface MovieRules {
  readonly sizes: Readonly<Record<'wide' | 'square', readonly [width: number, height: number]>>;
  readonly frameMs: number;
  /** The file is built in memory, so its length is limited. */
  readonly minutesMax: number;
}

const VIDEO: MovieRules = {
  sizes: { wide: [1280, 720], square: [1080, 1080] },
  frameMs: 50,
  minutesMax: 10,
};

export const MOVIE_RULES: Readonly<Record<MovieFormat, MovieRules>> = {
  mp4: VIDEO,
  webm: VIDEO,
  gif: { sizes: { wide: [960, 540], square: [720, 720] }, frameMs: 100, minutesMax: 3 },
};
