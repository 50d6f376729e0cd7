import { notify } from '../store/notices.ts';

/**
 * Copies text to the clipboard and shows a notice of success or failure, because browsers may deny
 * access.
 */
export async function copyText(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    notify('copied');
  } catch {
    notify('copyFailed', 'bad');
  }
}
