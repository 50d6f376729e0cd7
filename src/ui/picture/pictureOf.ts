/** A part of the page as a picture of its own, with a margin and a line that says what it shows. */
import { palette } from '../palette.ts';
import { elementAsSvg, paperOf } from './elementAsSvg.ts';
import { Definitions, escaped, short, tag } from './markup.ts';
import { paint, scratchContext } from './paint.ts';

export interface Picture {
  readonly svg: string;
  /** CSS pixels. */
  readonly width: number;
  readonly height: number;
}

const MARGIN_PX = 12;
const CAPTION_PX = 11;

export function pictureOf(element: Element, caption: string): Picture {
  const box = element.getBoundingClientRect();
  const { sans, colour } = palette();
  const ruler = scratchContext(1, 1);
  ruler.font = `${CAPTION_PX}px ${sans}`;
  const width = Math.ceil(Math.max(box.width, ruler.measureText(caption).width)) + 2 * MARGIN_PX;
  const height = Math.ceil(box.height) + 3 * MARGIN_PX + CAPTION_PX;
  const definitions = new Definitions();
  const shown = elementAsSvg(element, definitions);
  const transform = `translate(${short(MARGIN_PX - box.x)} ${short(MARGIN_PX - box.y)})`;
  const font = { 'font-family': sans, 'font-size': CAPTION_PX, ...paint('fill', colour['ink-3']) };
  const parts = [
    tag('title', {}, escaped(caption)),
    definitions.markup,
    tag('rect', { width, height, ...paint('fill', paperOf(element)) }),
    tag('g', { transform }, shown),
    tag('text', { x: MARGIN_PX, y: height - MARGIN_PX, ...font }, escaped(caption)),
  ];
  const frame = {
    xmlns: 'http://www.w3.org/2000/svg',
    'xmlns:xlink': 'http://www.w3.org/1999/xlink',
    'xml:space': 'preserve',
    viewBox: `0 0 ${width} ${height}`,
  };
  return { svg: `${tag('svg', { ...frame, width, height }, parts.join('\n'))}\n`, width, height };
}

export function svgFile({ svg }: Picture): Blob {
  return new Blob([svg], { type: 'image/svg+xml' });
}

/** Pixels of a PNG for each of the page: sharp on a slide. */
const DENSITY = 2;
/** The largest canvas of Safari on phones. */
const PIXELS_MAX = 4096 * 4096;

export async function pngFile(picture: Picture): Promise<Blob> {
  const density = Math.min(DENSITY, Math.sqrt(PIXELS_MAX / (picture.width * picture.height)));
  const context = scratchContext(picture.width * density, picture.height * density);
  const { canvas } = context;
  const image = new Image();
  image.src = URL.createObjectURL(svgFile(picture));
  try {
    await image.decode();
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
  } finally {
    URL.revokeObjectURL(image.src);
  }
  const file = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (file === null) throw new Error('the picture is too large for this browser');
  return file;
}
