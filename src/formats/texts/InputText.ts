/** One text of somebody's, by lines, without what had carried it here. */
import { repliesIn, type Reply } from './replies.ts';

export interface SourceLine {
  /** In what was given, from 1. */
  readonly line: number;
  readonly text: string;
}

export class InputText {
  readonly lines: readonly string[];
  /** Number of the first line in what was given, from 1. */
  readonly from: number;
  #replies: readonly Reply[] | null = null;

  constructor(lines: readonly string[], from = 1) {
    this.lines = lines;
    this.from = from;
  }

  /** Lists as redis-cli prints them. */
  get replies(): readonly Reply[] {
    this.#replies ??= repliesIn(this.lines);
    return this.#replies;
  }

  get sourceLines(): readonly SourceLine[] {
    return this.lines.map((text, index) => ({ line: this.from + index, text }));
  }

  has(pattern: RegExp): boolean {
    return this.lines.some((line) => pattern.test(line));
  }
}
