import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatList, type T } from '../../../../text/i18n/translate.ts';
import type { OwnedSlotRange } from '../../../../model/protocol/SlotOwnership.ts';
import { nameOf, namesOf } from '../../../store/nodeNames.ts';
import { startOperation } from '../../../store/operations.ts';
import { countSlots } from '../../../../model/base/slotIntervals.ts';
import type { RunSession } from '../../../store/session/session.ts';

/** More sources than this are counted instead of named. */
const NAMES_MAX = 3;

export function moveSlots(
  session: RunSession,
  slots: readonly OwnedSlotRange[],
  master: number,
): void {
  const ranges = slots.map(({ first, last }) => [first, last] as const);
  void startOperation(session, { kind: 'moveSlots', master, ranges });
}

/** Returns a label such as "Move 100 slots from A to B". */
export function describeMove(
  session: RunSession,
  t: T,
  slots: readonly OwnedSlotRange[],
  master: number,
): string {
  const name = nameOf(session, master);
  const count = countSlots(slots);
  if (count === 0) return t('build.moveNothing', { name });
  const owners = [...new Set(slots.map(({ owner }) => owner))];
  const sources =
    owners.length > NAMES_MAX
      ? t('build.manyMasters', { many: owners.length })
      : formatList(t, owners.map(namesOf(session)));
  return t('build.move', { count, many: formatInteger(count), sources, name });
}
