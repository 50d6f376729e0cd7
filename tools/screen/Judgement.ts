/** The result of comparing one claim of the page with the evidence, and the shared comparisons. */
import type { Bounds } from './evidence/StoredWrites.ts';

/** Why a claim is false, or null if it is true. */
export type Verdict = string | null;

export interface Judgement {
  /** The kind of claim, such as `cards.role_master`. */
  readonly kind: string;
  /** The claim's text or data, for the report. */
  readonly claim: string;
  readonly why: Verdict;
}

export type Checks<Context> = Readonly<Record<string, ((context: Context) => Verdict) | undefined>>;

export const NO_CHECK = 'this kind of claim has no check';

/** Runs the check for a kind of claim. A kind that has no check fails. */
export function verdictOf<Context>(
  checks: Checks<Context>,
  kind: string,
  context: Context,
): Verdict {
  const check = checks[kind];
  return check === undefined ? NO_CHECK : check(context);
}

/** The check of a label that names a thing and says nothing about the run. */
export const isLabel = (): Verdict => null;

export function unless(isTrue: boolean, why: string): Verdict {
  return isTrue ? null : why;
}

export function firstOf(verdicts: readonly Verdict[]): Verdict {
  return verdicts.find((why) => why !== null) ?? null;
}

export function differs(shown: unknown, actual: unknown, what: string): Verdict {
  return unless(String(shown) === String(actual), `${what} is ${String(actual)}`);
}

export function outside(shown: unknown, { least, most }: Bounds, what: string): Verdict {
  const count = Number(String(shown).replaceAll(/[,\s]/g, ''));
  const range = least === most ? least : `${least} to ${most}`;
  return unless(count >= least && count <= most, `${what} is ${range}`);
}

const UNITS_US: Readonly<Record<string, number>> = { µs: 1, ms: 1e3, s: 1e6, min: 6e7 };

/** Returns the durations in µs that round to a text such as `1.24 s` or `< 1 ms`. */
export function parseDuration(text: unknown): Bounds {
  const parts = [...String(text).matchAll(/([\d\u202f]+)(?:\.(\d+))? (µs|ms|s|min)/g)].map(
    ([, whole = '', decimals = '', unit = '']) => ({
      us: Number(`${whole.replaceAll('\u202f', '')}.${decimals}0`) * (UNITS_US[unit] ?? NaN),
      stepUs: (UNITS_US[unit] ?? NaN) / 10 ** decimals.length,
    }),
  );
  const us = parts.reduce((sum, part) => sum + part.us, 0);
  const halfUs = (parts.at(-1)?.stepUs ?? NaN) / 2 + 1e-6;
  return String(text).startsWith('<')
    ? { least: 0, most: us }
    : { least: us - halfUs, most: us + halfUs };
}

export function wrongDuration(
  shown: unknown,
  actualUs: number,
  what: string,
  slackUs = 0,
): Verdict {
  const { least, most } = parseDuration(shown);
  const isRight = actualUs >= least - slackUs && actualUs <= most + slackUs;
  return unless(isRight, `${what} is ${seconds(actualUs)}`);
}

export function seconds(us: number): string {
  return `${(us / 1e6).toFixed(6)} s`;
}
