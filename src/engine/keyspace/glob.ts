/**
 * Redis's glob patterns: `*`, `?`, `[a-z]`, `[^…]`, `\` quotes. Both texts are bytes.
 *
 * After a mismatch only the last star can help by taking more: what an earlier one would take more, that one
 * can take as well. So there is one place to go back to, and no recursion, however many stars there are.
 * Source: redis 7.0.15, util.c, stringmatchlen; its odd cases (no star matches an empty text, an unclosed
 * class, a trailing backslash, quotes in a class that heed case, ranges of signed bytes) are kept, and so is
 * the nesting limit that Debian's build has (CVE-2024-31228).
 */

const STAR = 42;
const MINUS = 45;
const QUESTION = 63;
const OPEN = 91;
const QUOTE = 92;
const CLOSE = 93;
const CARET = 94;

/** Redis recurses at each run of stars that does not end the pattern, and reports no match beyond this depth. */
const NESTING_MAX = 1000;

/** Whether a pattern of KEYS or SCAN lets a name pass: `*` alone asks nobody. */
export function passesPattern(pattern: string, name: string): boolean {
  return pattern === '*' || matchGlob(pattern, name);
}

/** Whether the whole `text` matches; `ignoreCase` folds ASCII letters. */
export function matchGlob(pattern: string, text: string, ignoreCase = false): boolean {
  let at = 0;
  let read = 0;
  /** Behind the last star, and where in the text what follows it was tried last. */
  let retryAt = -1;
  let retryRead = 0;
  let nesting = 0;
  while (read < text.length) {
    if (pattern.charCodeAt(at) === STAR) {
      at = skipStars(pattern, at);
      if (at === pattern.length) return true;
      if (++nesting > NESTING_MAX) return false;
      retryAt = at;
      retryRead = read;
      continue;
    }
    const next =
      at < pattern.length ? matchByte(pattern, at, text.charCodeAt(read), ignoreCase) : -1;
    if (next >= 0) {
      at = next;
      read++;
    } else if (retryAt >= 0) {
      at = retryAt;
      read = ++retryRead;
    } else return false;
  }
  // If the text ended too early here, it does so from every later place, too.
  return (text.length === 0 ? at : skipStars(pattern, at)) === pattern.length;
}

function skipStars(pattern: string, from: number): number {
  let at = from;
  while (pattern.charCodeAt(at) === STAR) at++;
  return at;
}

/** Position behind what stands for one byte at `at`, or -1 when it does not stand for this one. */
function matchByte(pattern: string, at: number, code: number, ignoreCase: boolean): number {
  const wanted = pattern.charCodeAt(at);
  if (wanted === QUESTION) return at + 1;
  if (wanted === OPEN) return matchClass(pattern, at + 1, code, ignoreCase);
  const shown = wanted === QUOTE && at + 1 < pattern.length ? at + 1 : at;
  return isSame(pattern.charCodeAt(shown), code, ignoreCase) ? shown + 1 : -1;
}

/** The same for the class that is opened before `from`. */
function matchClass(pattern: string, from: number, code: number, ignoreCase: boolean): number {
  const isNegated = pattern.charCodeAt(from) === CARET;
  let at = isNegated ? from + 1 : from;
  let isIn = false;
  for (; at < pattern.length && pattern.charCodeAt(at) !== CLOSE; at++) {
    const first = pattern.charCodeAt(at);
    if (first === QUOTE && at + 1 < pattern.length) {
      at++;
      if (pattern.charCodeAt(at) === code) isIn = true;
    } else if (pattern.charCodeAt(at + 1) === MINUS && at + 2 < pattern.length) {
      at += 2;
      if (isInRange(first, pattern.charCodeAt(at), code, ignoreCase)) isIn = true;
    } else if (isSame(first, code, ignoreCase)) isIn = true;
  }
  return isIn === isNegated ? -1 : Math.min(at + 1, pattern.length);
}

/** The ends are put in order as signed bytes, before their case is folded. */
function isInRange(a: number, b: number, code: number, ignoreCase: boolean): boolean {
  const first = signed(a) <= signed(b) ? a : b;
  const last = first === a ? b : a;
  const valueOf = ignoreCase ? folded : signed;
  return valueOf(code) >= valueOf(first) && valueOf(code) <= valueOf(last);
}

function isSame(a: number, b: number, ignoreCase: boolean): boolean {
  return a === b || (ignoreCase && lower(a) === lower(b));
}

/** Lower-cases A-Z only. */
function lower(code: number): number {
  return code >= 65 && code <= 90 ? code + 32 : code;
}

/** A byte as C's `char` holds it. */
function signed(byte: number): number {
  return byte < 128 ? byte : byte - 256;
}

/** The result of glibc's `tolower` for such a `char`: an unsigned byte again, but for its end of file. */
function folded(byte: number): number {
  return byte === 255 ? -1 : lower(byte);
}
