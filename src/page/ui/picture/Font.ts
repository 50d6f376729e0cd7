/** Measures and writes text in the font and colour of a computed style. */
import { escaped, tag, type Attributes } from '../../../model/base/svgMarkup.ts';
import { fontOf, paint, scratchContext } from './paint.ts';

/** The spaces that an SVG renderer may remove. */
const COLLAPSIBLE = /^ | $| (?= )|(?<= ) /g;

let ruler: CanvasRenderingContext2D | null = null;
let rulerFont = '';
const metrics = new Map<string, TextMetrics>();

/** Must be called before each image, because a font may have loaded since the last one. */
export function forgetFontMetrics(): void {
  metrics.clear();
}

export class Font {
  readonly #css: string;
  readonly #look: Attributes;

  constructor(style: CSSStyleDeclaration, decoration?: string) {
    const font = fontOf(style);
    const { 'font-style': slant = '', 'font-weight': weight = '' } = font;
    this.#css = `${slant} ${weight} ${font['font-size']}px ${font['font-family']}`;
    this.#look = {
      ...font,
      ...paint('fill', style.color),
      'text-decoration': decoration,
      style: style.fontVariantNumeric === 'normal' ? 'font-variant-numeric:normal' : undefined,
    };
  }

  get ascent(): number {
    return this.#metrics().fontBoundingBoxAscent;
  }

  get height(): number {
    return this.ascent + this.#metrics().fontBoundingBoxDescent;
  }

  widthOf(text: string): number {
    return this.#measure(text).width;
  }

  /** @param width keeps the layout intact if the viewer has different fonts */
  write(text: string, left: number, top: number, width = this.widthOf(text)): string {
    const place = { x: left, y: Math.round(top + this.ascent), textLength: width };
    return tag(
      'text',
      { ...place, ...this.#look },
      escaped(text.replaceAll(COLLAPSIBLE, '\u00A0')),
    );
  }

  #metrics(): TextMetrics {
    const known = metrics.get(this.#css) ?? this.#measure('x');
    metrics.set(this.#css, known);
    return known;
  }

  #measure(text: string): TextMetrics {
    ruler ??= scratchContext(1, 1);
    if (rulerFont !== this.#css) ruler.font = rulerFont = this.#css;
    return ruler.measureText(text);
  }
}

/** A binary search for the first index that passes a test, or `to`. All later indexes must pass it too. */
export function bisectFirst(from: number, to: number, holds: (index: number) => boolean): number {
  if (from >= to) return to;
  const middle = (from + to) >> 1;
  return holds(middle) ? bisectFirst(from, middle, holds) : bisectFirst(middle + 1, to, holds);
}
