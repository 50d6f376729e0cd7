/**
 * The per-second client results received from the host, for use by charts. Stored outside React.
 */
import type { ClientSecond, HostEvents } from '../protocol/messages.ts';

type Listener = (update: HostEvents['clients.seconds']) => void;

/**
 * Maximum number of seconds to keep, which is more than the charts show. Older seconds are dropped,
 * as on the host.
 */
const SECONDS_MAX = 3_600;

let seconds: readonly ClientSecond[] = [];
const listeners = new Set<Listener>();

export function applyClientSeconds(update: HostEvents['clients.seconds']): void {
  const known = update.reset ? [] : seconds;
  seconds = [...known, ...update.seconds].slice(-SECONDS_MAX);
  for (const listener of listeners) listener(update);
}

/**
 * Subscribes to client results. The listener first receives all known seconds. Returns a function
 * that unsubscribes.
 */
export function onClientSeconds(listener: Listener): () => void {
  listener({ seconds, reset: true });
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Returns all known seconds of the current branch. */
export function knownSeconds(): readonly ClientSecond[] {
  return seconds;
}
