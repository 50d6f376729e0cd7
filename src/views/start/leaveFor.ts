import { openDialog } from '../../store/layout.ts';
import { keepOpenRun } from './keepOpenRun.ts';

/** So long a storage that does not answer may keep somebody from what they chose. */
const KEEPING_MS_MAX = 1_000;

/** Closes the sheet, keeps the open run as it is now, and opens another thing. */
export async function leaveFor(open: () => Promise<unknown>): Promise<void> {
  openDialog(null);
  // On the button that opened the sheet, Space would open it again.
  document.getElementById('main')?.focus();
  await Promise.race([
    keepOpenRun(),
    new Promise((resolve) => setTimeout(resolve, KEEPING_MS_MAX)),
  ]);
  await open();
}
