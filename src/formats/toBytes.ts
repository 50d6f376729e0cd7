/**
 * A byte (0x80 or above) that is not valid UTF-8 is stored in decoded text as a lone low surrogate,
 * whose code is this offset plus the byte.
 */
export const RAW_BYTE = 0xdc00;

/**
 * Encodes text as UTF-8, one code unit per byte. Undecodable input gets its original bytes back
 * (see `decodeText`).
 */
export function toBytes(text: string): string {
  if (!NOT_ASCII.test(text)) return text;
  return text
    .split(RAW_BYTES)
    .map((part, at) => (at % 2 > 0 ? rawBytes(part) : encode(part)))
    .join('');
}

const NOT_ASCII = /[^\0-\x7F]/;
const RAW_BYTES = /([\uDC80-\uDCFF]+)/u;

function rawBytes(part: string): string {
  return Array.from(part, (char) => String.fromCharCode(char.charCodeAt(0) - RAW_BYTE)).join('');
}

/**
 * Encodes a string as UTF-8 without TextEncoder, which is unavailable because this code is compiled
 * without browser or Node globals.
 */
function encode(part: string): string {
  const escaped = encodeURIComponent(part.replaceAll(/\p{Surrogate}/gu, '\ufffd'));
  return escaped.replaceAll(/%(..)/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
}
