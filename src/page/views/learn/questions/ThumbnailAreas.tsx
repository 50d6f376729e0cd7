/** The shapes of a thumbnail that fill an area. */
import { useId } from 'react';
import { hueStyle } from '../../shared/chart/hueStyle.ts';
import { useT } from '../../shared/language/useT.ts';
import { CLIENT, shardOfName, THUMBNAIL_HEIGHT, THUMBNAIL_WIDTH, type ShapeOf } from './shapes.ts';
import styles from './Thumbnail.module.css';

const SHARDS = [0, 1, 2];
/** The space between two ranges of slots. */
const RANGE_GAP = 2;

export function Lane({ look, box: [x, y, width, height] }: ShapeOf<'lane'>) {
  const id = useId();
  const area = { x, y, width, height, rx: 10 };
  if (look === 'grey') return <rect {...area} className={styles.grey} />;
  if (look !== 'down')
    return <rect {...area} className={styles.lane} style={hueStyle(shardOfName(look))} />;
  return (
    <>
      <pattern
        id={id}
        className={styles.hatch}
        width={12}
        height={12}
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <rect width={12} height={12} />
        <rect width={4} height={12} />
      </pattern>
      <rect {...area} fill={`url(#${id})`} />
    </>
  );
}

export function Card({ name, box: [x, y, width, height] }: ShapeOf<'card'>) {
  const t = useT();
  return (
    <g className={styles.card}>
      <rect {...{ x, y, width, height }} rx={9} />
      <text x={x + 9} y={y + 15}>
        {name === CLIENT ? t('questions.client') : name}
      </text>
    </g>
  );
}

export function Slots({ owners, box: [left, top, width, height] }: ShapeOf<'slots'>) {
  const isUpright = height > width;
  const share = ((isUpright ? height : width) + RANGE_GAP) / owners.length;
  return [...owners.matchAll(/(.)\1*/g)].map(({ 0: range, index }) => {
    const length = range.length * share - RANGE_GAP;
    const area = isUpright
      ? { x: left, y: top + index * share, width, height: length }
      : { x: left + index * share, y: top, width: length, height };
    const style = hueStyle(shardOfName(range));
    return <rect key={index} {...area} rx={3} className={styles.solid} style={style} />;
  });
}

export function Gauge({ share, box: [x, y, width, height] }: ShapeOf<'gauge'>) {
  const area = { x, y, height, rx: height / 2 };
  return (
    <g className={styles.gauge} data-full={share === 1 || undefined}>
      <rect {...area} width={width} />
      <rect {...area} width={width * share} />
    </g>
  );
}

export function Ring({ at: [cx, cy] }: ShapeOf<'ring'>) {
  return [...SHARDS, ...SHARDS].map((shard, at) => (
    <circle
      key={at}
      {...{ cx, cy }}
      r={40}
      className={styles.ring}
      style={hueStyle(shard)}
      pathLength={60}
      strokeDasharray="9 51"
      strokeDashoffset={-10 * at}
    />
  ));
}

export function Bands({ map: [left, top, width, height] }: ShapeOf<'bands'>) {
  const start = left + width;
  const end = start + 64;
  const middle = (start + end) / 2;
  const range = (height + RANGE_GAP) / SHARDS.length;
  const step = (THUMBNAIL_HEIGHT + 4) / SHARDS.length;
  return SHARDS.map((shard) => {
    const rangeTop = top + shard * range;
    const rangeBottom = rangeTop + range - RANGE_GAP;
    const laneTop = shard * step;
    const laneBottom = laneTop + step - 4;
    const outline =
      `M${start} ${rangeTop}C${middle} ${rangeTop} ${middle} ${laneTop} ${end} ${laneTop}` +
      `H${THUMBNAIL_WIDTH}V${laneBottom}H${end}` +
      `C${middle} ${laneBottom} ${middle} ${rangeBottom} ${start} ${rangeBottom}Z`;
    return <path key={shard} d={outline} className={styles.lane} style={hueStyle(shard)} />;
  });
}
