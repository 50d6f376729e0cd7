import { useState } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { hoverNode, selectionStore, selectEvent, selectNode } from '../../../store/selection.ts';
import { DrawnSlider } from '../../../ui/DrawnSlider.tsx';
import { LiveCanvas } from '../../shared/live/LiveCanvas.tsx';
import { pointerOnDrawing, SMALL_TEXT_PX } from '../../../ui/textScale.ts';
import styles from './BeliefMatrix.module.css';
import { beliefTableStore, useBeliefTable } from './beliefTable.ts';
import type { BeliefTable } from './beliefTable.ts';
import { drawMatrix } from './drawMatrix.ts';
import { cellAt, matrixSize, matrixSpace } from './matrixSpace.ts';
import { shortLabels } from './shortLabels.ts';
import { useBeliefWords } from './useBeliefWords.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { traceStore } from '../../../store/trace.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

interface Cell {
  readonly row: number;
  readonly column: number;
}

/**
 * The failure detection matrix. Each row shows one node's view of the other nodes, which are the
 * columns. Hovering describes a cell, and a click or Enter opens the event that set it.
 */
export function BeliefMatrix() {
  const session = useSession();
  const t = useT();
  const [cell, setCell] = useState<Cell | null>(null);
  const count = useBeliefTable((table) => table?.order.length ?? 0);
  const size = matrixSize(count);
  const table = useBeliefTable((now) => now);
  const { nameOf, cellText } = useBeliefWords();
  const text =
    cell === null || table === null ? t('gossip.axes') : cellText(table, cell.row, cell.column);
  const onPointer = (event: PointerEvent<HTMLDivElement>): void => {
    const { x, y, width } = pointerOnDrawing(event.currentTarget, event);
    const found = cellAt(matrixSpace(width, count), x, y);
    if (found?.row === cell?.row && found?.column === cell?.column) return;
    setCell(found);
    hoverNode(session, found === null ? null : (table?.order[found.column] ?? null));
  };
  const onKey = ({ key }: KeyboardEvent): boolean => {
    const next = moveCell(cell, key, count);
    if (key === 'Enter' && cell !== null) open(session, table, cell);
    else if (next === null) return false;
    else setCell(next);
    return true;
  };
  return (
    <div className={styles.matrix}>
      <div className={styles.scroll}>
        <DrawnSlider
          className={styles.surface}
          label={t('gossip.matrix')}
          help={t('gossip.help')}
          min={0}
          max={Math.max(0, count * count - 1)}
          value={cell === null ? 0 : cell.row * count + cell.column}
          valueText={text}
          onValue={(at) => setCell({ row: Math.floor(at / count), column: at % count })}
          onKey={onKey}
        >
          <div
            className={styles.pointer}
            style={{ minWidth: scaled(size.width), minHeight: scaled(size.height) }}
            onPointerDown={onPointer}
            onPointerMove={onPointer}
            onPointerLeave={() => {
              setCell(null);
              hoverNode(session, null);
            }}
            onPointerUp={() => cell !== null && open(session, table, cell)}
          >
            <LiveCanvas
              hasText
              className={styles.layer}
              stamp={() => {
                const version = beliefTableStore.get(session).table?.version;
                return `${text}/${version}/${cell?.row}/${cell?.column}/${selectionStore.get(session).node}`;
              }}
              draw={(surface) => {
                const now = beliefTableStore.get(session).table;
                if (now === null) return;
                const { node: selected } = selectionStore.get(session);
                const labels = shortLabels(now.order.map(nameOf));
                const labelOf = (at: number): string => labels[at] ?? '';
                drawMatrix(session, surface, { table: now, t, labelOf, selected, focused: cell });
              }}
            />
          </div>
        </DrawnSlider>
      </div>
      <output className={styles.readout}>{text}</output>
    </div>
  );
}

/** Converts a length in the drawing to a CSS length that grows with the text. */
function scaled(px: number): string {
  return `calc(${px / SMALL_TEXT_PX} * var(--text-small))`;
}

function open(session: RunSession, table: BeliefTable | null, { row, column }: Cell): void {
  const observer = table?.order[row];
  const subject = table?.order[column];
  if (observer !== undefined && subject !== undefined) openBelief(session, observer, subject);
}

/** Returns the cell that an arrow key moves to, or null for any other key. */
function moveCell(from: Cell | null, key: string, count: number): Cell | null {
  const steps: Readonly<Record<string, readonly [number, number]>> = {
    ArrowUp: [-1, 0],
    ArrowDown: [1, 0],
    ArrowLeft: [0, -1],
    ArrowRight: [0, 1],
  };
  const step = steps[key];
  if (step === undefined) return null;
  if (from === null) return { row: 0, column: 0 };
  const clamp = (at: number): number => Math.min(count - 1, Math.max(0, at));
  return { row: clamp(from.row + step[0]), column: clamp(from.column + step[1]) };
}

const BELIEF_EVENTS: ReadonlySet<string> = new Set([
  'node.pfail',
  'node.pfailCleared',
  'node.fail',
  'node.failCleared',
  'node.handshakeDone',
  'node.met',
]);

/**
 * Selects the trace event that set a cell of the matrix, which is the latest event of the row's
 * node about the column's node.
 */
function openBelief(session: RunSession, observer: number, subject: number): void {
  selectNode(session, observer);
  const { list } = traceStore.get(session);
  for (let at = list.firstIndexAt(runClock(session).nowUs + 1) - 1; at >= 0; at--) {
    const event = list.events[at];
    if (event === undefined || event.node !== observer || !BELIEF_EVENTS.has(event.kind)) continue;
    if (event.facts['subject'] === subject) return selectEvent(session, event.seq);
  }
}
