import type { CSSProperties, ReactNode } from 'react';
import { extentOf, formatSlots, joinRanges } from '../../../charts/slots/slotSegments.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { typeAt } from '../../../store/console/submitConsoleLine.ts';
import { useOffersOperations } from '../../../store/offersOperations.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import styles from './Bar.module.css';
import type { MasterBar, SlotsBar } from './CardsModel.ts';
import { longestOf, say } from './Phrase.ts';
import { PROMOTE } from './readBar.ts';
import { useFit } from './useFit.ts';

const SlotDrag = lazyComponent(() => import('../build/SlotDrag.tsx').then((part) => part.SlotDrag));

/** With more segments than this, the healthy ones are merged, so that the others stand out. */
const SEGMENTS_MAX = 48;
const PADDING = 1.3;
/** The width of the widest letter. With less room, only shards such as I and J would be named. */
const LETTER_WIDTH = 1.05;

interface BarProps<Kind = SlotsBar | MasterBar> {
  readonly bar: Kind;
  readonly names: readonly string[];
  readonly width: number;
  readonly canAct: boolean;
  readonly children?: ReactNode;
}

/** Slot ownership as one proportional bar. Outside Cluster, it says how the master is chosen. */
export function Bar({ bar, children, ...rest }: BarProps) {
  const label = useFit().t(bar.kind === 'slots' ? 'cards.slots' : 'cards.currentMaster');
  return (
    <section
      className={styles.bar}
      data-testid="slot-ownership"
      // Compare has two bars, which must not be landmarks with the same name.
      aria-label={rest.canAct ? label : undefined}
    >
      {bar.kind === 'slots' ? <Slots bar={bar} {...rest} /> : <Master bar={bar} {...rest} />}
      {children}
    </section>
  );
}

function Slots({ bar, width, canAct }: BarProps<SlotsBar>) {
  const canDrag = useOffersOperations() && canAct;
  const { t, all } = useFit();
  return (
    <div className={styles.slots}>
      <p className="visually-hidden">{longestOf(t, bar.verdict)}</p>
      {segmentsToShow(bar).map((segment) => {
        const key = segment.first === 0 ? 'cards.range' : 'cards.rangeShort';
        const range = say(key, 'plain', { slots: formatSlots(segment) });
        const room = (extentOf(segment).width * width) / 100 - PADDING;
        const isBlank = segment.isMerged || room < LETTER_WIDTH;
        const [owner, slots] = isBlank ? [] : all([segment.says, range], room, 0.8);
        return (
          <div
            key={segment.first}
            className={styles.segment}
            style={{ ...extentStyle(segment), ...hueOfShard(segment.shard) }}
            data-state={segment.isMerged ? 'merged' : segment.state}
            data-thin={room < -0.7 || undefined}
            title={segment.isMerged ? '' : `${longestOf(t, range)}: ${longestOf(t, segment.says)}`}
          >
            {slots && <span>{slots} </span>}
            {owner && <b>{owner} </b>}
          </div>
        );
      })}
      {bar.moving.map((range) => (
        <i
          key={range.last}
          className={styles.moving}
          style={{ ...extentStyle(range), ...hueOfShard(range.shard) }}
          data-testid="moving-slots"
        />
      ))}
      {canDrag && <SlotDrag />}
    </div>
  );
}

type Segment = SlotsBar['segments'][number] & { readonly isMerged: boolean };

function segmentsToShow({ segments }: SlotsBar): readonly Segment[] {
  // If no slots are served, the whole cluster is down, and a master that rejects writes is typical.
  const typical = segments.some(({ state }) => state === 'served') ? 'served' : 'rejected';
  const isMany = segments.length > SEGMENTS_MAX;
  return joinRanges(
    segments.map((one) => ({
      ...one,
      isMerged: isMany && one.state === typical && one.previous < 0,
    })),
    (left, right) => left.isMerged && right.isMerged,
  );
}

function extentStyle(range: { readonly first: number; readonly last: number }): CSSProperties {
  const { left, width } = extentOf(range);
  return { left: `${left}%`, width: `${width}%` };
}

function Master({ bar: { verdict, successor }, names, width, canAct }: BarProps<MasterBar>) {
  const promote = say('cards.promote', 'strong', { name: names[successor], command: PROMOTE });
  const isOffered = offers(useAllows(), PROMOTE) && canAct && successor >= 0;
  const texts = useFit().all(isOffered ? [promote, verdict] : [verdict], width - 2, 1);
  return (
    <p className={styles.master}>
      <span data-tone={verdict.tone}>{texts.at(-1)} </span>
      {isOffered && (
        <button type="button" onClick={() => void typeAt(successor, PROMOTE)}>
          {texts[0]}
        </button>
      )}
    </p>
  );
}
