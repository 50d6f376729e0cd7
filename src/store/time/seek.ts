/**
 * Seeks to the time cursor. During a drag, only the latest target is sent, and only after the
 * previous seek has completed, so the simulation worker is never flooded with requests.
 */
import { askHost } from '../link/link.ts';
import { cursorStore } from './cursor.ts';
import { runStore } from '../run.ts';

let wantedUs: number | null = null;
let isSeeking = false;

export function seek(atUs: number): void {
  wantedUs = Math.max(0, Math.round(atUs));
  cursorStore.setState({ atUs: wantedUs });
  if (!isSeeking) void run();
}

/** Ends a drag, so that the cursor follows the playback clock again. */
export function endSeek(): void {
  if (!isSeeking) cursorStore.setState({ atUs: null });
}

async function run(): Promise<void> {
  isSeeking = true;
  let last = runStore.getState().transport.nowUs;
  try {
    while (wantedUs !== null) {
      last = wantedUs;
      wantedUs = null;
      await askHost('transport.seek', { atUs: last });
    }
  } finally {
    isSeeking = false;
  }
  if (cursorStore.getState().atUs === last) cursorStore.setState({ atUs: null });
}
