/** Exports part of the page as a standalone image, with a margin and a caption. */
import { wrapText } from '../../../model/base/wrapText.ts';
import { palette } from '../palette.ts';
import { elementAsSvg, backgroundOf } from './elementAsSvg.ts';
import { embeddedFonts } from './embeddedFonts.ts';
import { Definitions, escaped, short, tag } from '../../../model/base/svgMarkup.ts';
import { paint, scratchContext } from './paint.ts';
import { framed, painted, type Picture } from './Picture.ts';

const MARGIN_PX = 12;
const CAPTION_PX = 13;
const LINE_PX = 16;
/** A caption wraps at the chart's width, or at this one if the chart is narrower. */
const CAPTION_WIDTH_PX = 640;
/** The image has tabular figures, which are wider than those that a canvas measures. */
const CAPTION_SLACK = 1.1;

export async function pictureOf(element: Element, caption: string): Promise<Picture> {
  const fonts = await embeddedFonts();
  const box = element.getBoundingClientRect();
  const { sans, colour } = palette();
  const paper = paint('fill', backgroundOf(element));
  const definitions = new Definitions();
  const inner = elementAsSvg(element, definitions);
  const shown = (marginPx: number): string => {
    const transform = `translate(${short(marginPx - box.x)} ${short(marginPx - box.y)})`;
    return fonts + definitions.markup + tag('g', { transform }, inner);
  };
  const used = await usedSize(framed(Math.ceil(box.width), Math.ceil(box.height), [shown(0)]));
  const ruler = scratchContext(1, 1);
  ruler.font = `${CAPTION_PX}px ${sans}`;
  const widthOf = (text: string): number => ruler.measureText(text).width * CAPTION_SLACK;
  const lines = wrapText(caption, Math.max(used.width, CAPTION_WIDTH_PX), widthOf);
  const width = Math.ceil(Math.max(used.width, ...lines.map(widthOf))) + 2 * MARGIN_PX;
  const firstY = used.height + 2 * MARGIN_PX + CAPTION_PX;
  const height = firstY + (lines.length - 1) * LINE_PX + MARGIN_PX;
  const font = { 'font-family': sans, 'font-size': CAPTION_PX, ...paint('fill', colour['ink-3']) };
  return framed(width, height, [
    tag('title', {}, escaped(caption)),
    tag('rect', { width, height, ...paper }),
    shown(MARGIN_PX),
    ...lines.map((line, at) =>
      tag('text', { x: MARGIN_PX, y: firstY + at * LINE_PX, ...font }, escaped(line)),
    ),
  ]);
}

/**
 * Returns the width and height from the image's top left corner to its furthest non-transparent
 * pixels. A panel is often larger than its chart, so the rest of the image is empty.
 */
async function usedSize(picture: Picture): Promise<{ width: number; height: number }> {
  const context = await painted(picture, 1);
  const { width, height, data } = context.getImageData(
    0,
    0,
    context.canvas.width,
    context.canvas.height,
  );
  let right = 0;
  let bottom = 0;
  for (let pixel = 0; pixel < width * height; pixel++) {
    if (data[4 * pixel + 3] === 0) continue;
    right = Math.max(right, (pixel % width) + 1);
    bottom = Math.floor(pixel / width) + 1;
  }
  const scale = picture.width / width;
  return { width: Math.ceil(right * scale), height: Math.ceil(bottom * scale) };
}
