import { requestOrNotify } from '../../../store/actions.ts';
import { endSeek, seek } from '../../../store/time/seek.ts';
import type { RunSession } from '../../../store/session/session.ts';

/** Shows an earlier moment, and stays there. A live simulation cannot be paused. */
export function pauseAt(session: RunSession, atUs: number): void {
  if (!session.state.isLive) void requestOrNotify(session, 'transport.pause', null);
  seek(session, atUs);
  endSeek(session);
}
