/**
 * Lesson URLs. The fragment is `takeover`, or `takeover/5` for that lesson's fifth step, optionally
 * followed by `?seed=7&lang=zh`. The format is stable across versions.
 */
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import { numberOfStep } from '../../../content/lessons/stepNumbers.ts';
import { linkedLanguage } from '../linkedLanguage.ts';
import type { Language } from '../settings.ts';
import { LESSON_SEED } from './lesson.ts';

type LessonPosition = Pick<LessonState, 'lesson' | 'at' | 'seed'>;

export interface LessonAddress {
  readonly name: string;
  /** The zero-based step number (see `stepNumbers.ts`). */
  readonly step: number;
  /**
   * The seed. Null means the lesson's default seed, and `each` means a different random seed for
   * every visitor.
   */
  readonly seed: number | 'each' | null;
  readonly language: Language | null;
}

/**
 * Matches the URL fragment of a lesson. Trailing characters are ignored, such as punctuation from
 * the surrounding sentence or text added by a mail client.
 */
const FORM = /^([a-z][a-z-]*)(?:\/(\d+)?)?_*(?:\?(.*)|[^\w/-].*)?$/s;
const SEED_MAX = 2 ** 32 - 1;

/** @returns null if the fragment does not refer to a lesson, e.g. if it is a link to a run */
export function readLessonAddress(hash: string): LessonAddress | null {
  // Some chat apps also percent-encode `/` and `?`.
  const address = hash.replace(/%2f/i, '/').replace(/%3f/i, '?');
  const [, name, step = '1', query = ''] = FORM.exec(address) ?? [];
  if (name === undefined) return null;
  const params = new URLSearchParams(query);
  return {
    name,
    step: Math.max(0, Number(step) - 1),
    seed: readSeed(params.get('seed')),
    language: linkedLanguage(params),
  };
}

function readSeed(text: string | null): LessonAddress['seed'] {
  if (text?.startsWith('each') === true) return 'each';
  const seed = Number(/^\d+/.exec(text ?? '')?.[0] ?? NaN);
  return seed <= SEED_MAX ? seed : null;
}

export function writeLessonAddress({ lesson, at, seed }: LessonPosition): string {
  const number = numberOfStep(lesson, at);
  const step = number === 0 ? '' : `/${number + 1}`;
  return `${lesson.name}${step}${seed === LESSON_SEED ? '' : `?seed=${seed}`}`;
}

/** Whether a fragment holds a whole lesson. A step and options may follow, as after a lesson's name. */
export function isLessonLink(hash: string): boolean {
  return /^l\d+\./.test(hash);
}

/** Reads the step and the options of a lesson's link, or of `writeLinkAddress` without a link. */
export function readLinkAddress(hash: string): LessonAddress | null {
  return readLessonAddress(`link${hash.replace(/^[\w.-]*/, '')}`);
}

export function writeLinkAddress(link: string, position: LessonPosition): string {
  return link + writeLessonAddress(position).slice(position.lesson.name.length);
}
