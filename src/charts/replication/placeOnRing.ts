/**
 * Lays out the replication backlog as a ring. One full circle represents the backlog's size, the
 * newest byte is at the top, and older bytes run counter-clockwise. Offsets that are no longer in
 * the backlog lie on an outer arc that continues in the same direction.
 */
export interface RingPosition {
  readonly x: number;
  readonly y: number;
  /** Distance from the newest byte, in multiples of the backlog size, from 0 to `TURNS_MAX`. */
  readonly turns: number;
  readonly isGone: boolean;
}

export interface Ring {
  readonly centre: number;
  readonly radius: number;
  /** Radius of the outer arc, which holds the replicas whose offset is no longer in the backlog. */
  readonly outerRadius: number;
}

/**
 * Maximum drawn lag, in multiples of the backlog size. Larger lag is clamped, so that the outer arc
 * does not overlap itself.
 */
const TURNS_MAX = 1.45;

export interface RingBytes {
  readonly firstByte: number;
  readonly newestByte: number;
  readonly backlogBytes: number;
}

/** @param nextByte the offset of the first byte that the replica is missing */
export function placeOnRing(ring: Ring, bytes: RingBytes, nextByte: number): RingPosition {
  const missed = Math.max(0, bytes.newestByte + 1 - nextByte);
  const isGone = nextByte < bytes.firstByte;
  const turns = Math.min(TURNS_MAX, missed / bytes.backlogBytes);
  return { ...pointAt(ring, isGone ? ring.outerRadius : ring.radius, turns), turns, isGone };
}

function pointAt({ centre }: Ring, radius: number, turns: number): { x: number; y: number } {
  const angle = turns * 2 * Math.PI;
  return { x: centre - Math.sin(angle) * radius, y: centre - Math.cos(angle) * radius };
}

/**
 * Returns the SVG path of a counter-clockwise arc. `fromTurns` and `toTurns` are in full circles
 * and must differ by less than 1.
 */
export function ringPath(ring: Ring, radius: number, fromTurns: number, toTurns: number): string {
  const span = Math.min(0.9999, Math.max(0, toTurns - fromTurns));
  const from = pointAt(ring, radius, fromTurns);
  const to = pointAt(ring, radius, fromTurns + span);
  const isLong = span > 0.5 ? 1 : 0;
  return `M${from.x.toFixed(2)} ${from.y.toFixed(2)}A${radius} ${radius} 0 ${isLong} 0 ${to.x.toFixed(2)} ${to.y.toFixed(2)}`;
}

/** Minimum distance between replica labels, in px. Closer labels would overlap. */
const LABEL_GAP_PX = 27;

/**
 * Places each replica's label at the replica's position. If that position is taken, the label is
 * placed nearby with a leader line.
 */
export function spreadNames(
  ring: Ring,
  places: readonly RingPosition[],
): readonly { readonly x: number; readonly y: number }[] {
  const taken: { x: number; y: number }[] = [];
  for (const place of places) {
    const isFree = (one: { x: number; y: number }): boolean =>
      taken.every(({ x, y }) => Math.hypot(x - one.x, y - one.y) >= LABEL_GAP_PX);
    let spot: { x: number; y: number } = place;
    for (let step = 1; !isFree(spot) && step < 20; step++)
      spot = pointAt(ring, ring.outerRadius, place.turns + step * 0.045);
    taken.push(spot);
  }
  return taken;
}
