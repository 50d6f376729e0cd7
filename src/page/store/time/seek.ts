/**
 * Seeks to the time cursor. During a drag, only the latest target is sent, and only after the
 * previous seek has completed, so the simulation worker is never flooded with requests.
 */
import { requestOrNotify } from '../actions.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { cursorStore } from './cursor.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

const seekingOf = perRun(() => ({ wantedUs: null as number | null, isSeeking: false }));

export function seek(session: RunSession, atUs: number): void {
  const seeking = seekingOf(session);
  seeking.wantedUs = Math.max(0, Math.round(atUs));
  cursorStore.set(session, { atUs: seeking.wantedUs });
  if (!seeking.isSeeking) void run(session);
}

/** Ends a drag, so that the cursor follows the playback clock again. */
export function endSeek(session: RunSession): void {
  if (!seekingOf(session).isSeeking) cursorStore.set(session, { atUs: null });
}

/** Whether a seek is in progress that the user may cancel. A lesson depends on its seeks. */
export function canCancelSeek(session: RunSession): boolean {
  const { transport } = session.state;
  return transport.seek?.canCancel === true && !isLessonOpen(lessonStore.get(session.workspace));
}

/** Stops the seek in progress, and pauses at the time that it has reached. */
export function cancelSeek(session: RunSession): void {
  seekingOf(session).wantedUs = null;
  cursorStore.set(session, { atUs: null });
  void requestOrNotify(session, 'transport.pause', null);
}

async function run(session: RunSession): Promise<void> {
  const seeking = seekingOf(session);
  seeking.isSeeking = true;
  let last = session.state.transport.nowUs;
  try {
    while (seeking.wantedUs !== null) {
      last = seeking.wantedUs;
      seeking.wantedUs = null;
      await session.ask('transport.seek', { atUs: last });
    }
  } finally {
    seeking.isSeeking = false;
  }
  if (cursorStore.get(session).atUs === last) cursorStore.set(session, { atUs: null });
}
