/**
 * Lets time leap until something holds that only the caller can judge.
 *
 * A condition may wait for the world (a blocked command) or for its client's own timers (a reconnect). So time leaps on
 * while an answer is outstanding, if slowly; and when the simulated time is used up, some real time is waited, too.
 */
import { clearTimeout, monotonicMs, setTimeout } from '../realTime.ts';
import { checkOptions } from './checkOptions.ts';
import type { UntilOptions } from './slotscope.d.ts';

const STEP_MS_MIN = 100;
/** A step is this part of the way so far. */
const STEP_SHARE = 20;
/** Real ms that an answer is waited for before time leaps again, and between two questions once it may not. */
const PATIENCE_MS = 10;

type Answer = { readonly value: unknown } | { readonly thrown: unknown };

export async function until(
  wanted: (() => unknown) | PromiseLike<unknown>,
  advance: (ms: number) => Promise<unknown>,
  options: UntilOptions,
): Promise<unknown> {
  checkOptions(options, ['withinMs', 'graceMs']);
  const { withinMs = 60_000, graceMs = 3_000 } = options;
  const isCondition = typeof wanted === 'function';
  if (!isCondition && typeof wanted?.then !== 'function')
    throw new TypeError('slotscope: until takes a function or a promise');
  if (!(withinMs >= 0 && graceMs >= 0))
    throw new TypeError('slotscope: withinMs and graceMs are numbers of ms, from 0 on');
  const ask = (): Promise<Answer> => answerOf(isCondition ? wanted : () => wanted);
  let [leaptMs, endMs] = [0, Infinity];
  let last: Answer | null = null;
  for (let question: Promise<Answer> | null = null; ;) {
    const answer: Answer | null = await withinPatience((question ??= ask()));
    if (answer !== null) {
      if ('value' in answer && (!isCondition || Boolean(answer.value))) return answer.value;
      if ('thrown' in answer && !isCondition) throw answer.thrown;
      [last, question] = [answer, null];
    }
    const stepMs = Math.min(Math.max(STEP_MS_MIN, leaptMs / STEP_SHARE), withinMs - leaptMs);
    if (stepMs < 1) {
      if (monotonicMs() >= endMs) throw notMet(withinMs, last);
      endMs = Math.min(endMs, monotonicMs() + graceMs);
      if (answer !== null) await withinPatience(new Promise(() => {}));
    }
    // Also a leap by nothing finds out that the world was closed.
    await advance(Math.floor(stepMs));
    leaptMs += Math.floor(stepMs);
  }
}

async function answerOf(condition: () => unknown): Promise<Answer> {
  try {
    return { value: await condition() };
  } catch (thrown) {
    return { thrown };
  }
}

/** Null: it is still outstanding. */
function withinPatience(question: Promise<Answer>): Promise<Answer | null> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(null), PATIENCE_MS);
    void question.then(resolve).then(() => clearTimeout(timer));
  });
}

function notMet(withinMs: number, last: Answer | null): Error {
  const text = `slotscope: still waiting after ${withinMs} ms of simulated time`;
  if (last === null) return new Error(`${text}; no answer came`);
  if ('value' in last) return new Error(`${text}; the condition gave ${String(last.value)}`);
  return new Error(`${text}; the condition threw ${String(last.thrown)}`, { cause: last.thrown });
}
