/** Draws a message's three parts: the trail that it leaves, its symbol and its label. */
import type { Box } from '../../../../charts/cards/Box.ts';
import { lengthOf, pointAlong, type Heading } from '../../../../charts/cards/route.ts';
import { palette } from '../../../../ui/palette.ts';
import { isHollow, tracePacket } from '../../packets/packetStyle.ts';
import type { DrawnMessage, CardsTraffic } from './messagesOf.ts';
import { placeMessageLabels } from './placeMessageLabels.ts';

/** The packet symbols are designed for text of this size. */
const SYMBOL_PX = 10;

export function drawMessages(
  c: CanvasRenderingContext2D,
  traffic: CardsTraffic,
  messages: readonly DrawnMessage[],
): void {
  const { width, height, fontPx } = traffic.layout;
  c.clearRect(0, 0, width * fontPx, height * fontPx);
  for (const message of messages) {
    if (message.isNews) drawTrail(c, traffic, message);
    drawSymbol(c, traffic, message, pointAlong(message.route, message.progress));
  }
  for (const [at, box] of placeMessageLabels(traffic, messages).entries())
    if (box !== null) drawLabel(c, fontPx, messages[at]?.says ?? '', box);
}

/** In slow motion, the messages of the current phase stand out. */
function opacityOf({ slowSegment }: CardsTraffic, { says }: DrawnMessage): number {
  return slowSegment === null || slowSegment === 'pass' || says !== '' ? 1 : 0.35;
}

export function drawTrail(
  c: CanvasRenderingContext2D,
  traffic: CardsTraffic,
  message: DrawnMessage,
): void {
  const { route, progress, colour, says } = message;
  const { fontPx } = traffic.layout;
  c.save();
  c.globalAlpha = opacityOf(traffic, message);
  c.strokeStyle = colour;
  c.lineWidth = fontPx * (says === '' ? 0.07 : 0.14);
  c.setLineDash([lengthOf(route) * progress * fontPx, 1e6]);
  c.beginPath();
  for (const point of route) c.lineTo(point.x * fontPx, point.y * fontPx);
  c.stroke();
  c.restore();
}

export function drawSymbol(
  c: CanvasRenderingContext2D,
  traffic: CardsTraffic,
  message: DrawnMessage,
  { x, y, angle }: Heading,
): void {
  const { kind, colour, isReport, says } = message;
  const { fontPx } = traffic.layout;
  const scale = (fontPx / SYMBOL_PX) * (says === '' ? 1 : 1.25);
  c.save();
  c.globalAlpha = opacityOf(traffic, message);
  c.translate(x * fontPx, y * fontPx);
  c.scale(scale, scale);
  c.beginPath();
  tracePacket(c, kind, isReport, 0, 0, angle);
  c.fillStyle = isHollow(kind) ? palette().colour.paper : colour;
  c.strokeStyle = colour;
  c.lineWidth = 1.2;
  c.fill();
  c.stroke();
  c.restore();
}

export function drawLabel(
  c: CanvasRenderingContext2D,
  fontPx: number,
  says: string,
  box: Box,
): void {
  const [x, y, width, height] = [box.x, box.y, box.width, box.height].map((em) => em * fontPx) as [
    number,
    number,
    number,
    number,
  ];
  const { colour, sans } = palette();
  c.fillStyle = colour.ink;
  c.beginPath();
  c.roundRect(x, y, width, height, height / 2);
  c.fill();
  [c.font, c.textAlign, c.textBaseline] = [`600 ${fontPx}px ${sans}`, 'center', 'middle'];
  c.fillStyle = colour.paper;
  c.fillText(says, x + width / 2, y + height / 2 + 0.5);
}
