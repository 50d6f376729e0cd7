/** The sources of the lag charts: frames, and the lag that the host sampled during a seek. */
import type { WallEvents } from '../protocol/messages.ts';

export { readLagMoment } from '../protocol/LagMoment.ts';

type Listener = (passed: WallEvents['lag.passed']) => void;

const listeners = new Set<Listener>();

export function applyPassedLag(passed: WallEvents['lag.passed']): void {
  for (const listener of listeners) listener(passed);
}

export function onPassedLag(listener: Listener): void {
  listeners.add(listener);
}
