/** A drawing as plain data. The page renders it with React, and `plotAsSvg.ts` writes it as markup. */
import type { Attributes } from '../../model/base/svgMarkup.ts';
import { textEm } from '../../model/base/textEm.ts';
import { wrapText } from '../../model/base/wrapText.ts';
import type { Ink } from './inks.ts';

export interface DrawnShape {
  readonly tag: 'path' | 'rect' | 'text';
  readonly attributes: Attributes;
  readonly fill?: Ink;
  readonly stroke?: Ink;
  readonly text?: string;
}

export interface PlotDrawing {
  readonly width: number;
  readonly height: number;
  readonly shapes: readonly DrawnShape[];
}

export interface Spot {
  readonly x: number;
  readonly y: number;
}

export interface TextLook {
  readonly sizePx: number;
  readonly ink: Ink;
  readonly isBold?: boolean;
  readonly anchor?: 'middle' | 'end';
}

/** The page's text sizes, `--text-small` to `--text-title`. */
export const SMALL: TextLook = { sizePx: 13, ink: 'ink-2' };
export const BODY: TextLook = { sizePx: 14, ink: 'ink-2' };
export const LABEL: TextLook = { sizePx: 14, ink: 'ink', isBold: true };
export const TITLE: TextLook = { sizePx: 22, ink: 'ink', isBold: true };

/** Bidirectional isolation marks, which have no width. */
const ISOLATES = /[\u2066-\u2069]/g;

export function lineHeightPx({ sizePx }: TextLook): number {
  return Math.round(sizePx * 1.35);
}

/** Returns an upper bound on the text's width. */
export function textWidthPx(text: string, { sizePx, isBold }: TextLook): number {
  return textEm(text.replaceAll(ISOLATES, ''), isBold) * sizePx;
}

/** @param at the anchor's x, and the y of the middle of the line */
export function drawText(text: string, at: Spot, look: TextLook): DrawnShape {
  const attributes = {
    x: at.x,
    y: at.y + 0.35 * look.sizePx,
    'font-size': look.sizePx,
    'font-weight': look.isBold ? 600 : undefined,
    'text-anchor': look.anchor,
  };
  return { tag: 'text', attributes, fill: look.ink, text };
}

/** @param at the anchor's x, and the y of the top of the first line */
export function drawParagraph(text: string, at: Spot, width: number, look: TextLook): PlotDrawing {
  const lines = wrapText(text, width, (line) => textWidthPx(line, look));
  const stepPx = lineHeightPx(look);
  const shapes = lines.map((line, row) =>
    drawText(line, { x: at.x, y: at.y + (row + 0.5) * stepPx }, look),
  );
  return { width, height: lines.length * stepPx, shapes };
}

export function drawBox(at: Spot, width: number, height: number, paint: Tint): DrawnShape {
  const attributes = { ...at, width, height, rx: 2, 'fill-opacity': paint.opacity };
  return { tag: 'rect', attributes, fill: paint.ink };
}

export interface Tint {
  readonly ink: Ink;
  readonly opacity: number;
}

export function drawLine(spots: readonly Spot[], ink: Ink, widthPx: number): DrawnShape {
  const attributes = { d: pathThrough(spots), 'stroke-width': widthPx, 'stroke-linejoin': 'round' };
  return { tag: 'path', attributes, stroke: ink };
}

export function pathThrough(spots: readonly Spot[]): string {
  return spots.map(({ x, y }, at) => `${at ? 'L' : 'M'}${x.toFixed(1)} ${y.toFixed(1)}`).join('');
}

/** One path has all the dots, and dots on the same pixel are drawn once, so thousands stay cheap. */
export function pathOfDots(spots: readonly Spot[], r: number): string {
  const starts = new Set(spots.map(({ x, y }) => `M${Math.round(x) - r} ${Math.round(y)}`));
  const circle = `a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
  return [...starts].map((start) => start + circle).join('');
}
