/** The input and the result of laying out the card picture. */
import type { Box } from './Box.ts';

export interface StackedCard {
  readonly node: number;
  /** The node's master if it is in the same stack, and otherwise -1. */
  readonly parent: number;
  readonly depth: number;
  /** The number of lines below the header that the card can fill. */
  readonly lines: number;
}

export interface BandShape {
  /** The band's cards in each column, each master before its replicas. */
  readonly stacks: readonly (readonly StackedCard[])[];
  /** The width of the band's heading, or 0 if the picture has no bands. */
  readonly headingWidth: number;
}

/** How a lesson step arranges the parts that it shows. */
export interface Staging {
  /** Whether the learner's client, with its commands, takes the place of the clients. */
  readonly hasConsole: boolean;
  /** Whether a few nodes of one shard stand side by side, in a fixed order. */
  readonly isCloseUp: boolean;
  /** Whether a card has several values for each key. */
  readonly isWide: boolean;
}

export interface CardsShape {
  readonly bands: readonly BandShape[];
  /** The width of the label on the line between two bands, or 0 if no partition divides them. */
  readonly dividerWidth: number;
  /** Whether the last column holds the Sentinels. */
  readonly hasSentinels: boolean;
  /** The column that shrinks last. */
  readonly focus: number;
  readonly hasBar: boolean;
  readonly hasClients: boolean;
  /** Whether the clients' card shows an application, which has more to say. */
  readonly hasApplication?: boolean;
  /** If there are several instances of the clients, the band of each, or -1 if it is in none. */
  readonly instances?: readonly number[];
  /** Whether the console has a card in addition to the clients'. */
  readonly hasConsole?: boolean;
  /** The card that a phone shows in full, with the lines that its content and buttons need. */
  readonly expanded: Pick<StackedCard, 'node' | 'lines'> | null;
  /** Set if the cards show the load, which has a legend and may have a chart above the slot bar. */
  readonly load?: { readonly hasDistribution: boolean };
  /** The room that stays free for placeholders. */
  readonly reserved?: { readonly right: number; readonly below: number };
}

/** The place of the buttons that add nodes: below a shard, beside the cards, or a menu in the bar. */
export interface Placeholder extends Box {
  readonly kind: 'replica' | 'side' | 'menu';
  /** For a replica, the first node of its shard. */
  readonly master?: number;
}

export interface PlacedCard extends Box {
  readonly node: number;
  readonly lines: number;
}

export interface PlacedBand extends Box {
  readonly heading: Box;
}

/** The line of a network partition, as a box without height or, in a close-up, without width. */
export interface Divider extends Box {
  /** Where height is short, only the first line has a label. */
  readonly label: Box | null;
}

/** The size of the picture in em, and the size of one em. */
export interface Area {
  readonly width: number;
  readonly height: number;
  readonly fontPx: number;
}

export interface CardsLayout extends Area {
  readonly cards: readonly PlacedCard[];
  readonly bands: readonly PlacedBand[];
  readonly dividers: readonly Divider[];
  readonly bar: Box | null;
  readonly clients: Box | null;
  readonly instances?: readonly Box[];
  readonly console?: Box;
  readonly legend?: Box;
  readonly placeholders?: readonly Placeholder[];
  /** How far from the cards a link runs when it goes around them. */
  readonly channel: { readonly x: number; readonly y: number };
}

/** The height of the chart of requests above the slot bar. */
export const DISTRIBUTION_HEIGHT = 1.3;
const HEADER_HEIGHT = 2.1;
const LINE_HEIGHT = 1.9;
const BODY_PADDING = 0.5;
/** A narrower card has no room for a name and a state. */
export const CARD_WIDTH_MIN = 6.4;

export function cardHeight(lines: number): number {
  return HEADER_HEIGHT + (lines > 0 ? BODY_PADDING + lines * LINE_HEIGHT : 0);
}

/** Every part that has text, which arrows and their labels must avoid. */
export function obstaclesOf(layout: CardsLayout): readonly Box[] {
  const { cards, bands, dividers, bar, clients, legend = null, placeholders = [] } = layout;
  return [
    ...cards,
    ...placeholders,
    ...bands.map(({ heading }) => heading),
    ...dividers.flatMap(({ label }) => label ?? []),
    ...(layout.instances ?? []),
    ...[bar, clients, legend, layout.console ?? null].filter((box) => box !== null),
  ];
}
