/** A reason in words, out of its table: every part of the page that tells why says it by this. */
import type { CauseId } from '../protocol/causes/causes.table.ts';
import type { AdvisedCause, ForeseeableCause } from '../i18n/causes/english.table.ts';

/** The names and numbers that a reason's sentences may use. */
export interface CauseFacts {
  /** Names of the node that it concerns, and of its master. */
  readonly node: string;
  readonly master: string;
  readonly command?: string;
  readonly have?: number;
  readonly need?: number;
  readonly keys?: number;
  readonly age?: string;
  /** A Sentinel, and what it calls the master. */
  readonly sentinel?: string;
  readonly name?: string;
  /** First word of an error. */
  readonly error?: string;
  /** A time-out that would do, ms. */
  readonly enough?: number;
}

type Key =
  | `cause.why_${CauseId}`
  | `cause.advice_${AdvisedCause}`
  | `cause.beforehand_${ForeseeableCause}`;
/** Words of the language in force, or of a test's. */
export type SayKey = (key: Key, params: Readonly<Record<string, string | number>>) => string;

/** Ends a sentence, without its full stop. */
export function sayWhy(say: SayKey, id: CauseId, facts: CauseFacts): string {
  return say(`cause.why_${id}`, { ...facts });
}
