import { openDialog } from '../../store/layout.ts';
import { saveOpenRun } from './saveOpenRun.ts';

/** Maximum time to wait for unresponsive storage before opening the user's choice. */
const SAVE_TIMEOUT_MS = 1_000;

/** Closes the start dialog, saves the open run, and then calls `open`. */
export async function leaveFor(open: () => Promise<unknown>): Promise<void> {
  openDialog(null);
  // If the button that opened the dialog kept the focus, Space would reopen the dialog.
  document.getElementById('main')?.focus();
  await Promise.race([
    saveOpenRun(),
    new Promise((resolve) => setTimeout(resolve, SAVE_TIMEOUT_MS)),
  ]);
  await open();
}
