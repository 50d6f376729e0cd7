import { useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import { SLOT_COUNT } from '../../../base/slotCount.ts';
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import { moveSlot } from '../../../charts/slots/slotGrid.ts';
import { rangeText } from '../../../charts/slots/slotRanges.ts';
import { useT } from '../../../i18n/useT.ts';
import { countSlots } from '../../../charts/slots/slotSpans.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { runStore } from '../../../store/run.ts';
import { selectionStore, selectSlot, useSelection } from '../../../store/selection.ts';
import { DrawnSlider } from '../../../ui/DrawnSlider.tsx';
import { LiveCanvas } from '../../../ui/LiveCanvas.tsx';
import type { Surface } from '../../../ui/LiveCanvas.tsx';
import {
  largeClusterNow,
  memoizeLast,
  clusterStatusNow,
} from '../../shared/largeCluster/largeClusterNow.ts';
import { carryOut } from './carryOut.ts';
import { largeSlotPaint, outlinedOwners } from './largeSlotPaint.ts';
import { drawMoves, type MoveMarks } from './drawMoves.ts';
import { drawCells, drawSlots } from './drawSlots.ts';
import { beginSpan, extendSpan, forgetChoice, useSlotChoice } from './slotChoice.ts';
import styles from './SlotMap.module.css';
import { slotTableStore, useSlotTables } from './slotTable.ts';
import { usePreviousOwners } from './usePreviousOwners.ts';
import { useMarks } from './useMarks.ts';
import type { Moves } from './useMoves.ts';
import { useOwnerWords } from './useOwnerWords.ts';
import type { Plan } from './usePlan.ts';
import { useSlotPointer } from './useSlotPointer.ts';

/**
 * The gap between the slot map and the detail view of an open slot. The line that connects the two
 * crosses this gap.
 */
const GAP_PX = 16;

interface SlotMapProps {
  readonly plan: Plan | null;
  readonly moves: Moves;
}

/**
 * The map of all 16384 slots. Hovering describes a slot, and dragging or Shift with the arrow keys
 * selects slots to migrate.
 */
export function SlotMap({ plan, moves }: SlotMapProps) {
  const t = useT();
  const hover = useRef<number | null>(null);
  const [hovered, setHovered] = useState<number | null>(null);
  const chosen = useSelection((selection) => selection.slot);
  const version = useSlotTables((tables) => tables.version);
  const marks = useMarks(plan, moves);
  const pointer = useSlotPointer((slot) => {
    hover.current = slot;
    setHovered(slot);
  });
  const { cellText, nameOf } = useOwnerWords();
  return (
    <div className={styles.map}>
      <Readout slot={hovered ?? chosen} />
      <DrawnSlider
        className={styles.surface}
        label={t('slots.map')}
        help={t('slots.mapHelp')}
        min={0}
        max={SLOT_COUNT - 1}
        value={chosen ?? 0}
        valueText={chosen === null ? t('slots.cellHint') : cellText(chosen)}
        onValue={selectSlot}
        onKey={(event) => onKey(event, plan)}
      >
        <div className={styles.pointer} {...pointer}>
          <LiveCanvas
            hasText
            className={styles.layer}
            subscribe={onFrame}
            stamp={() => `${version}/${clusterStamp()}/${nameOf(-1)}`}
            draw={(surface) => drawTable(surface, nameOf)}
          />
          <LiveCanvas
            hasText
            className={styles.wide}
            subscribe={onFrame}
            stamp={() => JSON.stringify(marks)}
            draw={(surface) => drawMoves(surface, marks, GAP_PX)}
          />
          <LiveCanvas
            hasText
            className={styles.layer}
            subscribe={onFrame}
            stamp={() => `${cursorOf(marks)}/${hover.current}`}
            draw={(surface) => drawCells(surface, cursorOf(marks), hover.current)}
          />
        </div>
      </DrawnSlider>
    </div>
  );
}

/**
 * Returns the selected slot, or null if a range is selected, because a range is marked by its own
 * handles.
 */
function cursorOf({ chosen }: MoveMarks): number | null {
  const { slot } = selectionStore.getState();
  return countSlots(chosen) > 1 ? null : slot;
}

/** Describes the slot under the pointer, or else the selected slot. */
function Readout({ slot }: { readonly slot: number | null }) {
  const t = useT();
  const { cellText } = useOwnerWords();
  const spans = useSlotChoice((choice) => choice.spans);
  const [span] = spans;
  const isRange = span !== undefined && (spans.length > 1 || span.from < span.to);
  const previous = usePreviousOwners(slot);
  const text = slot === null ? t('slots.cellHint') : cellText(slot) + previous;
  return (
    <p className={styles.readout}>
      {isRange && <strong>{spans.map((one) => rangeText({ ...one, owner: -1 })).join(' ')}</strong>}
      {isRange ? ` · ${t('slots.dragEnds')}` : text}
    </p>
  );
}

/**
 * Arrow keys move between slots and, with Shift, extend the selection. Enter migrates the selection
 * and Escape clears it.
 */
function onKey({ key, shiftKey }: KeyboardEvent, plan: Plan | null): boolean {
  const { slot } = selectionStore.getState();
  if (/^(Arrow|Page|Home|End)/.test(key)) {
    const next = slot === null ? 0 : moveSlot(slot, key);
    if (shiftKey) extendSpan(next, slot ?? 0);
    selectSlot(next);
    return true;
  }
  if (key === ' ' && slot !== null) beginSpan(slot);
  else if (key === 'Escape' && plan !== null) forgetChoice();
  else if (key === 'Enter' && plan !== null) void carryOut(plan);
  else return false;
  return true;
}

function drawTable(surface: Surface, nameOf: (owner: number) => string): void {
  const { now, differences } = slotTableStore.getState();
  const nodes = runStore.getState().summary?.nodes ?? [];
  const shardOf = (node: number): number => nodes[node]?.shard ?? -1;
  if (now === null) return;
  const [cluster, status] = isLargeCluster(nodes.length)
    ? [largeClusterNow(), clusterStatusNow()]
    : [];
  const chosen = cluster?.shards[shardOf(selectionStore.getState().node ?? -1)];
  drawSlots(surface, {
    runs: now.runs,
    differences,
    shardOf,
    nameOf,
    paintOf: cluster && status ? largeSlotPaint(surface, cluster, status) : undefined,
    marked: chosen?.nodes ?? (status ? outlinedOwners(status) : []),
  });
}

const keepMarks = memoizeLast<string>();

/**
 * Returns an extra part of the slot map's redraw key for a large cluster, where the map also
 * depends on the owners' status and the selected shard.
 */
function clusterStamp(): string {
  const status = isLargeCluster(runStore.getState().summary?.nodes.length ?? 0)
    ? clusterStatusNow()
    : null;
  if (status === null) return '';
  const marks = keepMarks([status], () => status.shards.map((shard) => shard.availability).join());
  return `${selectionStore.getState().node}/${marks}`;
}
