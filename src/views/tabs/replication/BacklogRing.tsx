import { formatBytes, formatInteger } from '../../../charts/formatQuantity.ts';
import {
  placeOnRing,
  ringPath,
  spreadNames,
  type Ring,
} from '../../../charts/replication/placeOnRing.ts';
import { useT } from '../../../i18n/useT.ts';
import type { StreamReplicaView, StreamView } from '../../../protocol/replication/StreamView.ts';
import { selectNode } from '../../../store/selection.ts';
import styles from './BacklogRing.module.css';

const RING: Ring = { centre: 130, radius: 78, outerRadius: 106 };
const SIZE = 2 * RING.centre;
/** The margin above and below the backlog ring, where no labels are drawn. */
const MARGIN = 8;

interface BacklogRingProps {
  readonly stream: StreamView;
  readonly nameOf: (node: number) => string;
}

/**
 * Draws the replication backlog as a ring, with the newest byte at the top. A solid arc shows the
 * data sent for the last PSYNC, and a dotted outer arc shows data that has been overwritten.
 */
export function BacklogRing({ stream, nameOf }: BacklogRingProps) {
  const t = useT();
  const { firstByte, newestByte, backlogBytes, master, replicas } = stream;
  const kept = Math.min(1, (newestByte + 1 - firstByte) / backlogBytes);
  const places = replicas.map((follower) => ({
    follower,
    ...placeOnRing(RING, stream, nextByteOf(follower)),
  }));
  const tail = Math.max(0, ...places.map(({ isGone, turns }) => (isGone ? turns : 0)));
  const size = formatBytes(backlogBytes);
  const names = spreadNames(RING, places);
  return (
    <figure
      className={styles.figure}
      aria-label={t('replication.ring', { size, newest: formatInteger(newestByte) })}
    >
      <svg className={styles.ring} viewBox={`0 ${MARGIN} ${SIZE} ${SIZE - 2 * MARGIN}`} aria-hidden>
        <circle cx={RING.centre} cy={RING.centre} r={RING.radius} className={styles.free} />
        <path d={ringPath(RING, RING.radius, 0, kept)} className={styles.kept} />
        {places.map(({ follower, isGone, turns }) =>
          isGone ? null : (
            <path
              key={follower.node}
              d={ringPath(RING, RING.radius, 0, turns)}
              className={styles.missed}
            />
          ),
        )}
        {tail > 0 && (
          <path
            d={ringPath(RING, RING.outerRadius, Math.max(0, tail - 0.6), tail)}
            className={styles.gone}
          />
        )}
        <path
          d={`M${RING.centre} ${RING.centre - RING.radius - 15}v30`}
          className={styles.newest}
        />
        <text x={RING.centre} y={RING.centre - 6} className={styles.master}>
          {nameOf(master)}
        </text>
        <text x={RING.centre} y={RING.centre + 12}>
          {t('replication.backlog', { size })}
        </text>
        <text x={RING.centre} y={RING.centre + 27} className={styles.faint}>
          {t('replication.oneTurn')}
        </text>
        {places.map(({ follower: { node }, x, y, isGone }, at) => {
          const name = names[at] ?? { x, y };
          return (
            <g
              key={node}
              className={styles.replica}
              data-gone={isGone || undefined}
              onClick={() => selectNode(node)}
            >
              <path d={`M${x} ${y}L${name.x} ${name.y}`} />
              <circle cx={name.x} cy={name.y} r={14} />
              <text x={name.x} y={name.y + 4}>
                {nameOf(node)}
              </text>
            </g>
          );
        })}
      </svg>
    </figure>
  );
}

/**
 * Returns a replica's position in the backlog, which is the next byte to send. During a full sync,
 * it is the offset that the replica requested, or 0.
 */
function nextByteOf({ sentByte, verdict }: StreamReplicaView): number {
  if (sentByte >= 0) return sentByte + 1;
  return verdict?.fullReason === 'beforeBacklog' ? verdict.askedByte : 0;
}
