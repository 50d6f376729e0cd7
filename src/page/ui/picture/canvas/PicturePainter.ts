/**
 * Draws a video's frames with the canvas's own operations.
 *
 * `drawPicture` loads its picture as an image, for which the browser builds an SVG document with
 * its own copy of the fonts. That document takes about 2 MB until a full garbage collection, so the
 * frames of a short video would take hundreds of megabytes.
 */
import { drawPicture, type Picture } from '../Picture.ts';
import { canvasFontOf, loadCanvasFonts } from './canvasFonts.ts';
import { parseMarkup, type MarkupAttributes, type MarkupElement } from './parseMarkup.ts';
import {
  boxOf,
  clipPathOf,
  enterViewport,
  matrixOf,
  numbersOf,
  pathOf,
  pixelsOfLength,
  type Viewport,
} from './svgGeometry.ts';

const SHAPES = new Set(['path', 'rect', 'circle', 'ellipse', 'line', 'polyline', 'polygon']);
const HIDDEN = new Set(['title', 'style', 'defs', 'clipPath', 'pattern']);
const SUPPORTED = new Set([...SHAPES, ...HIDDEN, 'svg', 'g', 'text', 'image']);
/** A distance beyond every edge of a picture. */
const FAR_PX = 10_000;
const HREF = 'xlink:href';
/** The share of a text's width that lies left of its x. */
const ANCHORS: Readonly<Record<string, number>> = { middle: 0.5, end: 1 };
/** The height of each line above the baseline, in em. */
const DECORATIONS: Readonly<Record<string, number>> = { underline: -0.1, 'line-through': 0.32 };

export class PicturePainter {
  readonly #context: CanvasRenderingContext2D;
  /** The frame's clip paths and patterns, by their references. */
  #definitions = new Map<string | undefined, MarkupElement>();
  /** The frame's decoded images, by their URLs. The next frame reuses them. */
  #images = new Map<string | undefined, HTMLImageElement>();

  constructor(context: CanvasRenderingContext2D) {
    this.#context = context;
  }

  /** Draws a picture over the whole canvas. */
  async draw(picture: Picture): Promise<void> {
    const context = this.#context;
    const elements = parseMarkup(picture.svg);
    const [root] = elements;
    if (root === undefined || elements.some(({ name }) => !SUPPORTED.has(name)))
      return drawPicture(picture, context);
    await Promise.all([loadCanvasFonts(), this.#loadImages(elements)]);
    const defined = elements.filter(({ attributes }) => 'id' in attributes);
    this.#definitions = new Map(defined.map((one) => [`url(#${one.attributes['id']})`, one]));
    context.save();
    context.scale(context.canvas.width / picture.width, context.canvas.height / picture.height);
    context.textRendering = 'geometricPrecision';
    context.miterLimit = 4;
    for (const child of root.children) this.#element(child, {}, picture);
    context.restore();
  }

  async #loadImages(elements: readonly MarkupElement[]): Promise<void> {
    const known = this.#images;
    this.#images = new Map();
    for (const url of new Set(elements.flatMap(({ attributes }) => attributes[HREF] ?? []))) {
      const image = known.get(url) ?? Object.assign(new Image(), { src: url });
      if (!known.has(url)) await image.decode();
      this.#images.set(url, image);
    }
  }

  #element(element: MarkupElement, inherited: MarkupAttributes, viewport: Viewport): void {
    const context = this.#context;
    const { name, attributes, children } = element;
    if (HIDDEN.has(name)) return;
    const look = { ...inherited, ...attributes };
    context.save();
    // Unlike in SVG, the overlapping children of a translucent group show through each other.
    context.globalAlpha *= Number(attributes['opacity'] ?? 1);
    if (attributes['transform'] !== undefined) {
      const { a, b, c, d, e, f } = matrixOf(attributes['transform']);
      context.transform(a, b, c, d, e, f);
    }
    const clip = this.#definitions.get(attributes['clip-path'])?.children[0];
    if (clip) context.clip(clipPathOf(clip, viewport), ruleOf(clip.attributes['clip-rule']));
    const image = this.#images.get(attributes[HREF]);
    if (image) context.drawImage(image, ...boxOf(attributes, viewport));
    else if (name === 'text') this.#text(element, look, viewport);
    else if (SHAPES.has(name)) this.#shape(pathOf(element, viewport), look);
    const inner = name === 'svg' ? enterViewport(context, attributes, viewport) : viewport;
    for (const child of children) this.#element(child, look, inner);
    context.restore();
  }

