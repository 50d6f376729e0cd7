/** Converts what the browser draws inside a form field: its text, its tick or its slider. */
import type { Clip } from './Clip.ts';
import { fourOf, lengthOf, rounded } from './cssValues.ts';
import { bisectFirst, Font } from './Font.ts';
import { short, tag } from '../../../model/base/svgMarkup.ts';
import { paint } from './paint.ts';
import { heightOf, inset, rectAt, shapeAsSvg, widthOf, type Edges } from './Edges.ts';

export type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

/** Replaces a password. Its length is fixed, so that it tells nothing about the password. */
const HIDDEN_PASSWORD = '••••••';

export function fieldAsSvg(field: Field, box: Edges, style: CSSStyleDeclaration, clip: Clip) {
  if (field instanceof HTMLInputElement) {
    if (field.type === 'range') return clip.apply(box, sliderAsSvg(field, box, style));
    if (field.type === 'checkbox' || field.type === 'radio')
      return clip.apply(box, choiceAsSvg(field, box, style));
  }
  const content = inset(inset(box, fourOf(style.borderWidth)), fourOf(style.padding));
  const value = valueOf(field);
  const isHint = value === '' && 'placeholder' in field;
  const font = new Font(isHint ? getComputedStyle(field, '::placeholder') : style);
  const text = isHint ? field.placeholder : value;
  const isArea = field instanceof HTMLTextAreaElement;
  const lineHeight = isArea ? lengthOf(style.lineHeight) || font.height : heightOf(content);
  const lines = isArea
    ? text.split('\n').flatMap((line) => wrap(line, font, widthOf(content)))
    : [visiblePart(text, font, field.scrollLeft, widthOf(content), style)];
  const inside = clip.within(content);
  const written = lines.map((line, row) => {
    const top = content.top - field.scrollTop + row * lineHeight + (lineHeight - font.height) / 2;
    const width = font.widthOf(line);
    const share = { center: 0.5, right: 1, end: 1 }[style.textAlign] ?? 0;
    const left = content.left + share * (widthOf(content) - width);
    return inside.apply(rectAt(left, top, width, font.height), font.write(line, left, top, width));
  });
  return written.join('');
}

function valueOf(field: Field): string {
  if (field instanceof HTMLSelectElement) return field.selectedOptions[0]?.label ?? '';
  return field.type === 'password' && field.value !== '' ? HIDDEN_PASSWORD : field.value;
}

/** Returns the number of leading characters that fit in a width. */
function countFitting(characters: string[], font: Font, width: number): number {
  const isOutside = (at: number): boolean =>
    font.widthOf(characters.slice(0, at + 1).join('')) > width + 0.5;
  return bisectFirst(0, characters.length, isOutside);
}

function visiblePart(
  text: string,
  font: Font,
  scrolledPx: number,
  width: number,
  style: CSSStyleDeclaration,
): string {
  if (font.widthOf(text) <= width + 0.5) return text;
  const all = Array.from(text);
  const rest = all.slice(countFitting(all, font, scrolledPx));
  const dots = style.textOverflow === 'ellipsis' && scrolledPx === 0 ? '…' : '';
  return rest.slice(0, countFitting(rest, font, width - font.widthOf(dots))).join('') + dots;
}

/** Breaks a line at any character, as the terminal's input does. */
function wrap(line: string, font: Font, width: number): string[] {
  const rest = Array.from(line);
  const rows: string[] = [];
  do rows.push(rest.splice(0, Math.max(1, countFitting(rest, font, width))).join(''));
  while (rest.length > 0);
  return rows;
}

function accentOf({ accentColor, color }: CSSStyleDeclaration): string {
  return accentColor === 'auto' ? color : accentColor;
}

function choiceAsSvg({ type, checked }: HTMLInputElement, box: Edges, style: CSSStyleDeclaration) {
  const line = { fill: 'none', ...paint('stroke', checked ? accentOf(style) : style.color) };
  const frame = shapeAsSvg(rounded(inset(box, 0.5), type === 'radio' ? '50%' : '2px'), line);
  if (!checked) return frame;
  const mark = inset(box, widthOf(box) / 5);
  if (type === 'radio')
    return frame + shapeAsSvg(rounded(mark, '50%'), paint('fill', accentOf(style)));
  const { left, top, right, bottom } = mark;
  const points = [left, (top + bottom) / 2, left + widthOf(mark) / 3, bottom, right, top];
  return frame + tag('path', { d: `M${points.map(short).join(' ')}`, ...line, 'stroke-width': 2 });
}

function sliderAsSvg(slider: HTMLInputElement, box: Edges, style: CSSStyleDeclaration): string {
  const min = Number(slider.min);
  const share = (slider.valueAsNumber - min) / (Number(slider.max || 100) - min) || 0;
  const r = Math.min(7, heightOf(box) / 2);
  const cx = box.left + r + share * (widthOf(box) - 2 * r);
  const cy = (box.top + box.bottom) / 2;
  const track = (right: number, opacity: number): string =>
    shapeAsSvg(
      rounded({ left: box.left, top: cy - 3, right, bottom: cy + 3 }, '3px'),
      paint('fill', accentOf(style), opacity),
    );
  const thumb = tag('circle', { cx, cy, r, ...paint('fill', accentOf(style)) });
  return track(box.right, 0.25) + track(cx, 1) + thumb;
}
