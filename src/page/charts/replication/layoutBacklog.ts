/** Places a backlog, its writes and the replicas' pins on one scale of bytes, as shares of the width. */
import type { SourceStream } from '../../../model/protocol/replication/CatchUpView.ts';

/** The master's card covers the width from here on. To its left is the stream that it no longer has. */
export const CARD_START = 0.36;
const WINDOW_INSET = 0.02;
/** The place of the newest byte. The arrow of the new writes follows it. */
export const STREAM_END = 0.94;
/** Redis trims the backlog in blocks of this size, so it can exceed its limit by as much. */
const BLOCK_BYTES = 16_384;
/** A narrower square would be too thin to see on a laptop. */
const SQUARE_MIN = 1 / 300;
/** The labels of two pins need this distance to share a row on a phone. */
const LABEL_WIDTH = 0.4;
const SAME_PLACE = 0.01;

export interface Span {
  readonly start: number;
  readonly width: number;
}

export interface BacklogScale {
  /** Offsets that are too old for the width are placed at 0. */
  readonly placeOf: (offset: number) => number;
  readonly spanOf: (from: number, to: number) => Span;
  /** The offset before the backlog's first byte. */
  readonly windowOffset: number;
  /** The room that the backlog has not used yet. It is cut off at the card's edge if it is wider. */
  readonly free: Span | null;
  /** Whether a typical write is wide enough to be a square. */
  readonly hasSquares: boolean;
}

/**
 * While the backlog fills, the scale changes in steps, so that the window visibly grows. The window
 * takes at most half of the width until the whole backlog fits, so that it does not look full.
 */
export function scaleBacklog(stream: SourceStream, start = CARD_START): BacklogScale {
  const windowStart = start + WINDOW_INSET;
  const { offset, backlogBytes, writes = [] } = stream;
  const heldBytes = stream.heldBytes ?? 0;
  const stepBytes = 2 * 2 ** Math.ceil(Math.log2(Math.max(heldBytes, 256)));
  const roomBytes = Math.max(heldBytes, Math.min(stepBytes, backlogBytes + BLOCK_BYTES));
  const perByte = (STREAM_END - windowStart) / roomBytes;
  const placeOf = (at: number): number => Math.max(0, STREAM_END - (offset - at) * perByte);
  const sizes = writes.map(({ bytes }) => bytes).toSorted((a, b) => a - b);
  const typicalBytes = sizes[sizes.length >> 1] ?? Infinity;
  const freeStart = Math.max(windowStart, placeOf(offset - backlogBytes));
  const hasRoom = stream.heldBytes !== null && heldBytes < backlogBytes;
  return {
    free: hasRoom ? { start: freeStart, width: placeOf(offset - heldBytes) - freeStart } : null,
    placeOf,
    spanOf: (from, to) => ({ start: placeOf(from), width: placeOf(to) - placeOf(from) }),
    windowOffset: offset - heldBytes,
    hasSquares: stream.writes !== undefined && typicalBytes * perByte >= SQUARE_MIN,
  };
}

export interface Pin {
  readonly name: string;
  readonly offset: number;
}

export interface PlacedPin {
  readonly names: readonly string[];
  readonly place: number;
  /** Whether the backlog has every byte after the pin. */
  readonly isInWindow: boolean;
  readonly row: number;
}

/** Merges the pins at one place, and puts labels that would overlap into different rows. */
export function placePins(pins: readonly Pin[], scale: BacklogScale): readonly PlacedPin[] {
  const placed: PlacedPin[] = [];
  for (const { name, offset } of pins.toSorted((a, b) => b.offset - a.offset)) {
    const place = scale.placeOf(offset);
    const isInWindow = offset >= scale.windowOffset;
    const last = placed.at(-1);
    if (last?.isInWindow === isInWindow && last.place - place < SAME_PLACE) {
      placed[placed.length - 1] = { ...last, names: [...last.names, name].toSorted() };
      continue;
    }
    const near = placed.filter((other) => other.place - place < LABEL_WIDTH);
    const row = Math.max(-1, ...near.map((other) => other.row)) + 1;
    placed.push({ names: [name], place, isInWindow, row });
  }
  return placed;
}
