/** One way to arrange the picture. Each length has a least and a roomy value, and the room decides between them. */
import { clamp } from '../cards/Box.ts';
import type { CardsShape, PictureArea } from '../cards/CardsLayout.ts';
import type { Seating } from './seatNodes.ts';

export type Stretch = readonly [least: number, roomy: number];

export interface LayoutPlan {
  readonly shape: CardsShape;
  readonly area: PictureArea;
  readonly seating: Seating;
  /** The number of lines below a card's header. With none, the lanes are thin. */
  readonly lines: number;
  readonly cardWidthMin: number;
  /** The least distance between two columns of cards. */
  readonly spaceMin: number;
  readonly blocks: number;
  /** Whether the clients' cards stand above the lanes instead of beside them. */
  readonly isNarrow: boolean;
  /** Whether the cards of a narrow picture wrap around the lanes with their maps. */
  readonly hasStems: boolean;
  /** Whether a lane has a head: at its left end or, in a narrow picture, above its cards. */
  readonly hasHead: boolean;
}

/** @param share from 0 for the least value to 1 for the roomy one */
export function lengthAt([least, roomy]: Stretch, share: number): number {
  return least + (roomy - least) * share;
}

/**
 * Returns the share at which some lengths fill the room, or null if even their least values do not fit.
 *
 * @param lengthOf their sum at a share
 */
export function shareWithin(room: number, lengthOf: (share: number) => number): number | null {
  const least = lengthOf(0);
  if (least > room) return null;
  return clamp((room - least) / Math.max(lengthOf(1) - least, Number.EPSILON), 0, 1);
}
