import { createStore } from 'zustand/vanilla';
import type { NameEncoding } from './nameEncodings.ts';

/** An archive that waits for the user to choose the encoding of its names. */
export interface EncodingQuestion {
  readonly archive: string;
  /** The distinct names of files and folders that are not ASCII, as binary strings. */
  readonly names: readonly string[];
  /** Null cancels the import. */
  readonly answer: (encoding: NameEncoding | null) => void;
}

export const encodingQuestionStore = createStore<EncodingQuestion | null>()(() => null);
