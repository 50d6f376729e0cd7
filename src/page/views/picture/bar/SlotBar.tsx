import { use, useRef, useState, type MouseEvent, type ReactNode } from 'react';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { extentOf } from '../../../charts/slots/slotSegments.ts';
import { useOffersOperations } from '../../../store/offersOperations.ts';
import { lazyComponent, onDemandComponent } from '../../../ui/lazy.tsx';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import type { SlotsBar } from '../cards/CardsModel.ts';
import { longestOf } from '../cards/Phrase.ts';
import { useFit } from '../cards/useFit.ts';
import { Columns } from './Columns.tsx';
import {
  describeRange,
  extentStyle,
  fitSegment,
  segmentsToShow,
  type BarSegment,
} from './segments.ts';
import styles from './SlotBar.module.css';
import { TypedSlot } from './TypedSlot.ts';
import { useSession } from '../../../store/session/context.ts';

const SlotDrag = lazyComponent(() => import('../build/SlotDrag.tsx').then((part) => part.SlotDrag));
const SlotPopover = onDemandComponent(() =>
  import('./SlotPopover.tsx').then((part) => part.SlotPopover),
);

/** A pointer that moves further than this drags slots, and selects none. */
const CLICK_PX_MAX = 8;
/** A narrower segment has no gap beside it, in em. */
const THIN_WIDTH = 0.6;

interface SlotBarProps {
  readonly bar: SlotsBar;
  readonly names: readonly string[];
  readonly width: number;
  readonly canAct: boolean;
  readonly pin?: number | null;
}

/** The slots' owners as segments, below the columns of their keys. */
export function SlotBar({ bar, names, width, canAct, pin = null }: SlotBarProps): ReactNode {
  const session = useSession();
  const canDrag = useOffersOperations() && canAct;
  const { t } = useFit();
  const button = useRef<HTMLButtonElement>(null);
  const press = useRef({ x: 0, y: 0 });
  const [selected, setSelected] = useState<number | null>(null);
  const [popoverPin, setPopoverPin] = useState<number | null>(null);
  const typedPin = use(TypedSlot);
  const segments = segmentsToShow(bar);
  const select = ({ currentTarget, target, clientX, clientY, detail }: MouseEvent): void => {
    // React also passes on the clicks inside the popover.
    if (!canAct || !currentTarget.contains(target as Node)) return;
    const isKeyboard = detail === 0;
    if (isKeyboard) return setSelected(typedPin ?? pin ?? 0);
    if (Math.hypot(clientX - press.current.x, clientY - press.current.y) > CLICK_PX_MAX) return;
    const box = currentTarget.getBoundingClientRect();
    const slot = Math.floor((SLOT_COUNT * (clientX - box.left)) / box.width);
    setSelected(Math.max(0, Math.min(SLOT_COUNT - 1, slot)));
  };
  return (
    <div
      className={styles.slots}
      role="presentation"
      onPointerDownCapture={({ clientX: x, clientY: y }) => (press.current = { x, y })}
      onClick={select}
    >
      {canAct && (
        <button
          ref={button}
          type="button"
          className={styles.open}
          aria-label={t('cards.exploreSlots')}
          aria-haspopup="dialog"
          aria-expanded={selected !== null}
        />
      )}
      <p className="visually-hidden">{longestOf(t, bar.verdict)}</p>
      <Columns columns={bar.columns} {...{ segments, width }} />
      <Segments {...{ segments, width }} pin={popoverPin ?? typedPin ?? pin} />
      {bar.moving.map((range) => (
        <i
          key={range.last}
          className={styles.moving}
          style={{ ...extentStyle(range), ...hueOfShard(session, range.shard) }}
          data-testid="moving-slots"
        />
      ))}
      {canDrag && selected === null && <SlotDrag />}
      {selected !== null && (
        <SlotPopover
          {...{ bar, names, button }}
          slot={selected}
          onSelect={setSelected}
          onPin={setPopoverPin}
        />
      )}
    </div>
  );
}

interface SegmentsProps {
  readonly segments: readonly BarSegment[];
  readonly width: number;
  readonly pin: number | null;
}

function Segments({ segments, width, pin }: SegmentsProps): ReactNode {
  const session = useSession();
  const fit = useFit();
  const { t } = fit;
  const fitted = segments.map((segment) => ({ segment, ...fitSegment(fit, segment, width, pin) }));
  return (
    <>
      {fitted.map(({ segment, owner, slots, padding }) => (
        <div
          key={segment.first}
          className={styles.segment}
          style={{ ...extentStyle(segment), ...hueOfShard(session, segment.shard), ...padding }}
          data-state={segment.isMerged ? 'merged' : segment.state}
          data-thin={(extentOf(segment).width * width) / 100 < THIN_WIDTH || undefined}
          title={
            segment.isMerged
              ? ''
              : `${longestOf(t, describeRange(segment))}: ${longestOf(t, segment.says)}`
          }
        >
          {slots && <span>{slots} </span>}
          {owner && <b>{owner} </b>}
        </div>
      ))}
      {pin !== null && (
        <i
          className={styles.pin}
          style={{ left: `${(100 * pin) / SLOT_COUNT}%` }}
          data-raised={fitted.some(({ raisesPin }) => raisesPin) || undefined}
          data-testid="slot-pin"
        >
          <span className="visually-hidden">{t('cards.pin', { slot: String(pin) })}</span>
        </i>
      )}
    </>
  );
}
