/** The timeline's symbols. Each has a distinct shape, so none depends on colour. */
import type { Surface } from '../../ui/LiveCanvas.tsx';

/** Draws a vote, filled if granted and hollow if denied, with its base at `yBase`. */
export function drawTriangle(
  { context: c, palette }: Surface,
  x: number,
  yBase: number,
  isGranted: boolean,
): void {
  const { colour } = palette;
  c.beginPath();
  c.moveTo(x, yBase - 8);
  c.lineTo(x + 4.5, yBase);
  c.lineTo(x - 4.5, yBase);
  c.closePath();
  c.fillStyle = isGranted ? colour.vote : colour.paper;
  c.strokeStyle = isGranted ? colour.paper : colour.vote;
  c.lineWidth = isGranted ? 1 : 1.5;
  c.fill();
  c.stroke();
}

/** Draws a cross for a killed process, or a broken stroke for a power cut. */
export function drawCross(
  { context: c, palette }: Surface,
  x: number,
  y: number,
  isBroken: boolean,
): void {
  c.strokeStyle = isBroken ? palette.colour['ink-2'] : palette.colour.failed;
  c.lineWidth = 1.5;
  c.beginPath();
  if (isBroken) {
    // A lightning bolt for the power cut.
    c.moveTo(x + 2, y - 4);
    c.lineTo(x - 2, y + 0.5);
    c.lineTo(x + 1.5, y + 0.5);
    c.lineTo(x - 1.5, y + 4);
  } else {
    c.moveTo(x - 3, y - 3);
    c.lineTo(x + 3, y + 3);
    c.moveTo(x + 3, y - 3);
    c.lineTo(x - 3, y + 3);
  }
  c.stroke();
}

export function drawPauseBars({ context: c, palette }: Surface, x: number, y: number): void {
  c.fillStyle = palette.colour['ink-2'];
  c.fillRect(x, y - 3, 2, 6);
  c.fillRect(x + 4, y - 3, 2, 6);
}

/** Draws an arrowhead where clients start being directed to this node. */
export function drawArrival({ context: c, palette }: Surface, x: number, y: number): void {
  c.beginPath();
  c.moveTo(x + 4, y);
  c.lineTo(x - 3, y - 4);
  c.lineTo(x - 3, y + 4);
  c.closePath();
  c.fillStyle = palette.colour.client;
  c.strokeStyle = palette.colour.paper;
  c.lineWidth = 1;
  c.fill();
  c.stroke();
}

/** Draws a small square, like a slot map cell, where slots migrated to this master. */
export function drawCell({ context: c, palette }: Surface, x: number, y: number): void {
  c.fillStyle = palette.colour.paper;
  c.fillRect(x - 3, y - 3, 6, 6);
  c.fillStyle = palette.colour.ink;
  c.fillRect(x - 2, y - 2, 4, 4);
}

const NOTCH_MAX_PX = 12;

/** Draws a notch at the top of the client availability row to mark lost acknowledged writes. */
export function drawNotch(
  { context: c, palette }: Surface,
  x: number,
  y: number,
  height: number,
): void {
  const { colour } = palette;
  c.beginPath();
  c.moveTo(x - 4.5, y - 1);
  c.lineTo(x + 4.5, y - 1);
  c.lineTo(x, y + Math.min(NOTCH_MAX_PX, height));
  c.closePath();
  c.fillStyle = colour.lost;
  c.strokeStyle = colour.paper;
  c.lineWidth = 1;
  c.fill();
  c.stroke();
}

/** Draws a wedge that points at a fault's time. */
export function drawFaultWedge(
  { context: c, palette }: Surface,
  x: number,
  yTip: number,
  isSelected: boolean,
): void {
  c.beginPath();
  c.moveTo(x, yTip);
  c.lineTo(x - 4, yTip - 7);
  c.lineTo(x + 4, yTip - 7);
  c.closePath();
  c.fillStyle = isSelected ? palette.colour.selected : palette.colour.ink;
  c.fill();
}
