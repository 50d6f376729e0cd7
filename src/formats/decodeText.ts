import { RAW_BYTE } from './toBytes.ts';

/**
 * Text of a file as people's programs write it: UTF-8, or the UTF-16 of Windows PowerShell's `>`.
 *
 * A line in another encoding keeps its bytes, each as half a surrogate pair, which no text has: `toBytes` makes the same
 * bytes of them, as Redis takes them out of its files. Which characters they are, nobody can know.
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  // The decoder takes a byte-order mark for what it is.
  if (encoding !== 'utf-8') return new TextDecoder(encoding).decode(bytes);
  return decodeUtf8(bytes) ?? decodeLines(bytes);
}

/** Whether some of it is no text in UTF-8, or was lost. */
export function hasNoText(text: string): boolean {
  return NOT_TEXT.test(text);
}

const NOT_TEXT = /[\uFFFD\uDC80-\uDCFF]/u;

/** Read for a guess where a mark is missing: every second byte of plain text in UTF-16 is zero. */
const SAMPLE_BYTES = 64;
const LINE_END = 0x0a;

function encodingOf(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  const isZeroAt = (odd: number) =>
    sample.length > 3 && sample.every((byte, at) => at % 2 !== odd || byte === 0);
  if (isZeroAt(1)) return 'utf-16le';
  return isZeroAt(0) ? 'utf-16be' : 'utf-8';
}

/** Null: some of it is not UTF-8. */
function decodeUtf8(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

function decodeLines(bytes: Uint8Array): string {
  const lines: string[] = [];
  for (let from = 0; from < bytes.length;) {
    const end = bytes.indexOf(LINE_END, from);
    const next = end < 0 ? bytes.length : end + 1;
    const line = bytes.subarray(from, next);
    lines.push(decodeUtf8(line) ?? keepBytes(line));
    from = next;
  }
  return lines.join('');
}

function keepBytes(line: Uint8Array): string {
  return Array.from(line, (byte) => String.fromCharCode(byte < 0x80 ? byte : RAW_BYTE + byte)).join(
    '',
  );
}
