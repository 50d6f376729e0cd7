import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { transfersAfter } from '../../../charts/slots/movePlan.ts';
import { countSlots, type SlotSpan } from '../../../charts/slots/slotSpans.ts';
import { clipSpans, thinOut } from '../../../charts/slots/slotWindow.ts';
import { useT } from '../../shared/language/useT.ts';
import { hueOfNode } from '../../shared/chart/hueOf.ts';
import { placeSpan } from './placeSpan.ts';
import styles from './SlotBar.module.css';
import { useSlotChoice } from './slotChoice.ts';
import { useSlotTables } from './slotTable.ts';
import type { SlotMoves } from './useMoves.ts';
import { useSession } from '../../../store/session/context.ts';

interface BarMarksProps {
  readonly shown: SlotSpan;
  readonly slot: number;
  readonly moves: SlotMoves;
}

/** Marks the slots that have yet to migrate, differ from the compared view, are open, or are selected. */
export function BarMarks({ shown, slot, moves }: BarMarksProps) {
  const session = useSession();
  const t = useT();
  const { operator, isAtWork, open, atomic } = moves;
  const selected = useSlotChoice((choice) => choice.spans);
  const different = useSlotTables((tables) => tables.differences);
  const moving = [
    ...(operator !== null && isAtWork ? transfersAfter(operator.transfers, operator.done) : []),
    ...atomic.flatMap(({ cancel, transfers }) => (cancel === null ? [] : transfers)),
  ].map(({ first, last, target }) => ({ from: first, to: last, target }));
  const marks: Readonly<Record<string, readonly (SlotSpan & { readonly target?: number })[]>> = {
    moving,
    different,
    selected,
    open: open.map((one) => ({ from: one.slot, to: one.slot })),
    current: [{ from: slot, to: slot }],
  };
  const remaining = t('slots.toGo', { slots: formatInteger(countSlots(moving)) });
  return Object.entries(marks).flatMap(([kind, spans]) =>
    thinOut(clipSpans(spans, shown), shown).map((span, at) => (
      <span
        key={`${kind} ${at}`}
        className={styles.mark}
        data-kind={kind}
        title={kind === 'moving' ? remaining : undefined}
        style={{ ...placeSpan(span, shown), ...hueOfNode(session, span.target ?? -1) }}
      />
    )),
  );
}
