/**
 * The data sources of the replication lag charts: the state snapshots (frames) sent during
 * playback, and the samples that the simulation worker took during a seek.
 */
import type { HostEvents } from '../../model/protocol/messages.ts';
import type { RunSession } from './session/session.ts';
import { perRun } from './session/scoped.ts';

export { readLagSnapshot } from '../../model/protocol/LagSnapshot.ts';

type Listener = (passed: HostEvents['lag.passed']) => void;

const listenersOf = perRun(() => new Set<Listener>());

export function applyPassedLag(session: RunSession, passed: HostEvents['lag.passed']): void {
  for (const listener of listenersOf(session)) listener(passed);
}

export function onPassedLag(session: RunSession, listener: Listener): void {
  listenersOf(session).add(listener);
}
