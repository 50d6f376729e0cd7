import { notify } from './notices.ts';

/** Copies a link to the clipboard, or shows the message `tooLong` if there is no link. */
export async function copyLink(link: string | null, tooLong: string): Promise<void> {
  if (link === null) return notify('questionTooLong', 'bad', {}, tooLong);
  const isCopied = await navigator.clipboard?.writeText(link).then(
    () => true,
    () => false,
  );
  notify(isCopied ? 'copied' : 'copyFailed', isCopied ? 'info' : 'bad');
}
