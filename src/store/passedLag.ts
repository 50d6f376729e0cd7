/** Hands the lag that the host sampled during a seek to the lag charts. */
import type { WallEvents } from '../protocol/messages.ts';

type Listener = (passed: WallEvents['lag.passed']) => void;

const listeners = new Set<Listener>();

export function applyPassedLag(passed: WallEvents['lag.passed']): void {
  for (const listener of listeners) listener(passed);
}

export function onPassedLag(listener: Listener): void {
  listeners.add(listener);
}
