/**
 * Fast-forwards until the caller's condition holds.
 *
 * An async condition may depend on simulated time (a blocked command) or on real time (a client's
 * reconnect timer). Simulated time therefore keeps advancing, slowly, while the condition's promise
 * is pending. When the limit on simulated time is reached, the function keeps polling for a grace
 * period of real time.
 */
import { clearTimeout, monotonicMs, setTimeout } from '../realTime.ts';
import { checkOptions } from './checkOptions.ts';
import type { UntilOptions } from './slotscope.d.ts';

const STEP_MS_MIN = 100;
/** Each fast-forward step is 1/20 of the time skipped so far. */
const STEP_SHARE = 20;
/**
 * Real time to wait for the caller's async condition to resolve before fast-forwarding again. It is
 * also the polling interval during the final real-time grace period.
 */
const POLL_TIMEOUT_MS = 10;

/** Which clocks move only when the test fast-forwards. */
export interface Clocks {
  readonly isWorldManual: boolean;
  readonly hasFakeTimers: boolean;
}

type Answer = { readonly value: unknown } | { readonly thrown: unknown };

export async function until(
  wanted: (() => unknown) | PromiseLike<unknown>,
  advance: (ms: number) => Promise<unknown>,
  options: UntilOptions,
  { isWorldManual, hasFakeTimers }: Clocks,
): Promise<unknown> {
  checkOptions(options, ['withinMs', 'graceMs']);
  const { withinMs = 60_000, graceMs = hasFakeTimers ? 0 : 3_000 } = options;
  const isCondition = typeof wanted === 'function';
  if (!isCondition && typeof wanted?.then !== 'function')
    throw new TypeError('slotscope: until takes a function or a promise');
  if (!(withinMs >= 0 && graceMs >= 0))
    throw new TypeError('slotscope: withinMs and graceMs must be non-negative numbers');
  const ask = (): Promise<Answer> => answerOf(isCondition ? wanted : () => wanted);
  let skippedMs = 0;
  let endMs = Infinity;
  let last: Answer | null = null;
  for (let question: Promise<Answer> | null = null; ;) {
    question ??= ask();
    // With a manual clock the condition first gets all the round trips that it needs, so that the
    // number of steps does not depend on the speed of the machine.
    if (isWorldManual) await advance(0);
    const isPatient = !hasFakeTimers || endMs < Infinity;
    const answer: Answer | null = await (isPatient
      ? withPollTimeout(question)
      : Promise.race([question, Promise.resolve(null)]));
    if (answer !== null) {
      if ('value' in answer && (!isCondition || Boolean(answer.value))) return answer.value;
      if ('thrown' in answer && !isCondition) throw answer.thrown;
      [last, question] = [answer, null];
    }
    const stepMs = Math.min(Math.max(STEP_MS_MIN, skippedMs / STEP_SHARE), withinMs - skippedMs);
    if (stepMs < 1) {
      if (monotonicMs() >= endMs) throw notMet(withinMs, graceMs, last);
      endMs = Math.min(endMs, monotonicMs() + graceMs);
      if (answer !== null) await withPollTimeout(new Promise(() => {}));
    }
    // Call `advance` even for 0 ms, because it fails if the simulation has been closed.
    await advance(Math.floor(stepMs));
    skippedMs += Math.floor(stepMs);
  }
}

async function answerOf(condition: () => unknown): Promise<Answer> {
  try {
    return { value: await condition() };
  } catch (thrown) {
    return { thrown };
  }
}

/** Resolves with the result, or with null if it is still pending after `POLL_TIMEOUT_MS`. */
function withPollTimeout(question: Promise<Answer>): Promise<Answer | null> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(null), POLL_TIMEOUT_MS);
    void question.then(resolve).then(() => clearTimeout(timer));
  });
}

function notMet(withinMs: number, graceMs: number, last: Answer | null): Error {
  const real = graceMs > 0 ? `${graceMs} ms of real time and ` : '';
  const text = `slotscope: still waiting after ${real}${withinMs} ms of simulated time`;
  if (last === null) return new Error(`${text}; the promise is still pending`);
  if ('value' in last) return new Error(`${text}; the condition returned ${String(last.value)}`);
  return new Error(`${text}; the condition threw ${String(last.thrown)}`, { cause: last.thrown });
}
