/**
 * Lets simulated time pass until the caller's condition holds. The bridge decides whether it is skipped.
 *
 * An async condition may depend on simulated time (a blocked command) or on real time (a client's
 * reconnect timer). Simulated time therefore keeps advancing, slowly, while the condition's promise
 * is pending. When the limit on simulated time is reached, the function keeps polling for a grace
 * period of real time.
 */
import { describeWaitingClients } from '../explain/waitingClients.ts';
import { monotonicMs, sleep, withinRealTime } from '../realTime.ts';
import { checkOptions } from './checkOptions.ts';
import type { UntilOptions, World } from './slotscope.d.ts';
import { hideInThrown } from './testPasswords.ts';

const STEP_MS_MIN = 100;
/** Each fast-forward step is 1/20 of the time skipped so far. */
const STEP_SHARE = 20;
/**
 * Real time to wait for the caller's async condition to resolve before fast-forwarding again. It is
 * also the polling interval during the final real-time grace period.
 */
const POLL_TIMEOUT_MS = 10;

/** The default limit in a world that waits in real time, where a failing test must not take a minute. */
const REAL_WITHIN_MS = 5_000;
const REAL_STEP_MS = 20;

/** Which clocks move only when the test fast-forwards. */
export interface Clocks {
  readonly isWorldManual: boolean;
  readonly hasFakeTimers: boolean;
}

interface Limit {
  readonly withinMs: number;
  readonly graceMs: number;
  readonly isRealTime: boolean;
}

type Answer = { readonly value: unknown } | { readonly thrown: unknown };

export async function until(
  wanted: (() => unknown) | PromiseLike<unknown>,
  world: World,
  options: UntilOptions,
  { isWorldManual, hasFakeTimers, maySkip }: Clocks & { readonly maySkip: boolean },
): Promise<unknown> {
  const limit = readLimit(options, hasFakeTimers, maySkip);
  const { withinMs, graceMs, isRealTime } = limit;
  const isCondition = typeof wanted === 'function';
  if (!isCondition && typeof wanted?.then !== 'function')
    throw new TypeError('slotscope: until takes a function or a promise');
  const ask = (): Promise<Answer> => answerOf(isCondition ? wanted : () => wanted);
  const idle = async (ms: number): Promise<boolean> => (await world.control('IDLE', ms)) === 1;
  // The question comes first, so that a promise that rejects early has a handler.
  let question: Promise<Answer> | null = ask();
  let waitsForClients = await idle(0);
  let skippedMs = 0;
  let endMs = Infinity;
  let last: Answer | null = null;
  for (;;) {
    const startMs = monotonicMs();
    const followsRealTime = waitsForClients && !isWorldManual;
    question ??= ask();
    // With a manual clock the condition first gets all the round trips that it needs, so that the
    // number of steps does not depend on the speed of the machine.
    if (isWorldManual) await world.advance(0);
    const isPatient = !(hasFakeTimers || isRealTime || followsRealTime) || endMs < Infinity;
    const answer: Answer | null = await (isPatient
      ? withinRealTime(POLL_TIMEOUT_MS, question)
      : Promise.race([question, Promise.resolve(null)]));
    if (answer !== null) {
      if ('value' in answer && (!isCondition || Boolean(answer.value))) return answer.value;
      if ('thrown' in answer && !isCondition) throw answer.thrown;
      [last, question] = [answer, null];
    }
    const fullStepMs =
      isRealTime || waitsForClients ? REAL_STEP_MS : Math.max(STEP_MS_MIN, skippedMs / STEP_SHARE);
    const stepMs = Math.min(fullStepMs, withinMs - skippedMs);
    if (stepMs < 1) {
      if (monotonicMs() >= endMs) throw hideInThrown(await notMet(world, limit, last));
      endMs = Math.min(endMs, monotonicMs() + graceMs);
      if (answer !== null) await sleep(POLL_TIMEOUT_MS);
    }
    // Send the command even for 0 ms, because it fails if the simulation has been closed.
    waitsForClients = await idle(Math.max(0, Math.floor(stepMs)));
    const passedMs = followsRealTime ? monotonicMs() - startMs : Math.floor(stepMs);
    // The limit is for the test, so the time for which a standard fault lasts does not count.
    if (maySkip || (await world.control('FAULT-ACTIVE')) === 0) skippedMs += passedMs;
  }
}

function readLimit(options: UntilOptions, hasFakeTimers: boolean, maySkip: boolean): Limit {
  checkOptions(options, ['withinMs', 'graceMs']);
  const isRealTime = !maySkip && !hasFakeTimers;
  const { withinMs = isRealTime ? REAL_WITHIN_MS : 60_000 } = options;
  const { graceMs = hasFakeTimers || isRealTime ? 0 : 3_000 } = options;
  if (!(withinMs >= 0 && graceMs >= 0))
    throw new TypeError('slotscope: withinMs and graceMs must be non-negative numbers');
  return { withinMs, graceMs, isRealTime };
}

async function answerOf(condition: () => unknown): Promise<Answer> {
  try {
    return { value: await condition() };
  } catch (thrown) {
    return { thrown };
  }
}

async function notMet(world: World, limit: Limit, last: Answer | null): Promise<Error> {
  const real = limit.graceMs > 0 ? `${limit.graceMs} ms of real time and ` : '';
  const kind = limit.isRealTime ? '(withinMs)' : 'of simulated time';
  const start = `slotscope: still waiting after ${real}${limit.withinMs} ms ${kind}`;
  const waits = describeWaitingClients(await world.waiting());
  const textFor = (state: string): string => [`${start}; ${state}`, ...waits].join('\n');
  if (last === null) return new Error(textFor('the promise is still pending'));
  if ('value' in last) return new Error(textFor(`the condition returned ${String(last.value)}`));
  return new Error(textFor(`the condition threw ${String(last.thrown)}`), { cause: last.thrown });
}
