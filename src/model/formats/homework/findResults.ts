/**
 * Finds students' results in any text, such as an email, a chat log or a spreadsheet. A result
 * consists of letters and digits between two marks, so this module undoes the encodings that add
 * letters or digits, and then ignores every other character.
 */
import { decodeText } from '../decodeText.ts';
import { fromBase64Url } from '../../base/base64.ts';

export const LABEL = 'Slotscope result of';
export const MARK = 'SLOTSCOPE-RESULT';
export const BEGIN = 'BEGIN';
export const END = 'END';

export interface FoundResult {
  /** The readable name in front of the result. It is empty if the text has none. */
  readonly label: string;
  readonly format: number;
  /** The letters and digits between the marks, or null if a mark is missing. */
  readonly data: string | null;
}

/** Matches what a wrapped and quoted line, or a spreadsheet's row, puts between two letters. */
const GAP = '[^A-Za-z0-9]{0,64}';
const loosely = (words: string): string => words.replaceAll(/\W/g, '').split('').join(GAP);
const MARKS = new RegExp(
  `${loosely(MARK)}${GAP}(?:(\\d{1,9})${GAP}${loosely(BEGIN)}|${loosely(END)})`,
  'g',
);
const LABELLED = new RegExp(`^.*${loosely(LABEL)}(.*)`, 's');
/** The label is looked for this far in front of a result. */
const LABEL_CHARS_MAX = 300;

export function findResults(text: string): readonly FoundResult[] {
  const found = resultsIn(unescaped(withDecodedParts(text)));
  if (!/multipart\/alternative/i.test(text)) return found;
  // Such an email repeats its text as HTML, which is not a second submission.
  const seen = new Set<string | null>();
  return found.filter(({ data }) => data === null || (!seen.has(data) && seen.add(data)));
}

function resultsIn(text: string): readonly FoundResult[] {
  const marks = [...text.matchAll(MARKS)];
  const endOf = (mark?: RegExpExecArray): number => (mark ? mark.index + mark[0].length : 0);
  return marks.flatMap((mark, at): FoundResult[] => {
    const previous = marks[at - 1];
    const next = marks[at + 1];
    const format = mark[1];
    if (format === undefined) return previous?.[1] ? [] : [{ label: '', format: 0, data: null }];
    const before = text.slice(Math.max(endOf(previous), mark.index - LABEL_CHARS_MAX), mark.index);
    const label = (LABELLED.exec(before)?.[1] ?? '').replaceAll(/[\s>]+/g, ' ').trim();
    const isEnded = next !== undefined && next[1] === undefined;
    const data = isEnded
      ? text.slice(endOf(mark), next.index).replaceAll(/[^A-Za-z0-9]+/g, '')
      : null;
    return [{ label, format: Number(format), data }];
  });
}

/** Matches the last headers of an email's base64 part, and then its body. */
const BASE64_PART =
  /(Content-Transfer-Encoding:[ \t]*"?base64.{0,80}\r?\n(?:(?!Content-Tr).{1,998}\r?\n){0,200}\r?\n)([A-Za-z0-9+/=\r\n]+)/gi;
/** A forwarded email can be a base64 part that has such parts itself. */
const DEPTH_MAX = 3;

function withDecodedParts(text: string, depth = 0): string {
  if (depth === DEPTH_MAX) return text;
  return text.replaceAll(BASE64_PART, (_, headers: string, rest: string) => {
    // In a mailbox file, the next email follows after an empty line.
    const [body = '', ...after] = rest.split(/\n\r?\n/);
    const data = body.replaceAll(/[\s=]/g, '').replaceAll('+', '-').replaceAll('/', '_');
    const bytes = fromBase64Url(data) ?? fromBase64Url(data.slice(0, -1)) ?? new Uint8Array();
    // Pictures and other attachments are slow to decode, and contain no readable result.
    const part = looksBinary(bytes) ? '' : withDecodedParts(decodeText(bytes), depth + 1);
    return [headers + part, ...after].join('\n\n');
  });
}

/** Compressed data has about 32 of these control bytes in 1,024, and text has few or none. */
function looksBinary(bytes: Uint8Array): boolean {
  const sample = bytes.subarray(0, 1_024);
  return sample.filter((byte) => byte > 0 && byte < 9).length > 20;
}

/** Undoes quoted-printable, the escapes of JSON and Excel, HTML, and full-width characters. */
function unescaped(text: string): string {
  return text
    .replaceAll(/=[ \t]{0,80}\r?\n/g, '')
    .replaceAll(/(?:=[0-9A-F]{2})+/g, (run) =>
      decodeText(Uint8Array.from(run.slice(1).split('='), (hex) => parseInt(hex, 16))),
    )
    .replaceAll(/\\[nrt]|_x00[0-9A-F]{2}_/g, ' ')
    .replaceAll(/\\u([0-9a-f]{4})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)))
    .replaceAll(/<\/?[a-z][\w:-]{0,40}(?:[\s/][^<>]{0,2000})?>/gi, ' ')
    .replaceAll(/&(?:amp;){0,9}(#\d{1,7}|#x[\da-f]{1,6}|[a-z]{2,20});/gi, (_, name: string) =>
      characterOf(name),
    )
    .normalize('NFKC');
}

/** Returns the character of an HTML entity, or `?` for a named letter such as `eacute`. */
function characterOf(entity: string): string {
  if (!entity.startsWith('#')) return /^(?:nbsp|gt|lt|amp|quot)$/.test(entity) ? ' ' : '?';
  return String.fromCodePoint(Math.min(Number(`0${entity.slice(1)}`), 0x10ffff));
}
