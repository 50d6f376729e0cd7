import { transfersAfter } from '../../../charts/slots/movePlan.ts';
import { countSlots, joinSpans, type SlotSpan } from '../../../charts/slots/slotSpans.ts';
import { formatInteger } from '../../../charts/formatQuantity.ts';
import { useT } from '../../../i18n/useT.ts';
import type { SlotTransfer } from '../../../protocol/SlotMigration.ts';
import type { MoveMarks } from './drawMoves.ts';
import { useSlotChoice } from './slotChoice.ts';
import type { Moves } from './useMoves.ts';
import type { Plan } from './usePlan.ts';

/** Returns the slot map's overlays for a planned or running slot migration. */
export function useMarks(plan: Plan | null, moves: Moves): MoveMarks {
  const t = useT();
  const chosen = useSlotChoice((choice) => choice.spans);
  const { operator, isAtWork, open, shown, atomic } = moves;
  const left =
    operator !== null && isAtWork ? transfersAfter(operator.transfers, operator.done) : [];
  const running = atomic.filter(({ cancel }) => cancel !== null);
  const toGo = spansOf([...left, ...running.flatMap(({ transfers }) => transfers)]);
  const waiting = toGo.length > 0 ? t('slots.toGo', { count: countSlots(toGo) }) : '';
  return {
    chosen,
    toGo,
    label:
      plan === null || plan.count === 0
        ? waiting
        : t('slots.chosen', { count: plan.count, slots: formatInteger(plan.count) }),
    open: open.map(({ slot }) => slot),
    shown: open.some(({ slot }) => slot === shown?.slot) ? (shown?.slot ?? null) : null,
    isLeftOpen: !isAtWork,
  };
}

function spansOf(transfers: readonly SlotTransfer[]): readonly SlotSpan[] {
  return joinSpans(transfers.map(({ first, last }) => ({ from: first, to: last })));
}
