/**
 * Converts between text and UTF-8. Like the engine, this module keeps bytes in binary strings, which
 * have one code unit for each byte.
 */

// Browsers and Node both have these classes, but the language's own library does not declare them.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  encoding: 'utf-8',
  options: { readonly fatal?: boolean; readonly ignoreBOM?: boolean },
) => { decode(bytes: Uint8Array, options?: { readonly stream: boolean }): string };

/** Text holds a byte that could not be decoded as a lone surrogate: this offset plus the byte. */
const RAW_BYTE = 0xdc00;
const NOT_ASCII = /[^\0-\x7F]/;
const LONE_SURROGATE = /(\p{Surrogate})/u;
/** A lead byte with the number of continuation bytes that it announces, or else one byte that is not ASCII. */
const SEQUENCE =
  /[\xC2-\xDF][\x80-\xBF]|[\xE0-\xEF][\x80-\xBF]{2}|[\xF0-\xF4][\x80-\xBF]{3}|[\x80-\xFF]/g;
/** An escaped lead byte, followed by escaped continuation bytes. */
const RAW_SEQUENCE = /[\u{DCC2}-\u{DCF4}][\u{DC80}-\u{DCBF}]{1,3}/gu;
const REPLACEMENT_BYTES = '\xEF\xBF\xBD';

/**
 * Encodes text as UTF-8. A lone surrogate from `toText` or `escapeRawBytes` becomes its original byte,
 * and any other becomes U+FFFD.
 */
export function toBytes(text: string): string {
  return encodeUtf8(text, restoreRawByte);
}

/** @param encodeSurrogate returns the bytes for a lone surrogate, which UTF-8 cannot represent */
export function encodeUtf8(text: string, encodeSurrogate: (code: number) => string): string {
  if (!NOT_ASCII.test(text)) return text;
  const encoder = new TextEncoder();
  return text
    .split(LONE_SURROGATE)
    .map((part, at) =>
      at % 2 > 0 ? encodeSurrogate(part.charCodeAt(0)) : toBinaryString(encoder.encode(part)),
    )
    .join('');
}

/** Converts bytes of an unknown encoding to text from which `toBytes` restores them. */
export function escapeRawBytes(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) =>
    String.fromCharCode(byte < 0x80 ? byte : RAW_BYTE + byte),
  ).join('');
}

function restoreRawByte(code: number): string {
  const byte = code - RAW_BYTE;
  return byte >= 0x80 && byte <= 0xff ? String.fromCharCode(byte) : REPLACEMENT_BYTES;
}

/** Decodes UTF-8, and escapes every other byte, so that `toBytes` restores all bytes. */
export function toText(bytes: string): string {
  return decodeSequences(bytes, (invalid) => escapeRawBytes(toByteArray(invalid)));
}

/** Decodes the escaped bytes that have become a valid sequence because two texts were concatenated. */
export function joinRawBytes(text: string): string {
  return text.replaceAll(RAW_SEQUENCE, (raw) => toText(toBytes(raw)));
}

export function hasRawBytes(text: string): boolean {
  return LONE_SURROGATE.test(text);
}

/** Whether the text contains bytes that are not valid UTF-8, or replacement characters. */
export function hasInvalidUtf8(text: string): boolean {
  return /[\uFFFD\uDC80-\uDCFF]/u.test(text);
}

/** Replaces each escaped byte, for example with U+FFFD in text that is displayed. */
export function replaceRawBytes(text: string, replacement: string): string {
  return text.replaceAll(/\p{Surrogate}/gu, replacement);
}

/** Decodes UTF-8 for display. Every other byte becomes its Latin-1 character, which `toBytes` does not restore. */
export function decodeUtf8(bytes: string): string {
  return decodeSequences(bytes, (invalid) => invalid);
}

/** Decodes each valid sequence, including a byte-order mark. */
function decodeSequences(bytes: string, decodeInvalid: (bytes: string) => string): string {
  if (!NOT_ASCII.test(bytes)) return bytes;
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  return bytes.replaceAll(SEQUENCE, (sequence) => {
    const text = sequence.length === 1 ? sequence : decoder.decode(toByteArray(sequence));
    // The decoder replaces each byte of an invalid sequence, such as an overlong one, with U+FFFD.
    return text.length === sequence.length ? decodeInvalid(sequence) : text;
  });
}

/** Returns null if the bytes are not valid UTF-8. A leading byte-order mark is removed. */
export function decodeUtf8Strictly(bytes: string | Uint8Array): string | null {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  try {
    return decoder.decode(typeof bytes === 'string' ? toByteArray(bytes) : bytes);
  } catch {
    return null;
  }
}

/**
 * Decodes UTF-8, and replaces invalid bytes with U+FFFD.
 *
 * @param isTruncated whether to drop an incomplete character at the end
 */
export function decodeUtf8Lossily(bytes: string, isTruncated: boolean): string {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  return decoder.decode(toByteArray(bytes), { stream: isTruncated });
}

export function toByteArray(bytes: string): Uint8Array<ArrayBuffer> {
  const array = new Uint8Array(bytes.length);
  for (let at = 0; at < bytes.length; at++) array[at] = bytes.charCodeAt(at);
  return array;
}

export function toBinaryString(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
}
