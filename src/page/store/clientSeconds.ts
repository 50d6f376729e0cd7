/**
 * The per-second client statistics received from the simulation worker, for use by charts. Stored
 * outside React.
 */
import type { HostEvents } from '../../model/protocol/messages.ts';
import type { RunSession } from './session/session.ts';
import { perRun } from './session/scoped.ts';
import type { ClientSecond } from '../../model/protocol/ClientsSummary.ts';

type Listener = (update: HostEvents['clients.seconds']) => void;

/**
 * Maximum number of per-second samples to keep, which is more than the charts show. Older samples
 * are dropped, as in the simulation worker.
 */
const SECONDS_MAX = 3_600;

const receivedOf = perRun(() => ({
  seconds: [] as readonly ClientSecond[],
  listeners: new Set<Listener>(),
}));

export function applyClientSeconds(
  session: RunSession,
  update: HostEvents['clients.seconds'],
): void {
  const received = receivedOf(session);
  const known = update.reset ? [] : received.seconds;
  received.seconds = [...known, ...update.seconds].slice(-SECONDS_MAX);
  for (const listener of received.listeners) listener(update);
}

/**
 * Subscribes to the per-second client statistics. The listener first receives all samples so far.
 * Returns a function that unsubscribes.
 */
export function onClientSeconds(session: RunSession, listener: Listener): () => void {
  const received = receivedOf(session);
  listener({ seconds: received.seconds, reset: true });
  received.listeners.add(listener);
  return () => void received.listeners.delete(listener);
}

/**
 * Returns all per-second client statistics received for the current branch of the run's history.
 */
export function knownSeconds(session: RunSession): readonly ClientSecond[] {
  return receivedOf(session).seconds;
}

/** Returns the clients' results in the second that starts at this many seconds. */
export function secondAt(session: RunSession, startS: number): ClientSecond | undefined {
  const received = receivedOf(session);
  return received.seconds[startS + 1 - (received.seconds[0]?.second ?? 0)];
}
