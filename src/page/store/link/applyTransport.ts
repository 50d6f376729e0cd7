/**
 * Throttles the playback state updates, which arrive up to 20 times per second, before they reach React.
 * Changes such as play, pause and speed apply immediately. Updates that only advance the clock
 * apply at most ten times per second, and the last one is never dropped.
 */
import type { TransportState } from '../../../model/protocol/messages.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

const CLOCK_PERIOD_MS = 100;

const clockOf = perRun(() => ({
  pending: null as TransportState | null,
  timer: null as ReturnType<typeof setTimeout> | null,
}));

export function applyTransport(session: RunSession, next: TransportState): void {
  const clock = clockOf(session);
  if (session !== session.workspace.session || isStateChange(session.state.transport, next)) {
    clock.pending = null;
    session.setState({ transport: next });
    return;
  }
  clock.pending = next;
  clock.timer ??= setTimeout(() => applyClockStep(session), CLOCK_PERIOD_MS);
}

/** Applies a pending clock update now. */
export function applyClockStep(session: RunSession): void {
  const clock = clockOf(session);
  const { pending: transport, timer } = clock;
  if (timer !== null) clearTimeout(timer);
  [clock.pending, clock.timer] = [null, null];
  if (transport) session.setState({ transport });
}

function isStateChange(a: TransportState, b: TransportState): boolean {
  return (
    a.playing !== b.playing ||
    a.speed !== b.speed ||
    a.behind !== b.behind ||
    a.branch !== b.branch ||
    a.seeking !== b.seeking ||
    b.nowUs < a.nowUs
  );
}
