import { isolate } from '../../../base/isolate.ts';

/** `shorten` has put it behind the bytes. */
const GOES_ON = '…';

/** A binary string as text: read as UTF-8, with nothing in it that is hidden or turns the page's words round. */
export function shownBytes(bytes: string): string {
  if (bytes === '') return '""';
  const isCut = bytes.endsWith(GOES_ON);
  const codes = Uint8Array.from(isCut ? bytes.slice(0, -1) : bytes, (byte) => byte.charCodeAt(0));
  // As a stream, so that a character which the cut has torn is left out.
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(codes, { stream: isCut });
  return isolate(text) + (isCut ? GOES_ON : '');
}
