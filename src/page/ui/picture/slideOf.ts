/** The frame of a slide, of a video's frame and of a picture of the screen. */
import { palette } from '../palette.ts';
import { backgroundOf, elementAsSvg } from './elementAsSvg.ts';
import { Definitions, escaped, short, tag } from '../../../model/base/svgMarkup.ts';
import { paint } from './paint.ts';
import { framed, type Picture } from './Picture.ts';

interface Size {
  readonly width: number;
  readonly height: number;
}

/** A square slide is wider than 900 px, below which the page has a phone's layout. */
const SLIDES = {
  wide: { width: 1280, height: 720 },
  square: { width: 960, height: 960 },
} as const satisfies Record<string, Size>;

export type SlideShape = keyof typeof SLIDES;

const FOOTER_PX = 28;
const FOOTER_TEXT_PX = 14;
const MARGIN_PX = 16;

/** An element of this size fills a slide without being scaled. */
export function slideContentOf(shape: SlideShape): Size {
  return { width: SLIDES[shape].width, height: SLIDES[shape].height - FOOTER_PX };
}

/**
 * Fits an element into a slide above a footer. An upright element, such as a phone's screen, gets an
 * upright slide.
 *
 * @param fonts the result of `embeddedFonts`
 */
export function slideOf(
  element: Element,
  footer: string,
  fonts: string,
  shape: SlideShape = 'wide',
): Picture {
  const slide = SLIDES[shape];
  const box = element.getBoundingClientRect();
  const isUpright = box.height > box.width;
  const width = isUpright ? slide.height : slide.width;
  const height = isUpright ? slide.width : slide.height;
  const room = height - FOOTER_PX;
  const scale = Math.min(width / box.width, room / box.height);
  const x = (width - box.width * scale) / 2 - box.x * scale;
  const y = (room - box.height * scale) / 2 - box.y * scale;
  const definitions = new Definitions();
  const inner = elementAsSvg(element, definitions);
  const paper = paint('fill', backgroundOf(element));
  const { sans, colour } = palette();
  const font = { 'font-family': sans, 'font-size': FOOTER_TEXT_PX };
  const baseline = { x: MARGIN_PX, y: height - (FOOTER_PX - FOOTER_TEXT_PX * 0.75) / 2 };
  return framed(width, height, [
    tag('title', {}, escaped(footer)),
    fonts + definitions.markup,
    tag('rect', { width, height, ...paper }),
    tag('g', { transform: `translate(${short(x)} ${short(y)}) scale(${scale})` }, inner),
    tag('rect', { y: room, width, height: FOOTER_PX, ...paper }),
    tag('text', { ...baseline, ...font, ...paint('fill', colour['ink-3']) }, escaped(footer)),
  ]);
}
