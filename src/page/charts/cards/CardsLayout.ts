/** The input and the result of laying out the picture. The input names no role, so no failover moves a node. */
import { rightOf, type Box } from './Box.ts';

export interface LaneMember {
  readonly node: number;
  /** 0 for the shard's first node, 1 for its other nodes, and more along a chain of replicas. */
  readonly depth: number;
}

export interface LaneShape {
  readonly shard: number;
  readonly members: readonly LaneMember[];
}

/** A column of the picture: a site, a machine or a side of a partition. */
export interface BandShape {
  readonly nodes: readonly number[];
  /** Its side of the partition, or 0. The columns of one side are neighbours. */
  readonly side: number;
}

export interface ClientShape {
  /** `CLIENT_END`, or an end from `clientEnds.ts`. */
  readonly end: number;
  /** `you` is the box that sends a command, and `console` lists the commands of a lesson. */
  readonly kind: 'you' | 'console' | 'clients' | 'instance' | 'application';
  /** The only side of the partition that the client reaches, or -1. */
  readonly side: number;
  readonly hasMap: boolean;
}

export interface CardsShape {
  readonly lanes: readonly LaneShape[];
  readonly bands: readonly BandShape[];
  readonly sentinels: readonly number[];
  readonly clients: readonly ClientShape[];
  /** The number of lines below the header that a server's card can fill. */
  readonly lines: number;
  /** The width of the longest name of a server, and of a Sentinel. */
  readonly nameWidth: number;
  readonly sentinelNameWidth: number;
  /** The shard whose lane has full cards even among thin lanes, or -1. */
  readonly enlarged: number;
  /** Whether a lesson step has chosen the parts, which are then drawn as large as possible. */
  readonly isStaged: boolean;
  /** Whether a card has several values for each key. */
  readonly isWide: boolean;
  readonly hasSlots: boolean;
  /** The bar above the lanes. `slotsIfNoMap` is drawn only if no client's card has room for its map. */
  readonly bar: keyof typeof BAR_HEIGHTS | 'slotsIfNoMap' | null;
  readonly hasPiles: boolean;
  /** Whether the deployment counts reports and votes. */
  readonly hasMeters: boolean;
  /** Whether a sentence names the slot of a key. */
  readonly hasSlotNote: boolean;
  readonly hasLoadLegend: boolean;
  readonly canAdd: boolean;
}

/** The room for piles. Unless it lies above the cards, a link runs through its middle. */
export interface PileArea extends Box {
  readonly isAbove: boolean;
}

export interface PlacedCard extends Box {
  readonly node: number;
  /** The index of its lane, or -1 for a Sentinel. */
  readonly lane: number;
  readonly lines: number;
  /** The room for its meter and badges. Without it, they are in the card's header. */
  readonly tags: Box | null;
  /** The areas on both sides. A card shares each with its neighbour. */
  readonly piles: { readonly left: PileArea | null; readonly right: PileArea | null };
}

export interface PlacedLane extends Box {
  readonly shard: number;
  /** The room for the slots that the shard owns. */
  readonly head: Box | null;
}

export interface PlacedClient extends Box, ClientShape {
  /** The edge of the lanes at which its lines arrive. */
  readonly edge: 'left' | 'right' | 'top';
  readonly map: Box | null;
  /** In a narrow picture, the part of the card that runs beside the lanes and holds the map. */
  readonly stem: Box | null;
}

export interface PlacedBand extends Box {
  /** An index into the shape's bands. Each block of lanes repeats them. */
  readonly band: number;
  readonly side: number;
  readonly heading: Box;
  /** The line above the heading of a narrow column, which takes the heading's first parts. */
  readonly title?: Box;
}

/** The gap between two sides of a partition. */
export interface Gap extends Box {
  /** The side to its right. */
  readonly side: number;
  /** Only the first gap has the button that heals the partition. */
  readonly button: Box | null;
}

/** The size of the picture in em, and the size of one em. */
export interface PictureArea {
  readonly width: number;
  readonly height: number;
  readonly fontPx: number;
}

export interface CardsLayout extends PictureArea {
  readonly cards: readonly PlacedCard[];
  readonly lanes: readonly PlacedLane[];
  /** Empty if the picture has only one column. */
  readonly bands: readonly PlacedBand[];
  readonly gaps: readonly Gap[];
  readonly clients: readonly PlacedClient[];
  readonly bar?: Box;
  /** The room for the sentence about a key's slot, or for a meter that has no other place. */
  readonly note?: Box;
  readonly loadLegend?: Box;
  readonly addMenu?: Box;
  /** Whether the lanes are thin, so that only the most important links are drawn. */
  readonly isDense: boolean;
  /** Whether the lanes stand in several blocks, to which the clients have no lines. */
  readonly hasBlocks: boolean;
  /** Whether the cards have no lines below their headers. */
  readonly isThin: boolean;
  /** How far from the cards a link runs when it goes around them. */
  readonly channel: { readonly x: number; readonly y: number };
}

export const BAR_HEIGHTS = { slots: 2.7, master: 2.1 } as const;
export const LINE_HEIGHT = 1.9;
export const TAG_HEIGHT = 1.6;

/** Every part that always has text, which arrows and their labels must avoid. */
export function obstaclesOf(layout: CardsLayout): readonly Box[] {
  const { cards, lanes, bands, clients, bar, loadLegend, addMenu } = layout;
  return [
    ...cards,
    ...clients,
    ...lanes.flatMap(({ head }) => head ?? []),
    ...bands.flatMap(({ heading, title }) => (title ? [title, heading] : heading)),
    ...[bar, loadLegend, addMenu].filter((box) => box !== undefined),
  ];
}

/** The horizontal position at which the lines and bands leave a client beside the lanes. */
export function outletOf({ edge, stem, ...card }: PlacedClient): number {
  return edge === 'left' ? rightOf(stem ?? card) : (stem ?? card).x;
}
