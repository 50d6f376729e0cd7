import { bottomOf, rightOf, type Box } from '../../../charts/cards/Box.ts';
import { extentOf } from '../../../charts/slots/slotSegments.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import type { MapRange } from './CardsModel.ts';
import styles from './Clients.module.css';
import { styleOf } from './styleOf.ts';
import { useSession } from '../../../store/session/context.ts';

/** The copy of the map on the screen, as shares of the laptop's size. */
const COPY = { x: 0.62, y: 0.13, width: 0.15, height: 0.58 };
/** The copy is too small for more ranges. */
const RANGES_MAX = 24;

interface MapOwnerProps {
  readonly card: Box;
  readonly laptop: Box;
  readonly map: Box;
  readonly ranges: readonly MapRange[];
  readonly isFailing: true | undefined;
}

/** One client with the slot map on its screen, of which the card's map is an enlargement. No proxy holds the map. */
export function MapOwner({ card, laptop, map, ranges, isFailing }: MapOwnerProps) {
  const session = useSession();
  const { x, y, width, height } = laptop;
  const isLeft = map.x > x;
  const copy = {
    x: x + width * (isLeft ? COPY.x : 1 - COPY.x - COPY.width),
    y: y + height * COPY.y,
    width: width * COPY.width,
    height: height * COPY.height,
  };
  const near = isLeft ? rightOf(copy) : copy.x;
  const far = isLeft ? map.x : rightOf(map);
  return (
    <svg
      className={styles.owner}
      style={styleOf(card)}
      viewBox={`${card.x} ${card.y} ${card.width} ${card.height}`}
      data-failing={isFailing}
      aria-hidden
    >
      <path
        className={styles.beam}
        d={`M${near} ${copy.y}L${far} ${map.y + 0.3}V${bottomOf(map) - 0.3}L${near} ${bottomOf(copy)}Z`}
      />
      <rect x={x + width * 0.1} y={y} width={width * 0.8} height={height * 0.84} rx={0.35} />
      <path d={`M${x} ${bottomOf(laptop)}h${width}`} />
      {(ranges.length > RANGES_MAX
        ? ranges.filter((_, at) => at % Math.ceil(ranges.length / RANGES_MAX) === 0)
        : ranges
      ).map((range, at) => {
        const top = (copy.height * extentOf(range).left) / 100;
        return (
          <rect
            key={at}
            className={styles.copy}
            style={hueOfShard(session, range.shard)}
            {...copy}
            y={copy.y + top}
            height={copy.height - top}
          />
        );
      })}
    </svg>
  );
}
