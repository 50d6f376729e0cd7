/** Draws one cell of the matrix. States differ in shape or text as well as in colour. */
import { Belief } from '../../../../model/protocol/Frame.ts';
import type { ColourName } from '../../../ui/palette.ts';
import { withAlpha } from '../../../ui/withAlpha.ts';
import type { Surface } from '../../../ui/Surface.ts';

export type SignBox = readonly [x: number, y: number, width: number, height: number];

export const RADIUS_PX = 5;
const TEXT_HEIGHT_PX_MIN = 14;

/** The symbols replace the words in narrow cells. */
const SYMBOLS: Readonly<Record<number, string>> = {
  [Belief.pfail]: '?',
  [Belief.fail]: '×',
  [Belief.handshake]: '…',
  [Belief.noaddr]: '@',
  [Belief.unknown]: '–',
};

export function drawBeliefSign(
  { context: c, palette }: Surface,
  belief: number,
  box: SignBox,
  word?: string,
): void {
  const { colour } = palette;
  const [x, y, width, height] = box;
  const isFlagged = belief === Belief.pfail || belief === Belief.fail;
  c.fillStyle = colour[belief === Belief.fine ? 'paper-3' : 'line-2'];
  if (belief === Belief.pfail) c.fillStyle = withAlpha(colour['suspect-mark'], 0.35);
  if (belief === Belief.fail) c.fillStyle = colour['ink-2'];
  c.beginPath();
  c.roundRect(...box, Math.min(RADIUS_PX, height / 4));
  if (belief !== Belief.unknown) c.fill();
  if (height < TEXT_HEIGHT_PX_MIN) return;
  const ink: ColourName = belief === Belief.fine ? 'ink-3' : 'ink';
  c.fillStyle = colour[belief === Belief.fail ? 'paper' : ink];
  c.font = `${isFlagged ? 600 : 400} 13px ${palette.sans}`;
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  const fits = word !== undefined && c.measureText(word).width + 4 <= width;
  c.fillText(fits ? word : (SYMBOLS[belief] ?? ''), x + width / 2, y + height / 2 + 0.5);
}

/** Draws the dashed outline with which the cards mark a stopped node or a broken link. */
export function drawDashes({ context: c, palette }: Surface, [x, y, width, height]: SignBox): void {
  c.strokeStyle = palette.colour.ink;
  c.lineWidth = 1;
  c.setLineDash([3, 3]);
  c.beginPath();
  c.roundRect(x - 0.5, y - 0.5, width + 1, height + 1, Math.min(RADIUS_PX, height / 4));
  c.stroke();
  c.setLineDash([]);
}
