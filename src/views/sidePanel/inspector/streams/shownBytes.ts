import { bidiIsolate } from '../../../../base/bidiIsolate.ts';

/** The ellipsis that `shorten` appends to truncated bytes. */
const GOES_ON = '…';

/**
 * Decodes a binary string as UTF-8 for display, escaping invisible characters and isolating its
 * text direction.
 */
export function shownBytes(bytes: string): string {
  if (bytes === '') return '""';
  const isCut = bytes.endsWith(GOES_ON);
  const codes = Uint8Array.from(isCut ? bytes.slice(0, -1) : bytes, (byte) => byte.charCodeAt(0));
  // Decode truncated bytes in streaming mode, so that a character split by the truncation is
  // dropped.
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(codes, { stream: isCut });
  return bidiIsolate(text) + (isCut ? GOES_ON : '');
}
