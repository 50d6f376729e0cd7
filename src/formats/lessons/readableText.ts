/** Shows commands and replies as the learner typed them, without the byte escapes of redis-cli. */
import { quoteArgument } from '../../base/splitWords.ts';

/** @param argv binary strings, with one character for each byte */
export function commandText(argv: readonly string[]): string {
  return argv.map((word) => quoteArgument(fromUtf8(word) ?? word)).join(' ');
}

/** Replaces each run of escapes that encodes characters in UTF-8. An escaped backslash is kept. */
export function replyText(printed: string): string {
  return printed.replaceAll(/\\\\|(?:\\x[89a-f][\da-f])+/g, (escapes) => {
    if (escapes === '\\\\') return escapes;
    const codes = escapes.split('\\x').slice(1);
    return fromUtf8(codes.map((hex) => String.fromCharCode(parseInt(hex, 16))).join('')) ?? escapes;
  });
}

/** Returns null if the bytes are not valid UTF-8. */
function fromUtf8(bytes: string): string | null {
  try {
    const codes = Uint8Array.from(bytes, (byte) => byte.charCodeAt(0));
    return new TextDecoder('utf-8', { fatal: true }).decode(codes);
  } catch {
    return null;
  }
}
