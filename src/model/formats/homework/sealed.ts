/**
 * Encodes bytes as letters and digits, starting with a checksum. Mail programs and chat apps change
 * punctuation (`_x_` becomes italic, and `--` a dash), so the text contains none.
 */
import { fnv1a } from '../../base/fnv.ts';
import { fromBase64Url, toBase64Url } from '../../base/base64.ts';

/** Each of these characters of base64url is written as `Z` and its index here. */
const ESCAPED = '-_Z';
const CHECKSUM_CHARS = 8;

export function seal(bytes: Uint8Array): string {
  const data = toBase64Url(bytes).replaceAll(/[-_Z]/g, (char) => `Z${ESCAPED.indexOf(char)}`);
  return checksumOf(data) + data;
}

/** @returns null if the checksum does not match */
export function unseal(text: string): Uint8Array | null {
  const data = text.slice(CHECKSUM_CHARS);
  if (!text.startsWith(checksumOf(data))) return null;
  return fromBase64Url(data.replaceAll(/Z([012])/g, (_, at: string) => ESCAPED.charAt(Number(at))));
}

function checksumOf(data: string): string {
  return fnv1a(data).toString(16).padStart(CHECKSUM_CHARS, '0');
}
