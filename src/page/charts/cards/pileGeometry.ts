/** The squares of a pile. Lengths are in em, from the bottom left corner, with y growing downwards. */
import { SQUARES_MAX } from '../../../model/protocol/Marks.ts';
import { clamp, type Box } from './Box.ts';

const ROW_COUNTS = [5, 4, 3, 2, 1];
const PITCH_MAX = 0.95;
/** The share of the pitch that a square fills. */
const FILL = 0.76;
/** How many times wider than its squares a merged pile can become. */
const GROWTH = { least: 1.2, most: 2.6 };

/** The scale that all piles of a picture share. */
export interface PileScale {
  readonly columns: number;
  readonly rows: number;
  /** The distance from one square to the next. */
  readonly pitch: number;
  /** The width that a merged pile approaches. */
  readonly widthMax: number;
}

/** A scale has room for one of these numbers of squares, so that it rarely changes. */
const CAPACITIES = [12, 36, SQUARES_MAX];

/** Returns the scale with the largest squares at which a pile of `count` writes fits the room. */
export function pileScaleFor(
  { width, height }: Pick<Box, 'width' | 'height'>,
  count = SQUARES_MAX,
): PileScale {
  const capacity = CAPACITIES.find((one) => one >= count) ?? SQUARES_MAX;
  const scales = ROW_COUNTS.map((rows) => {
    const columns = Math.ceil(capacity / rows);
    const pitch = Math.min(PITCH_MAX, height / rows, width / columns / GROWTH.least);
    return { columns, rows, pitch, widthMax: Math.min(width, columns * pitch * GROWTH.most) };
  });
  // Of equally large squares, a row of about twelve is the easiest to count.
  const distance = ({ columns }: PileScale): number => Math.abs(columns - 12);
  return scales.toSorted((a, b) => b.pitch - a.pitch || distance(a) - distance(b))[0] as PileScale;
}

export function pileExtent(count: number, { columns, rows, pitch, widthMax }: PileScale): Box {
  const height = Math.min(rows, Math.ceil(count / columns)) * pitch;
  const squares = Math.min(count, columns) * pitch;
  const growth = count > SQUARES_MAX ? 1 - 1 / (1 + Math.log10(count / SQUARES_MAX)) : 0;
  return { x: 0, y: -height, width: squares + growth * (widthMax - squares), height };
}

/** The column of an output buffer. It stands apart, because a replica can lack far more than its buffer holds. */
export function bufferBox(count: number, scale: PileScale, roomWidth: number): Box {
  const { rows, pitch, widthMax } = scale;
  const right = Math.min(roomWidth, widthMax + 2 * pitch);
  const width = Math.min(2 * pitch, FILL * (right - pileExtent(count, scale).width));
  return { x: right - width, y: -rows * pitch, width, height: rows * pitch };
}

/** The square of one write. In a merged pile, it lies in the top row, with the oldest at the left. */
export function squareOf(at: number, count: number, scale: PileScale): Box {
  const { columns, pitch } = scale;
  const size = { width: pitch * FILL, height: pitch * FILL };
  if (count <= SQUARES_MAX)
    return { ...size, x: (at % columns) * pitch, y: -(Math.floor(at / columns) + FILL) * pitch };
  const { y, width } = pileExtent(count, scale);
  return { ...size, x: (at / (count - 1)) * (width - size.width), y };
}

/** The boxes of the writes from `first` up to, but not including, `end`. */
export function pileBoxes(first: number, end: number, count: number, scale: PileScale): Box[] {
  if (count <= SQUARES_MAX || first === end)
    return Array.from({ length: end - first }, (_, at) => squareOf(first + at, count, scale));
  const area = pileExtent(count, scale);
  const each = area.width / count;
  return [{ ...area, x: first * each, width: (end - first) * each }];
}

/** The place of the square nearest to a point. */
export function squareAt(x: number, y: number, count: number, scale: PileScale): number {
  const column = clamp(Math.floor(x / scale.pitch), 0, scale.columns - 1);
  return clamp(Math.floor(-y / scale.pitch) * scale.columns + column, 0, count - 1);
}

export function outlinePath(boxes: readonly Box[], cornerRadius = 0): string {
  return boxes
    .map(({ x, y, width, height }) => {
      const r = Math.min(cornerRadius, width / 2, height / 2);
      const across = width - 2 * r;
      const down = height - 2 * r;
      return `M${x + r} ${y}h${across}q${r} 0 ${r} ${r}v${down}q0 ${r} ${-r} ${r}h${-across}q${-r} 0 ${-r} ${-r}v${-down}q0 ${-r} ${r} ${-r}z`;
    })
    .join('');
}

/** Divides a merged area into tiles, so that it still looks like many squares. */
export function tilesOf(box: Box, pitch: number): readonly Box[] {
  if (box.width <= pitch && box.height <= pitch) return [box];
  const columns = Math.max(1, Math.round(box.width / pitch));
  const rows = Math.max(1, Math.round(box.height / pitch));
  const across = box.width / columns;
  const down = box.height / rows;
  return Array.from({ length: columns * rows }, (_, at) => ({
    x: box.x + (at % columns) * across,
    y: box.y + (Math.floor(at / columns) + 1 - FILL) * down,
    width: across * FILL,
    height: down * FILL,
  }));
}

/** A cross in the middle of each box. */
export function strikePath(boxes: readonly Box[]): string {
  return boxes
    .map(({ x, y, width, height }) => {
      const across = width / 2;
      const down = height / 2;
      return `M${x + across / 2} ${y + down / 2}l${across} ${down}m0 ${-down}l${-across} ${down}`;
    })
    .join('');
}

/** A diagonal line through each box. */
export function hatchPath(boxes: readonly Box[]): string {
  return boxes
    .map(
      ({ x, y, width, height }) =>
        `M${x + width * 0.15} ${y + height * 0.85}l${width * 0.7} ${-height * 0.7}`,
    )
    .join('');
}
