import { extentOf, formatSlots, type SlotState } from '../../charts/slots/slotSegments.ts';
import { textEm } from '../../charts/textEm.ts';
import type { SlotRange } from '../../protocol/SlotOwnership.ts';
import { nameAt } from '../../protocol/deployment.ts';
import type { NodeSummary } from '../../protocol/Summary.ts';
import { useRun } from '../../store/run.ts';
import { hueOfShard } from '../chart/hueOf.ts';
import styles from './SlotOwnership.module.css';

export interface BarSegment extends SlotRange {
  /**
   * The segment's style. `pale` is a faded shard colour, `healthy` represents many healthy masters,
   * and `pending` marks slots that have not yet migrated to their new owner.
   */
  readonly look: SlotState | 'pale' | 'healthy' | 'pending';
  readonly rival?: number;
}

interface SlotBarProps {
  readonly segments: readonly BarSegment[];
  readonly widthEm: number;
  readonly isMain?: boolean;
  /** Defaults to the nodes of the open run. */
  readonly nodes?: readonly NodeSummary[];
}

/**
 * A bar of all 16384 slots from left to right. Each segment shows its owner's name if it is wide
 * enough.
 */
export function SlotBar({ segments, widthEm, isMain = false, nodes }: SlotBarProps) {
  const cards = useRun((run) => nodes ?? run.summary?.nodes);
  return (
    <div className={styles.bar} data-main={isMain || undefined}>
      {segments.map((segment) => {
        const { first, owner, rival = -1, look } = segment;
        const { left, width } = extentOf(segment);
        const roomEm = (width * widthEm) / 100;
        const owners = look === 'healthy' || owner < 0 ? [] : rival < 0 ? [owner] : [owner, rival];
        const names = owners.map((node) => nameAt(cards, node));
        return (
          <div
            key={first}
            className={styles.segment}
            data-look={look}
            data-thin={roomEm < 0.6 || undefined}
            title={[formatSlots(segment), ...names].join(' ')}
            style={{
              left: `${left}%`,
              width: `${width}%`,
              ...hueOfShard(cards?.[owner]?.shard ?? -1),
            }}
          >
            {names.map((name) => (
              <b key={name}>{textEm(name, true) + 0.4 < roomEm && <span>{name}</span>}</b>
            ))}
          </div>
        );
      })}
    </div>
  );
}
