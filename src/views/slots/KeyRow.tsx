import type { SlotSide } from '../../protocol/SlotMigration.ts';
import { useRun } from '../../store/run.ts';
import { ShardSwatch } from '../../ui/ShardSwatch.tsx';
import { markOf } from '../crowd/markOf.ts';
import styles from './KeyRow.module.css';

/** More are a number. */
const SHOWN = 16;

interface KeyRowProps {
  readonly title: string;
  readonly sides: readonly SlotSide[];
  /** Nodes that had keys before keep their place, empty as they are. */
  readonly former?: readonly SlotSide[];
}

/** A square for each key, node by node: one look tells who has them. */
export function KeyRow({ title, sides, former = sides }: KeyRowProps) {
  const cards = useRun((run) => run.summary?.nodes);
  return (
    <p className={styles.row}>
      <span className={styles.title}>{title}</span>
      {former.map(({ node }) => {
        const keyCount = sides.find((side) => side.node === node)?.keyCount ?? 0;
        const mark = markOf(cards?.[node]?.shard ?? -1);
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