  #shape(path: Path2D, look: MarkupAttributes): void {
    const context = this.#context;
    const fill = (): void => context.fill(path, ruleOf(look['fill-rule']));
    const isOneTint = context.globalAlpha < 1 && look['fill'] === look['stroke'];
    this.#paint(look, fill, () => {
      // A translucent stroke would darken the fill beneath its inner half.
      if (isOneTint) context.clip(outsideOf(path), 'evenodd');
      if (look['vector-effect'] !== 'non-scaling-stroke') return context.stroke(path);
      const placed = new Path2D();
      placed.addPath(path, context.getTransform());
      context.resetTransform();
      context.stroke(placed);
    });
  }

  #text({ attributes, text }: MarkupElement, look: MarkupAttributes, viewport: Viewport): void {
    const context = this.#context;
    const emPx = Number(look['font-size']);
    context.font = canvasFontOf(look);
    if (look['dominant-baseline'] === 'central') context.textBaseline = 'middle';
    const measuredPx = context.measureText(text).width;
    const widthPx = Number(attributes['textLength'] ?? measuredPx);
    const gaps = Array.from(text).length - 1;
    if (gaps > 0) context.letterSpacing = `${((widthPx - measuredPx) / gaps).toFixed(2)}px`;
    const [left, top] = boxOf(attributes, viewport);
    const anchoredPx = widthPx * (ANCHORS[look['text-anchor'] ?? ''] ?? 0);
    const x = left + pixelsOfLength(attributes['dx'], viewport.width, emPx) - anchoredPx;
    const y = top + pixelsOfLength(attributes['dy'], viewport.height, emPx);
    const line = DECORATIONS[look['text-decoration'] ?? ''];
    const fill = (): void => {
      context.fillText(text, x, y);
      if (line !== undefined) context.fillRect(x, y - line * emPx, widthPx, Math.max(1, emPx / 15));
    };
    this.#paint(look, fill, () => context.strokeText(text, x, y));
  }

  #paint(look: MarkupAttributes, fill: () => void, stroke: () => void): void {
    const context = this.#context;
    const isStrokeFirst = look['paint-order']?.startsWith('stroke') === true;
    for (const what of isStrokeFirst ? ['stroke', 'fill'] : ['fill', 'stroke']) {
      const ink = look[what] ?? (what === 'fill' ? 'black' : 'none');
      if (ink === 'none' || (what === 'stroke' && look['stroke-width'] === '0')) continue;
      context.save();
      context.globalAlpha *= Number(look[`${what}-opacity`] ?? 1);
      if (what === 'fill') {
        context.fillStyle = this.#patternOf(ink) ?? ink;
        fill();
      } else {
        context.strokeStyle = this.#patternOf(ink) ?? ink;
        applyLineStyle(context, look);
        stroke();
      }
      context.restore();
    }
  }

  #patternOf(ink: string): CanvasPattern | null {
    const definition = this.#definitions.get(ink);
    const tile = this.#images.get(definition?.children[0]?.attributes[HREF]);
    if (definition === undefined || tile === undefined) return null;
    const { width, patternTransform } = definition.attributes;
    const pattern = this.#context.createPattern(tile, 'repeat');
    pattern?.setTransform(matrixOf(patternTransform).scale(Number(width) / tile.naturalWidth));
    return pattern;
  }
}

function applyLineStyle(context: CanvasRenderingContext2D, look: MarkupAttributes): void {
  context.lineWidth = Number(look['stroke-width'] ?? 1);
  context.lineCap = (look['stroke-linecap'] ?? 'butt') as CanvasLineCap;
  context.lineJoin = (look['stroke-linejoin'] ?? 'miter') as CanvasLineJoin;
  context.lineDashOffset = Number(look['stroke-dashoffset'] ?? 0);
  context.setLineDash(numbersOf(look['stroke-dasharray']));
}

function outsideOf(path: Path2D): Path2D {
  const outside = new Path2D(path);
  outside.rect(-FAR_PX, -FAR_PX, 2 * FAR_PX, 2 * FAR_PX);
  return outside;
}

function ruleOf(rule: string | undefined): CanvasFillRule {
  return rule === 'evenodd' ? 'evenodd' : 'nonzero';
}
