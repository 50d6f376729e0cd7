import { useEffect, useRef, useState } from 'react';
import { extentOf } from '../../../charts/slots/slotSegments.ts';
import { useT } from '../../shared/language/useT.ts';
import { Portal } from '../../../ui/Portal.ts';
import { describeMove } from './moveSlots.ts';
import styles from './SlotDrag.module.css';
import { watchSlotDrag, type SlotDragState } from './watchSlotDrag.ts';
import { formatSlots } from '../../../../model/base/slotIntervals.ts';
import { useSession } from '../../../store/session/context.ts';

/** Lets the user drag slots from its parent, the slot bar. The keyboard uses `GiveSlotsDialog`. */
export function SlotDrag() {
  const session = useSession();
  const layer = useRef<HTMLDivElement>(null);
  const [state, setState] = useState<SlotDragState | null>(null);
  useEffect(() => {
    const bar = layer.current?.parentElement;
    return bar ? watchSlotDrag(session, bar, setState) : undefined;
  }, [session]);
  return (
    <div ref={layer} data-slot-drag={state === null ? 'idle' : 'active'}>
      {state && <Marks {...state} />}
    </div>
  );
}

function Marks({ slots, at, targets, master }: SlotDragState) {
  const session = useSession();
  const t = useT();
  const { left, width } = extentOf(slots);
  // The label shifts with the pointer's position, so that it stays inside the window.
  const translate = `${(-100 * at.x) / innerWidth}% -170%`;
  return (
    <>
      <i className={styles.taken} style={{ left: `${left}%`, width: `${width}%` }} />
      <Portal className={styles.marks}>
        {targets.map(({ node, box }, key) => (
          <i
            key={key}
            style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
            data-target={node === master || undefined}
          />
        ))}
        <p style={{ left: at.x, top: at.y, translate }}>
          {master === undefined
            ? t('build.dragHint', { slots: formatSlots(slots) })
            : describeMove(session, t, [slots], master)}
        </p>
      </Portal>
    </>
  );
}
