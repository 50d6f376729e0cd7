import { ZoomIn, ZoomOut } from 'lucide-react';
import { useRef, useState, type KeyboardEvent } from 'react';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { rangeText } from '../../../charts/slots/slotRanges.ts';
import type { SlotSpan } from '../../../charts/slots/slotSpans.ts';
import {
  ALL_SLOTS,
  contains,
  moveSlot,
  sizeOf,
  windowAround,
  zoomIn,
  zoomOut,
} from '../../../charts/slots/slotWindow.ts';
import { useT } from '../../shared/language/useT.ts';
import type { MasterUsage, SlotMetric } from '../../../../model/protocol/SlotReport.ts';
import { selectSlot } from '../../../store/selection.ts';
import { Button } from '../../../ui/Button.tsx';
import { DrawnSlider } from '../../../ui/DrawnSlider.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { useWidthEm } from '../../../ui/useSize.ts';
import { useRunQuery } from '../../shared/runData/useRunQuery.ts';
import { BarMarks } from './BarMarks.tsx';
import { carryOut } from './carryOut.ts';
import { Columns, describeColumn } from './Columns.tsx';
import { OwnerRanges } from './OwnerRanges.tsx';
import styles from './SlotBar.module.css';
import { beginSpan, extendSpan, forgetChoice, useSlotChoice } from './slotChoice.ts';
import type { SlotMoves } from './useMoves.ts';
import { useOwnerWords } from './useOwnerWords.ts';
import type { MigrationPlan } from './usePlan.ts';
import { useSlotPointer } from './useSlotPointer.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

interface SlotBarProps {
  /** The slot that the tab describes. */
  readonly slot: number;
  readonly metric: SlotMetric;
  readonly masters: readonly MasterUsage[];
  readonly plan: MigrationPlan | null;
  readonly moves: SlotMoves;
}

/** The slots and their owners, under the distribution of a metric. The user selects slots and zooms here. */
export function SlotBar({ slot, metric, masters, plan, moves }: SlotBarProps) {
  const session = useSession();
  const t = useT();
  const drawing = useRef<HTMLDivElement>(null);
  const widthEm = useWidthEm(drawing);
  const [shown, show] = useShownSlots(slot);
  const [hovered, setHovered] = useState<number | null>(null);
  const spans = useSlotChoice((choice) => choice.spans);
  const distribution = useRunQuery('inspect.distribution', { metric, ...shown });
  const pointer = useSlotPointer(shown, slot, setHovered);
  const { cellText } = useOwnerWords();
  const onKey = (event: KeyboardEvent): boolean => {
    if (event.key === '+' || event.key === '=') show(zoomIn(shown, spans, slot));
    else if (event.key === '-') show(zoomOut(shown));
    else return selectByKey(session, event, slot, shown, plan);
    return true;
  };
  const hint = hovered === null ? t('slots.cellHint') : cellText(hovered);
  return (
    <div>
      <DrawnSlider
        label={t('slots.map')}
        help={t('slots.mapHelp')}
        min={0}
        max={ALL_SLOTS.to}
        value={slot}
        valueText={cellText(slot)}
        onValue={(slot) => selectSlot(session, slot)}
        onKey={onKey}
      >
        <div ref={drawing} className={styles.drawing} {...pointer}>
          <div className={styles.columns}>
            {distribution && <Columns distribution={distribution} shown={shown} />}
          </div>
          <OwnerRanges shown={shown} masters={masters} widthEm={widthEm} />
          <BarMarks shown={shown} slot={slot} moves={moves} />
        </div>
      </DrawnSlider>
      <div className={styles.foot}>
        <p data-no-picture>
          {spans.length > 0 ? (
            <>
              <strong>{spans.map(rangeText).join(' ')}</strong> · {t('slots.dragEnds')}
            </>
          ) : (
            hint
          )}
        </p>
        <span>{distribution && describeColumn(t, distribution, hovered)}</span>
        <span className={styles.buttons} data-no-picture>
          {metric === 'requests' && <HotSlot />}
          {sizeOf(shown) < SLOT_COUNT && (
            <Button onClick={() => show(ALL_SLOTS)}>{t('slots.showAll')}</Button>
          )}
          <IconButton
            label={t('slots.zoomOut')}
            keys="-"
            icon={<ZoomOut size="1.2em" aria-hidden />}
            onClick={() => show(zoomOut(shown))}
          />
          <IconButton
            label={t('slots.zoomIn')}
            keys="+"
            icon={<ZoomIn size="1.2em" aria-hidden />}
            onClick={() => show(zoomIn(shown, spans, slot))}
          />
        </span>
      </div>
    </div>
  );
}

/** The visible range, which scrolls when the current slot changes to one outside it. */
function useShownSlots(slot: number): readonly [SlotSpan, (shown: SlotSpan) => void] {
  const [state, setState] = useState({ slot, shown: ALL_SLOTS });
  const { shown } = state;
  if (slot !== state.slot)
    setState({ slot, shown: contains(shown, slot) ? shown : windowAround(slot, sizeOf(shown)) });
  return [shown, (next) => setState({ slot, shown: next })];
}

/** A column covers many slots, so this button selects the one that has the hot key. */
function HotSlot() {
  const session = useSession();
  const t = useT();
  const hotspot = useRun(
    ({ summary }) => summary?.load.nodes.find((node) => node.hotspot !== null)?.hotspot,
  );
  if (!hotspot) return null;
  return (
    <Button title={hotspot.name} onClick={() => selectSlot(session, hotspot.slot)}>
      {t('slots.showHot')}
    </Button>
  );
}

/** Arrow keys move between slots and, with Shift, extend the selection. Enter migrates the selection and Escape clears it. */
function selectByKey(
  session: RunSession,
  { key, shiftKey }: KeyboardEvent,
  slot: number,
  shown: SlotSpan,
  plan: MigrationPlan | null,
): boolean {
  const next = moveSlot(slot, key, shown);
  if (next !== null) {
    if (shiftKey) extendSpan(session, next, slot);
    selectSlot(session, next);
  } else if (key === ' ') beginSpan(session, slot);
  else if (key === 'Escape' && plan !== null) forgetChoice(session);
  else if (key === 'Enter' && plan !== null) void carryOut(session, plan);
  else return false;
  return true;
}
