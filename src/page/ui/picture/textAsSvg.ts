/**
 * Converts a text node to SVG, with one `text` element per line at the position where the browser
 * laid it out. Lines and characters that are clipped away are omitted.
 */
import type { Clip } from './Clip.ts';
import { bisectFirst, Font } from './Font.ts';
import { isTransparent } from './paint.ts';
import { heightOf, inset, widthOf, type Edges } from './Edges.ts';

/** White space and the marks that isolate a text's direction. */
const BLANK = /[\s\u200B\u2066-\u2069]/;
const ISOLATES = /[\u2066-\u2069]/g;
/** About this share of a line's height is empty above its letters, and as much below them. */
const LEADING = 0.15;

/** Creating ranges is slow, because the document updates each of them until it is collected. */
let range: Range | null = null;

interface Options {
  /** The x at which `text-overflow` cuts a line. */
  readonly ellipsisAt: number | undefined;
  readonly isCapitalized: boolean;
}

export function textAsSvg(
  node: Text,
  style: CSSStyleDeclaration,
  clip: Clip,
  { ellipsisAt = Infinity, isCapitalized }: Options,
): string {
  const [start, end] = trimmed(node, 0, node.length);
  if (start === end || isTransparent(style.color)) return '';
  const lines = linesOf(node, start, end, clip.area).filter(({ box }) => clip.shows(inkOf(box)));
  if (lines.length === 0) return '';
  const font = new Font(style, decorationOf(node, style));
  const data = isCapitalized ? node.data.replace(/\p{L}/u, (one) => one.toUpperCase()) : node.data;
  const written = lines.map(({ box, from, to }) => {
    const isCut = box.right > ellipsisAt + 0.5;
    const { left, right } = clip.area;
    if (!isCut && box.left >= left - 1 && box.right <= right + 1) {
      const text = shownText(data.slice(from, to), style);
      return clip.apply(inkOf(box), font.write(text, box.left, box.top, widthOf(box)));
    }
    const dotsPx = isCut ? font.widthOf('…') : 0;
    const first = bisectFirst(from, to, (at) => boxOf(node, from, at + 1).right > left);
    const last = bisectFirst(first, to, (at) =>
      isCut
        ? boxOf(node, from, at + 1).right > ellipsisAt - dotsPx
        : at > from && boxOf(node, from, at).right >= right,
    );
    if (first === last) return '';
    const rest = boxOf(node, first, last);
    const text = shownText(data.slice(first, last), style) + (isCut ? '…' : '');
    return clip.apply(inkOf(rest), font.write(text, rest.left, rest.top, widthOf(rest) + dotsPx));
  });
  return written.join('');
}

interface Line {
  readonly box: Edges;
  readonly from: number;
  readonly to: number;
}

/** Returns the lines at the height of an area, without their leading and trailing spaces. */
function linesOf(node: Text, start: number, end: number, area: Edges): Line[] {
  const lines: Line[] = [];
  for (let from = start; from < end;) {
    const boxes = select(node, from, end).getClientRects();
    const first = boxes[0];
    if (first === undefined || first.top > area.bottom) break;
    if (boxes.length === 1) return [...lines, { box: first, from, to: end }];
    // All lines above the area are skipped in one step.
    const bottom = Math.max(first.bottom + first.height / 2, area.top);
    const next = bisectFirst(from + 1, end, (at) => boxOf(node, from, at + 1).bottom > bottom);
    const [, to] = trimmed(node, from, next);
    if (first.bottom > area.top) lines.push({ box: boxOf(node, from, to), from, to });
    [from] = trimmed(node, next, end);
  }
  return lines;
}

function trimmed({ data }: Text, start: number, end: number): [start: number, end: number] {
  let from = start;
  let to = end;
  while (from < to && BLANK.test(data.charAt(from))) from++;
  while (from < to && BLANK.test(data.charAt(to - 1))) to--;
  return [from, to];
}

function select(node: Text, from: number, to: number): Range {
  range ??= document.createRange();
  range.setStart(node, from);
  range.setEnd(node, to);
  return range;
}

function boxOf(node: Text, from: number, to: number): Edges {
  return select(node, from, to).getBoundingClientRect();
}

function inkOf(line: Edges): Edges {
  const emptyPx = LEADING * heightOf(line);
  return inset(line, [emptyPx, 0, emptyPx, 0]);
}

function shownText(source: string, style: CSSStyleDeclaration): string {
  let text = source.replaceAll(ISOLATES, '');
  if (/ {2}|[\t\n]/.test(text) && !/^(?:pre|pre-wrap|break-spaces)$/.test(style.whiteSpace))
    text = text.replaceAll(/[ \t\n]+/g, ' ');
  const { textTransform } = style;
  if (textTransform === 'uppercase') return text.toUpperCase();
  return textTransform === 'lowercase' ? text.toLowerCase() : text;
}

function decorationOf(node: Text, style: CSSStyleDeclaration): string | undefined {
  if (node.parentElement?.closest('s, del')) return 'line-through';
  const { textDecorationLine } = style;
  return textDecorationLine === 'none' ? undefined : textDecorationLine;
}
