import { Fragment } from 'react';
import { useT } from '../../../i18n/useT.ts';
import type { LastWrites, WriteCell, WriteRow } from '../../../protocol/LastWrites.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { cellId } from './cellCursor.ts';
import styles from './LastWrites.module.css';
import { cellLabel, describeCell, rowCount, rowName } from './writeWords.ts';

interface RowsProps {
  readonly writes: LastWrites;
  /** The ID of the cell under the pointer or the keyboard's cursor. */
  readonly activeId: string | undefined;
}

export function WriteRows({ writes, activeId }: RowsProps) {
  const t = useT();
  const nameOf = useNameOf();
  return writes.rows.map((row) => {
    const [name, count] = [rowName(t, row, nameOf(row.node)), rowCount(t, row)];
    const isUnsafe = row.lost + row.atRisk > 0;
    return (
      <div
        key={`${row.node}/${row.kind}`}
        className={styles.row}
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an optgroup needs a select
        role="group"
        aria-label={`${name} ${count}`}
        data-kind={row.kind}
      >
        <b aria-hidden>{name}</b>
        {writes.isForked && (
          <Cells row={row} cells={row.shared} part="shared" activeId={activeId} />
        )}
        <Cells
          row={row}
          cells={row.cells}
          part={writes.isForked ? 'own' : 'all'}
          activeId={activeId}
        />
        <span className={styles.count} data-unsafe={isUnsafe || undefined} aria-hidden>
          {count}
        </span>
      </div>
    );
  });
}

interface CellsProps extends Pick<RowsProps, 'activeId'> {
  readonly row: WriteRow;
  readonly cells: readonly WriteCell[];
  readonly part: 'all' | 'shared' | 'own';
}

function Cells({ row, cells, part, activeId }: CellsProps) {
  const t = useT();
  const name = useNameOf()(row.node);
  return (
    <div className={styles.cells} data-part={part}>
      {cells.map((cell) => (
        <Fragment key={cell.serial}>
          {cell.followsGap && <i aria-hidden>…</i>}
          <span
            id={cellId(row, cell)}
            className={styles.cell}
            // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an option needs a select
            role="option"
            aria-selected={cellId(row, cell) === activeId}
            title={describeCell(t, cell, name)}
            aria-label={describeCell(t, cell, name)}
            data-status={cell.status}
            data-held={cell.isHeld}
            data-typed={cell.isTyped || undefined}
          >
            <span style={{ ['--digits' as string]: cellLabel(cell.number).length }}>
              {cellLabel(cell.number)}
            </span>
          </span>
        </Fragment>
      ))}
    </div>
  );
}
