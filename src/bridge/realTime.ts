/**
 * Clocks and timers that go on when a test has put fake ones in place of the global ones: a world that runs in the
 * test's own process must not stand still then.
 */
import { performance } from 'node:perf_hooks';
import * as timers from 'node:timers';
import { runInNewContext } from 'node:vm';

export const { setTimeout, clearTimeout, setInterval, setImmediate } = timers;

/** Monotonic ms. */
export const monotonicMs: () => number = performance.now.bind(performance);

/** `Date.now` of a context that nobody else has. */
export const wallMs = runInNewContext('Date.now') as () => number;

/** Resolves when the sockets have had one round of the event loop. */
export function nextRound(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
