/** A text of the page as SVG: a `text` for each of its lines, where the browser has laid it. */
import { escaped, tag } from './markup.ts';
import { fontOf, paint, scratchContext } from './paint.ts';

interface Line {
  text: string;
  readonly left: number;
  readonly top: number;
  right: number;
}

export function textAsSvg(node: Text, style: CSSStyleDeclaration): string {
  if (node.data.trim() === '') return '';
  const look = { ...fontOf(style), ...paint('fill', style.color) };
  const ascent = ascentOf(style);
  const lines = linesOf(node).map(({ text, left, top, right }) => {
    const shown = style.textTransform === 'uppercase' ? text.toUpperCase() : text;
    // Its length is told, so that it keeps its place where the reader has other fonts.
    const place = { x: left, y: top + ascent, textLength: right - left };
    return tag('text', { ...place, ...look }, escaped(shown));
  });
  return lines.join('');
}

/** Without the spaces at their ends. */
function linesOf(node: Text): Line[] {
  const lines: Line[] = [];
  const range = document.createRange();
  let at = 0;
  let gap = '';
  for (const character of node.data) {
    range.setStart(node, at);
    range.setEnd(node, (at += character.length));
    const { left, top, right, width, height } = range.getBoundingClientRect();
    if (width === 0) continue;
    if (/\s/.test(character)) {
      gap += character === '\n' ? ' ' : character;
      continue;
    }
    const line = lines.at(-1);
    if (line === undefined || top > line.top + height / 2)
      lines.push({ text: character, left, top, right });
    else Object.assign(line, { text: line.text + gap + character, right });
    gap = '';
  }
  return lines;
}

let ruler: CanvasRenderingContext2D | null = null;

function ascentOf({ fontStyle, fontWeight, fontSize, fontFamily }: CSSStyleDeclaration): number {
  ruler ??= scratchContext(1, 1);
  ruler.font = `${fontStyle} ${fontWeight} ${fontSize} ${fontFamily}`;
  return ruler.measureText('x').fontBoundingBoxAscent;
}
