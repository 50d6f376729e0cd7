/**
 * The verdict on one phase: do simulated and recorded runs agree?
 *
 * Phases of 200 ms and more: medians differ by at most the larger of 5 % and half the recorded median's
 * 99 % bootstrap interval. Shorter ones: at most 3 ms when read from log stamps, 20 ms when polled. Where
 * a short phase's recorded median is itself less certain than that (a uniform 0-100 ms over 15 runs), a
 * difference within half its interval is called `uncertain`, neither passed nor failed. A median of fewer than 8
 * recorded runs has no such interval, so it can neither agree nor differ. And for each phase one pooled
 * Kolmogorov-Smirnov test over all files on value / timeout, Holm-corrected.
 */
import type { Agreement } from '../../src/protocol/Comparison.ts';
import { deviation, holmRejects, ksTest, mean, median, medianHalfWidth } from './stats.ts';

export type Reading = 'log' | 'poll' | 'client' | 'machine' | 'count';

export interface Verdict {
  readonly phase: string;
  readonly recorded: readonly number[];
  readonly simulated: readonly number[];
  readonly difference: number;
  readonly allowed: number;
  readonly agreement: Agreement;
}

/** Phases from here on are held by a share of their length, shorter ones by milliseconds. */
export const LONG_MS = 200;
const SHARE = 0.05;
const SHORT_LOG_MS = 3;
const SHORT_POLLED_MS = 20;
const CONFIDENCE = 0.99;
/** Fewer runs lie all on one side of the median too often to enclose it with that confidence. */
const ENOUGH_RUNS = 8;
/** Two-sided, of a normal distribution. */
const QUANTILE_99 = 2.576;
const NOT_JUDGED = { difference: 0, allowed: 0, agreement: 'notJudged' } as const;

/** `machine` phases measure the recording machine's throughput and are shown, not judged. */
export function judgePhase(
  phase: string,
  reading: Reading,
  recorded: readonly number[],
  simulated: readonly number[],
): Verdict {
  const samples = { phase, recorded, simulated };
  if (reading === 'machine' || recorded.length === 0 || simulated.length === 0)
    return { ...samples, ...NOT_JUDGED };
  const expected = median(recorded);
  const difference = median(simulated) - expected;
  const isEnough = recorded.length >= ENOUGH_RUNS;
  const doubt = isEnough ? medianHalfWidth(recorded, CONFIDENCE) : 0;
  const isLong = Math.abs(expected) >= LONG_MS;
  const short = reading === 'log' || reading === 'count' ? SHORT_LOG_MS : SHORT_POLLED_MS;
  const allowed = isLong ? Math.max(Math.abs(expected) * SHARE, doubt) : short;
  const agreement = isEnough ? agreementOf(difference, allowed, doubt) : 'tooFewRecordings';
  return { ...samples, difference, allowed, agreement };
}

/** @param samplingError a difference that chance explains at 99 % confidence */
function agreementOf(difference: number, allowed: number, samplingError: number): Agreement {
  if (Math.abs(difference) <= allowed) return 'agrees';
  return Math.abs(difference) <= samplingError ? 'uncertain' : 'differs';
}

/**
 * Rates must agree within a share. One recording is enough to differ: each is a mean over many messages, and the
 * simulated runs give its sampling error.
 */
export function judgeRate(
  phase: string,
  recorded: readonly number[],
  simulated: readonly number[],
  isComparable: boolean,
): Verdict {
  const samples = { phase, recorded, simulated };
  if (recorded.length === 0 || !isComparable) return { ...samples, ...NOT_JUDGED };
  const difference = mean(simulated) - mean(recorded);
  const allowed = mean(recorded) * SHARE;
  // The rate in a window of 30 s depends on where in the second each node's ticks lie.
  const chance = (QUANTILE_99 * deviation(simulated)) / Math.sqrt(recorded.length);
  const agreement = agreementOf(difference, allowed, recorded.length < ENOUGH_RUNS ? chance : 0);
  return { ...samples, difference, allowed, agreement };
}

/** One phase's samples from one file. */
export interface PooledSample {
  readonly phase: string;
  /** cluster-node-timeout, or down-after-milliseconds. */
  readonly timeoutMs: number;
  readonly recorded: readonly number[];
  readonly simulated: readonly number[];
}

export interface PooledVerdict {
  readonly phase: string;
  readonly distance: number;
  readonly p: number;
  readonly passed: boolean;
}

const ALPHA = 0.01;

/**
 * Pools each phase over files. Every file gives simulated runs in proportion to its recorded ones, so that
 * both pools mix the files alike.
 */
export function judgePooled(samples: readonly PooledSample[]): PooledVerdict[] {
  const phases = [...new Set(samples.map((sample) => sample.phase))];
  const tests = phases.map((phase) => {
    const own = samples.filter((sample) => sample.phase === phase && sample.recorded.length > 0);
    const times = Math.max(
      1,
      Math.floor(Math.min(...own.map((s) => s.simulated.length / s.recorded.length))),
    );
    const recorded = own.flatMap((s) => s.recorded.map((value) => value / s.timeoutMs));
    const simulated = own.flatMap((s) =>
      s.simulated.slice(0, s.recorded.length * times).map((value) => value / s.timeoutMs),
    );
    return { phase, ...ksTest(recorded, simulated) };
  });
  const rejected = holmRejects(
    tests.map((test) => test.p),
    ALPHA,
  );
  return tests.map((test, index) => ({ ...test, passed: rejected[index] !== true }));
}
