import { previousOwners } from '../../../charts/slots/ownerHistory.ts';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { traceStore, useTrace } from '../../../store/trace.ts';
import { useSlotTables } from './slotTable.ts';
import { useOwnerWords } from './useOwnerWords.ts';
import { useSession } from '../../../store/session/context.ts';

/** Maximum number of previous owners listed. The event list has a slot's full history. */
const OWNERS_MAX = 3;

/**
 * Describes a slot's previous owners as of the displayed time. The text is appended to the
 * description of the current owner, and is empty if there are none.
 */
export function usePreviousOwners(slot: number | null): string {
  const session = useSession();
  const t = useT();
  // Re-render when the trace or the slot table changes.
  useTrace((trace) => trace.version);
  useSlotTables((tables) => tables.version);
  const { nameOf } = useOwnerWords();
  if (slot === null) return '';
  const words = previousOwners(traceStore.get(session).list.events, slot, runClock(session).nowUs)
    .slice(0, OWNERS_MAX)
    .map(({ node, untilUs }) =>
      t('slots.previousOwner', { owner: nameOf(node), at: formatClock(untilUs) }),
    );
  return words.length === 0 ? '' : t('slots.previousOwners', { list: words });
}
