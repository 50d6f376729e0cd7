import { requestOrNotify, watchPlaybackControl } from '../actions.ts';
import { cursorStore } from './cursor.ts';
import type { RunState } from '../run.ts';
import { seek } from './seek.ts';
import type { RunSession } from '../session/session.ts';

/**
 * Tolerance for deciding whether the page is rewound. It must be very small, because stepping back
 * by one message may rewind by only a few microseconds.
 */
const ROUNDING_US = 1;

/** Whether the page is rewound, or is replaying history that has already been simulated. */
export function isPast({ transport }: Pick<RunState, 'transport'>): boolean {
  return transport.headUs - transport.nowUs > ROUNDING_US;
}

/**
 * Jumps to the latest simulated time. A bridge server's simulation keeps advancing while the
 * request is in flight, so in that case the page resumes following it instead of seeking to a fixed
 * time.
 */
export function toNow(session: RunSession): void {
  const { isLive, transport } = session.state;
  if (isLive) void requestOrNotify(session, 'transport.play', null);
  else seek(session, transport.headUs);
}

/** Jumps to the latest time and resumes playback. */
export async function resumeFromNow(session: RunSession): Promise<void> {
  const run = session.state;
  const wasSteered = watchPlaybackControl(session.workspace);
  cursorStore.set(session, { atUs: null });
  if (!run.isLive && isPast(run))
    await requestOrNotify(session, 'transport.seek', { atUs: run.transport.headUs });
  if (!wasSteered()) void requestOrNotify(session, 'transport.play', null);
}
