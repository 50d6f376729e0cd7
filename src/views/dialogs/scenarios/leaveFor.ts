import { openDialog } from '../../../store/layout.ts';
import { saveOpenRun } from './saveOpenRun.ts';

/**
 * Maximum time to wait for the open run to be saved before opening another run, in case the
 * browser's storage does not respond.
 */
const SAVE_TIMEOUT_MS = 1_000;

/** Closes the start dialog, saves the open run, and then calls `open`. */
export async function leaveFor(open: () => Promise<unknown>): Promise<void> {
  openDialog(null);
  // Move the focus to the main area. If the button that opened the dialog kept the focus, Space
  // would reopen the dialog.
  document.getElementById('main')?.focus();
  await Promise.race([
    saveOpenRun(),
    new Promise((resolve) => setTimeout(resolve, SAVE_TIMEOUT_MS)),
  ]);
  await open();
}
