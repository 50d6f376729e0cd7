/**
 * The shapes from which the questions' thumbnails are composed, and the functions that keep a row of
 * their table short. A position is the centre of a shape, unless it is part of a `Box`.
 */

export const THUMBNAIL_WIDTH = 288;
export const THUMBNAIL_HEIGHT = 140;
/** The number of bars in a node that has every key. */
export const KEY_BARS = 9;

type Position = readonly [x: number, y: number];
type Box = readonly [left: number, top: number, width: number, height: number];
/** The name of a node, a Sentinel, a tag or a card in the same thumbnail, or a position. */
export type ThumbnailAnchor = string | Position;

/** A shard's letter selects its colour. A `down` lane has no running master, and a `grey` one rejects commands. */
type LaneLook = 'A' | 'B' | 'C' | 'D' | 'down' | 'grey';
type NodeLook = 'master' | 'replica' | 'stopped';
/** `stream` has the colour of the node at which it starts. `stream` and `message` have an arrowhead. */
type LinkLook = 'stream' | 'message' | 'vote' | 'idle' | 'broken' | 'suspected';
type PileLook = 'writes' | 'atRisk' | 'lost' | 'absent' | 'requests';
type TagLook = 'client' | 'message' | 'error' | 'suspicion' | 'label';
export type ThumbnailIcon =
  | 'suspects'
  | 'vote'
  | 'leader'
  | 'rejects'
  | 'no'
  | 'restarted'
  | 'timer'
  | 'waits'
  | 'disk'
  | 'log';

interface ShapeFields {
  readonly lane: { look: LaneLook; box: Box };
  /** A file, a buffer or a client. A card without a name groups other shapes, as a machine does. */
  readonly card: { name: string; box: Box };
  /** A node without `keys` is drawn small. */
  readonly node: { name: string; look: NodeLook; at: Position; keys: number | 'big' | undefined };
  readonly sentinelNode: { name: string; at: Position; isStopped: boolean };
  readonly link: { from: ThumbnailAnchor; to: ThumbnailAnchor; look: LinkLook };
  /** `at` is the first item. The rows grow upwards. */
  readonly pile: { look: PileLook; at: Position; count: number; perRow: number };
  readonly tag: { name: string; look: TagLook; at: Position };
  readonly icon: { look: ThumbnailIcon; at: Position; size: number };
  /** Each letter of `owners` is an equal share of the slots. The longer side of the box is divided. */
  readonly slots: { owners: string; box: Box };
  readonly gauge: { share: number; box: Box };
  /** A network partition. */
  readonly gap: { x: number };
  /** A consistent hash ring. */
  readonly ring: { at: Position };
  /** Three lanes that begin at the ranges of a client's slot map. */
  readonly bands: { map: Box };
}

export type ShapeOf<Kind extends keyof ShapeFields> = Readonly<{ kind: Kind } & ShapeFields[Kind]>;
export type ThumbnailShape = { [Kind in keyof ShapeFields]: ShapeOf<Kind> }[keyof ShapeFields];

export function lane(
  look: LaneLook,
  box: Box = [0, 0, THUMBNAIL_WIDTH, THUMBNAIL_HEIGHT],
): ThumbnailShape {
  return { kind: 'lane', look, box };
}

/** Stacks lanes of equal height. */
export function lanes(looks: readonly LaneLook[], left = 0): readonly ThumbnailShape[] {
  const step = (THUMBNAIL_HEIGHT + 4) / looks.length;
  return looks.map((look, at) => lane(look, [left, at * step, THUMBNAIL_WIDTH - left, step - 4]));
}

function nodeOf(look: NodeLook) {
  return (name: string, x: number, y: number, keys?: number | 'big'): ThumbnailShape => ({
    kind: 'node',
    name,
    look,
    at: [x, y],
    keys,
  });
}

export const master = nodeOf('master');
export const replica = nodeOf('replica');
export const stopped = nodeOf('stopped');

export function sentinel(name: string, x: number, y: number, look?: 'stopped'): ThumbnailShape {
  return { kind: 'sentinelNode', name, at: [x, y], isStopped: look === 'stopped' };
}

export function card(name: string, box: Box): ThumbnailShape {
  return { kind: 'card', name, box };
}

export function link(
  from: ThumbnailAnchor,
  to: ThumbnailAnchor,
  look: LinkLook = 'message',
): ThumbnailShape {
  return { kind: 'link', from, to, look };
}

export function pile(look: PileLook, at: Position, count: number, perRow = count): ThumbnailShape {
  return { kind: 'pile', look, at, count, perRow };
}

export function tag(name: string, x: number, y: number, look: TagLook = 'message'): ThumbnailShape {
  return { kind: 'tag', name, look, at: [x, y] };
}

export function label(name: string, x: number, y: number): ThumbnailShape {
  return tag(name, x, y, 'label');
}

/** The name of a client, which is the only word that a thumbnail translates. */
export const CLIENT = 'Client';

export function client(x: number, y: number): ThumbnailShape {
  return tag(CLIENT, x, y, 'client');
}

export function icon(look: ThumbnailIcon, x: number, y: number, size = 22): ThumbnailShape {
  return { kind: 'icon', look, at: [x, y], size };
}

export function slots(owners: string, box: Box): ThumbnailShape {
  return { kind: 'slots', owners, box };
}

export function gauge(share: number, box: Box): ThumbnailShape {
  return { kind: 'gauge', share, box };
}

/** A node's name begins with the letter of its shard. */
export function shardOfName(name: string): number {
  return name.charCodeAt(0) - 'A'.charCodeAt(0);
}
