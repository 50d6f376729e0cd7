import { openDialog } from '../../store/layout.ts';
import { keepOpenRun } from './keepOpenRun.ts';

/** Maximum time to wait for unresponsive storage before opening the user's choice. */
const KEEPING_MS_MAX = 1_000;

/** Closes the sheet, saves the open run, and opens something else. */
export async function leaveFor(open: () => Promise<unknown>): Promise<void> {
  openDialog(null);
  // If the button that opened the sheet kept the focus, Space would reopen it.
  document.getElementById('main')?.focus();
  await Promise.race([
    keepOpenRun(),
    new Promise((resolve) => setTimeout(resolve, KEEPING_MS_MAX)),
  ]);
  await open();
}
