import type { ReactNode } from 'react';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { columnsPath } from '../../../charts/slots/slotColumns.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import { shortenToFit } from '../cards/fitCard.ts';
import { longestOf } from '../cards/Phrase.ts';
import { useFit } from '../cards/useFit.ts';
import type { ColumnsModel } from './readColumns.ts';
import type { BarSegment } from './segments.ts';
import { useSession } from '../../../store/session/context.ts';
import styles from './SlotBar.module.css';

interface ColumnsProps {
  readonly columns: ColumnsModel;
  readonly segments: readonly BarSegment[];
  readonly width: number;
}

/** The columns of a shard are one path, so that a new sample changes few attributes. */
export function Columns({ columns, segments, width }: ColumnsProps): ReactNode {
  const session = useSession();
  const { metric, shares, label, hotspot } = columns;
  const { t, measure } = useFit();
  if (label === null) return null;
  const paths = new Map<number, string>();
  for (const segment of segments) {
    const shard = segment.isMerged ? -1 : segment.shard;
    paths.set(shard, (paths.get(shard) ?? '') + columnsPath(shares, segment));
  }
  const left = (100 * (hotspot?.slot ?? 0)) / SLOT_COUNT;
  return (
    <div className={styles.columns} data-metric={metric} data-testid={`slot-${metric}`}>
      <svg viewBox={`0 0 ${SLOT_COUNT} 1`} preserveAspectRatio="none" aria-hidden>
        {Array.from(paths, ([shard, path]) => (
          <path key={shard} d={path} style={hueOfShard(session, shard)} />
        ))}
      </svg>
      <span className="visually-hidden">{`${longestOf(t, label)} `}</span>
      {hotspot && (
        <b style={left < 50 ? { left: `${left + 1.2}%` } : { right: `${101.2 - left}%` }}>
          {shortenToFit(hotspot.name, (text) => measure(text, true) < width * 0.45)}
        </b>
      )}
    </div>
  );
}
