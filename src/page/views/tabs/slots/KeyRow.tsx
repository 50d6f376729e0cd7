import type { SlotSide } from '../../../../model/protocol/SlotMigration.ts';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import { markOf } from '../../shared/largeCluster/markOf.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './KeyRow.module.css';

/** Maximum number of keys to draw. The remaining keys are shown as a count. */
const SHOWN = 16;

interface KeyRowProps {
  readonly title: string;
  readonly sides: readonly SlotSide[];
  /**
   * The slot's keys on each node at an earlier stage of the migration. A node that had keys then
   * keeps its position in the row, even if it has none now.
   */
  readonly previous?: readonly SlotSide[];
}

/** Draws a square for each key, grouped by node. */
export function KeyRow({ title, sides, previous = sides }: KeyRowProps) {
  const session = useSession();
  const cards = useRun((run) => run.summary?.nodes);
  return (
    <p className={styles.row}>
      <span className={styles.title}>{title}</span>
      {previous.map(({ node }) => {
        const keyCount = sides.find((side) => side.node === node)?.keyCount ?? 0;
        const mark = markOf(session, cards?.[node]?.originalShard ?? -1);
        return (
          <span key={node} className={styles.side}>
            <strong>{cards?.[node]?.name}</strong>
            {Array.from({ length: Math.min(SHOWN, keyCount) }, (_, at) => (
              <ShardSwatch key={at} {...mark} isKey size={9} />
            ))}
            <span className={styles.count}>{keyCount}</span>
          </span>
        );
      })}
    </p>
  );
}
