/**
 * Lays out the topology of a Sentinel deployment, with the Sentinels in a row above the monitored
 * nodes. A single master is placed between its clients and its replicas.
 */
import {
  detailOf,
  halfBox,
  labelLines,
  labelPx,
  layoutStage,
  radiusMax,
  type NodePosition,
  type StageLayout,
  type StageShard,
} from './stageLayout.ts';

/** Height of the Sentinel row, including its labels. */
const ROW_SHARE = 0.29;
const ROW_MIN_PX = 96;
const ROW_MAX_PX = 190;
/** Padding above the Sentinel row, and space for the labels below it, in px. */
const TOP_PX = 10;
const WORDS_PX = 22;
/** Maximum distance between Sentinels, so that they still look like a group. */
const STRIDE_MAX_PX = 250;
/**
 * Outer radius of the ring and vote gauge around a Sentinel, as a multiple of the radius of its
 * circle.
 */
const REACH = 1.5;
/**
 * A Sentinel is drawn smaller than a master because it holds no data, but large enough for its ring
 * and gauge.
 */
const BESIDE_MASTER = 0.78;
const READABLE = 22;
const RADIUS_MIN = 6;
/** Horizontal positions of the clients, master and replicas, as fractions of the width. */
const COLUMNS = { clients: 0.115, master: 0.43, replicas: 0.78 } as const;
const WIDTH_MAX = 1_000;
/** Space for two lines of text below a master that is marked as down. */
const VERDICT_PX = 44;

export function layoutWithSentinels(
  shards: readonly StageShard[],
  sentinels: readonly number[],
  width: number,
  height: number,
): StageLayout {
  const [first] = shards;
  const isOneShard = shards.length === 1 && (first?.nodes.length ?? 0) > 2 && height >= ROW_MIN_PX;
  if (sentinels.length === 0 && first !== undefined && isOneShard) {
    const row = layoutOnly(first, width, height);
    if (row.detail === 'full')
      return { ...row, places: row.places.toSorted((a, b) => a.index - b.index) };
  }
  if (sentinels.length === 0 || first === undefined || height < ROW_MIN_PX * 2)
    return layoutStage([...shards, { shard: -1, nodes: sentinels }], width, height);
  const rowPx = Math.max(ROW_MIN_PX, Math.min(ROW_MAX_PX, height * ROW_SHARE));
  const below =
    shards.length === 1
      ? layoutOnly(first, width, height - rowPx)
      : layoutStage(shards, width, height - rowPx);
  const largest = Math.max(...below.places.map((place) => place.radius));
  const row = layoutRow(sentinels, width, rowPx, Math.max(READABLE, largest * BESIDE_MASTER));
  const moved = below.places.map((place) => ({ ...place, y: place.y + rowPx }));
  return {
    ...below,
    height,
    places: [...moved, ...row].toSorted((a, b) => a.index - b.index),
    clients: { x: below.clients.x, y: below.clients.y + rowPx },
  };
}

function layoutRow(
  sentinels: readonly number[],
  width: number,
  rowPx: number,
  radiusWanted: number,
): readonly NodePosition[] {
  const stride = Math.min(STRIDE_MAX_PX, width / sentinels.length);
  const room = Math.min(rowPx - TOP_PX - WORDS_PX, stride - 4) / 2 / REACH;
  const radius = Math.max(RADIUS_MIN, Math.min(radiusWanted, room));
  return sentinels.map((index, at) => ({
    index,
    shard: -1,
    x: width / 2 + (at - (sentinels.length - 1) / 2) * stride,
    y: (rowPx + TOP_PX - WORDS_PX) / 2,
    radius,
  }));
}

/** Lays out a single shard, with its replicas in a column beside the master. */
function layoutOnly({ shard, nodes }: StageShard, width: number, height: number): StageLayout {
  const [master = 0, ...replicas] = nodes;
  const radius = largestRadius(replicas.length, width, height);
  const span = Math.min(width, WIDTH_MAX);
  const xOf = (column: keyof typeof COLUMNS): number => width / 2 + (COLUMNS[column] - 0.5) * span;
  const stride = (height - 4) / Math.max(1, replicas.length);
  const half = halfBox(radius);
  const lift = (half.down - half.up) / 2;
  const masterY = (height - VERDICT_PX / 2) / 2;
  return {
    width,
    height,
    places: [
      { index: master, shard, x: xOf('master'), y: masterY, radius },
      ...replicas.map((index, at) => ({
        index,
        shard,
        x: xOf('replicas'),
        y: stride * (at + 0.5) - lift,
        radius: radius * 0.86,
      })),
    ],
    clients: { x: xOf('clients'), y: masterY },
    detail: detailOf(radius),
    arrangement: 'row',
    labelPx: labelPx(radius),
    labelLines: labelLines(radius * 0.86),
    wordScale: 1,
  };
}

function largestRadius(replicas: number, width: number, height: number): number {
  for (let radius = radiusMax(width, height + ROW_MAX_PX); radius > RADIUS_MIN; radius--) {
    const { up, down } = halfBox(radius * 0.86);
    const isFree = (up + down) * replicas <= height - 4;
    const hasWords = radius * REACH * 2 + VERDICT_PX <= height;
    if (isFree && hasWords && radius * REACH * 4 <= width * 0.6) return radius;
  }
  return RADIUS_MIN;
}
