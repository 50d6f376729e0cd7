import { notify } from './notices.ts';

/**
 * Copies text to the clipboard and shows a notice of success or failure, because browsers may deny
 * access.
 *
 * @returns whether the text was copied
 */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    notify('copied');
    return true;
  } catch {
    notify('copyFailed', 'bad');
    return false;
  }
}

/** Copies a link to the clipboard, or shows the message `tooLong` if there is no link. */
export async function copyLink(link: string | null, tooLong: string): Promise<void> {
  if (link === null) notify('questionTooLong', 'bad', {}, tooLong);
  else await copyText(link);
}
