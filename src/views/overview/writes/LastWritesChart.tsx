import { useEffect, useRef, useState, type KeyboardEvent, type SyntheticEvent } from 'react';
import { useT } from '../../../i18n/useT.ts';
import { requestOrNotify } from '../../../store/actions.ts';
import { isLessonOpen, lessonStore } from '../../../store/lesson/lesson.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { runStore, useRun } from '../../../store/run.ts';
import { seek } from '../../../store/time/seek.ts';
import { Chart } from '../../chart/Chart.tsx';
import { hueOfShard } from '../../chart/hueOf.ts';
import { cellAfterKey, gridOf, type PlacedCell } from './cellCursor.ts';
import { followShard } from './followShard.ts';
import type { HeldCells } from './holdCells.ts';
import styles from './LastWrites.module.css';
import { useHeldCells } from './useHeldCells.ts';
import { WriteRows } from './WriteRows.tsx';
import { describeCell, describeOmissions } from './writeWords.ts';

/** The last acknowledged writes of one shard, as a row of cells for each of its nodes. */
export function LastWritesChart() {
  const t = useT();
  const nameOf = useNameOf();
  const area = useRef<HTMLDivElement>(null);
  const held = useHeldCells(area);
  const letter = useRun(({ summary }) => summary?.shards[held?.writes.shard ?? 0]?.letter ?? '');
  const [activeId, setActiveId] = useState<string>();
  useEffect(followShard, []);
  const grid = gridOf(held?.writes.rows ?? []);
  const cellWith = (id: string | undefined): PlacedCell | undefined =>
    grid.flat().find((one) => one.id === id);
  const cellAt = ({ target }: SyntheticEvent): PlacedCell | undefined =>
    cellWith((target as Element).id);
  const active = cellWith(activeId);
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = cellAfterKey(grid, activeId, event.key);
    if (next !== undefined) setActiveId(next.id);
    else if (event.key === 'Enter') goTo(active);
    else return;
    event.preventDefault();
  };
  const note = active
    ? describeCell(t, active.cell, nameOf(active.row.node))
    : t(grid.length > 0 ? 'overview.writesNote' : 'overview.noWrites');
  return (
    <Chart testId="last-writes" title={t('overview.lastWrites', { letter })} note={note}>
      {held !== null && grid.length > 0 && (
        <div
          className={styles.writes}
          style={hueOfShard(held.writes.shard)}
          data-sampled={held.isSampled}
        >
          <div
            ref={area}
            className={styles.rows}
            // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a select cannot be drawn as cells
            role="listbox"
            tabIndex={0}
            aria-label={t('overview.writesHelp')}
            aria-activedescendant={active?.id}
            onKeyDown={onKeyDown}
            onPointerOver={(event) => setActiveId(cellAt(event)?.id)}
            onPointerLeave={({ pointerType }) => pointerType === 'touch' || setActiveId(undefined)}
            onClick={(event) => goTo(cellAt(event))}
          >
            <WriteRows writes={held.writes} activeId={active?.id} />
          </div>
          <Caption {...held} />
        </div>
      )}
    </Chart>
  );
}

function Caption({ writes, isSampled }: HeldCells) {
  const t = useT();
  const hint = writes.isForked ? t('overview.forked') : t('overview.dashed');
  const remark = describeOmissions(t, writes) || (isSampled ? t('overview.sampled') : '');
  return (
    <p className={styles.caption} data-forked={writes.isForked || undefined}>
      <span>{hint}</span> <span>{remark}</span>
    </p>
  );
}

/** Pauses the run at the moment when a write was acknowledged. */
function goTo(placed: PlacedCell | undefined): void {
  // A simulation with real clients cannot be rewound, and a lesson controls its own time.
  if (placed === undefined || runStore.getState().isLive || isLessonOpen(lessonStore.getState()))
    return;
  void requestOrNotify('transport.pause', null);
  seek(placed.cell.ackedAtUs);
}
