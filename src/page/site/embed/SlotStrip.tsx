import { use, type ReactNode } from 'react';
import { SLOT_COUNT } from '../../../model/base/slotCount.ts';
import { useRun, useSession } from '../../store/session/context.ts';
import { TypedSlot } from '../../views/picture/bar/TypedSlot.ts';
import { hueOfNode } from '../../views/shared/chart/hueOf.ts';

/** A narrower range has no room for its owner's name on a phone. */
const NAMED_SLOTS_MIN = SLOT_COUNT / 12;

/** The owners of all slots in one bar, which marks the slot of the typed key. */
export function SlotStrip(): ReactNode {
  const session = useSession();
  const summary = useRun((run) => run.summary);
  const slot = use(TypedSlot) ?? 0;
  const shareOf = (slots: number): string => `${(100 * slots) / SLOT_COUNT}%`;
  return (
    <div className="slot-strip" aria-hidden>
      <div>
        {summary?.slots?.ranges.map(({ first, last, owner }) => (
          <span
            key={first}
            style={{
              ...hueOfNode(session, owner),
              left: shareOf(first),
              width: shareOf(last - first + 1),
            }}
          >
            {last - first >= NAMED_SLOTS_MIN && summary.nodes[owner]?.name}
          </span>
        ))}
      </div>
      <i style={{ left: shareOf(slot) }} />
      <p className="axis">
        <span>0</span>
        <span>{SLOT_COUNT - 1}</span>
      </p>
    </div>
  );
}
