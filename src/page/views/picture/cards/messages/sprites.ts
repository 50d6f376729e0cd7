/** Draws the parts of a message once, on small canvases, and says how each of them moves. */
import { boxAround, type Box } from '../../../../charts/cards/Box.ts';
import { lengthOf } from '../../../../charts/cards/route.ts';
import { stretchesOf, waypointsOf } from '../../../../charts/cards/routeMotion.ts';
import { fitCanvas } from '../../../../ui/fitCanvas.ts';
import type { Painter } from '../../../../ui/painters.ts';
import { isDirected } from '../../packets/packetStyle.ts';
import { keyframesOf } from '../keyframesOf.ts';
import { drawLabel, drawSymbol, drawTrail } from './drawMessages.ts';
import type { DrawnMessage, CardsTraffic } from './messagesOf.ts';
import { placeMessageLabels } from './placeMessageLabels.ts';

export interface Sprite {
  readonly element: HTMLElement;
  /** They cover the message's whole way, from sending to arrival. */
  readonly keyframes: Keyframe[];
}

const ORIGIN = { x: 0, y: 0, angle: 0 };
/** The largest symbol fits in this box. */
const SYMBOL_BOX = boxAround(ORIGIN, 3.2, 3.2);
/** A label's place is computed at this many points of its message's way. */
const LABEL_STEPS = 30;

export function symbolSprite(traffic: CardsTraffic, message: DrawnMessage): Sprite {
  const { fontPx } = traffic.layout;
  const element = canvasOf(SYMBOL_BOX, fontPx, (c) => drawSymbol(c, traffic, message, ORIGIN));
  element.dataset['message'] = `${message.from} ${message.to}`;
  return {
    element,
    keyframes: keyframesOf(waypointsOf(message.route), fontPx, isDirected(message.kind)),
  };
}

/** A clipping box slides over each stretch of the trail. The canvas in it moves the opposite way, so it stands still. */
export function trailSprites(traffic: CardsTraffic, message: DrawnMessage): Sprite[] {
  const { fontPx } = traffic.layout;
  return stretchesOf(message.isNews ? message.route : []).flatMap(({ route, box, shifts }) => {
    const canvas = canvasOf(box, fontPx, (c) =>
      drawTrail(c, traffic, { ...message, route, progress: 1 }),
    );
    const clip = document.createElement('div');
    clip.style.cssText = canvas.style.cssText;
    clip.append(canvas);
    return [
      { element: clip, keyframes: keyframesOf(shifts, fontPx) },
      { element: canvas, keyframes: keyframesOf(shifts, -fontPx) },
    ];
  });
}

/** @param labelled all messages that have a label, because their labels must avoid each other */
export function labelSprites(
  traffic: CardsTraffic,
  message: DrawnMessage,
  labelled: readonly DrawnMessage[],
): Sprite[] {
  const { fontPx } = traffic.layout;
  const places = Array.from({ length: LABEL_STEPS + 1 }, (_, step) => {
    const laterUs = (step / LABEL_STEPS - message.progress) * message.travelUs;
    const later = labelled.map((one) => ({
      ...one,
      progress: one.progress + laterUs / one.travelUs,
    }));
    return placeMessageLabels(traffic, later)[labelled.indexOf(message)] ?? null;
  });
  const size = places.find((place) => place !== null);
  if (size === undefined) return [];
  const box = { ...size, ...ORIGIN };
  const slideMax = (1.5 * lengthOf(message.route)) / LABEL_STEPS;
  const keyframes = places.map((place, step) => {
    const next = places[step + 1];
    const { x, y } = place ?? ORIGIN;
    // A label jumps over other text, instead of sliding across it.
    const slides = place && next && lengthOf([place, next]) < slideMax;
    return {
      transform: `translate(${x * fontPx}px, ${y * fontPx}px)`,
      opacity: place ? 1 : 0,
      easing: slides ? 'linear' : 'step-end',
    };
  });
  const element = canvasOf(box, fontPx, (c) => drawLabel(c, fontPx, message.says, box));
  element.dataset['says'] = message.says;
  return [{ element, keyframes }];
}

/** Returns a canvas that shows one box of the picture, aligned to whole pixels. */
function canvasOf({ x, y, width, height }: Box, fontPx: number, paint: Painter): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  const leftPx = Math.round(x * fontPx);
  const topPx = Math.round(y * fontPx);
  const widthPx = Math.round((x + width) * fontPx) - leftPx;
  const heightPx = Math.round((y + height) * fontPx) - topPx;
  canvas.style.cssText = `left:${leftPx}px;top:${topPx}px;width:${widthPx}px;height:${heightPx}px`;
  const context = fitCanvas(canvas, widthPx, heightPx);
  context?.translate(-leftPx, -topPx);
  if (context !== null) paint(context);
  return canvas;
}
