/**
 * Real clocks and timers that keep working when a test installs fake timers. A simulation that runs
 * in the test's process must keep running in that case.
 */
import { performance } from 'node:perf_hooks';
import * as timers from 'node:timers';
import { runInNewContext } from 'node:vm';

export const { setTimeout, clearTimeout, setInterval, setImmediate } = timers;
export const sleep: (ms: number) => Promise<void> = timers.promises.setTimeout;

/** Monotonic time in ms. */
export const monotonicMs: () => number = performance.now.bind(performance);

/** `Date.now` from a private VM context, which fake timers cannot replace. */
export const wallMs = runInNewContext('Date.now') as () => number;

/** Resolves after one round of the event loop, in which sockets are polled. */
export function nextRound(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Resolves with the promise's value, or with null if it is still pending after `ms`. */
export function withinRealTime<T>(ms: number, promise: Promise<T>): Promise<T | null> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(null), ms);
    void promise.then(resolve).then(() => clearTimeout(timer));
  });
}
