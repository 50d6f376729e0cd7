import type { Box } from '../../../charts/cards/Box.ts';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { countSlots, formatSlots } from '../../../../model/base/slotIntervals.ts';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { extentStyle } from '../bar/segments.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import type { SlotsBar } from './CardsModel.ts';
import styles from './Lanes.module.css';
import { longestOf } from './Phrase.ts';
import { styleOf } from './styleOf.ts';
import { useFit } from './useFit.ts';
import { useSession } from '../../../store/session/context.ts';

interface LaneHeadsProps {
  readonly layout: CardsLayout;
  readonly bar: SlotsBar;
  /** A slot to mark. */
  readonly pin: number | null;
}

/** The slots that each shard actually owns, as a strip at the head of its lane. */
export function LaneHeads({ layout, bar, pin }: LaneHeadsProps) {
  return layout.lanes.map(({ shard, head }) => {
    const segments = bar.segments.filter((one) => one.owner >= 0 && one.shard === shard);
    return (
      head && segments.length > 0 && <Head key={shard} {...{ shard, segments, pin }} box={head} />
    );
  });
}

interface HeadProps extends Pick<SlotsBar, 'segments'>, Pick<LaneHeadsProps, 'pin'> {
  readonly shard: number;
  readonly box: Box;
}

/** A strip has room for this many separate ranges. */
const RANGES_MAX = 42;
/** A lower head has only its strip, in em. */
const LABELLED_HEIGHT_MIN = 1.7;

function Head({ shard, segments, pin, box }: HeadProps) {
  const session = useSession();
  const { t } = useFit();
  const count = countSlots(segments);
  const whole = { first: segments[0]?.first ?? 0, last: segments.at(-1)?.last ?? 0 };
  const step = Math.ceil(segments.length / RANGES_MAX);
  const hasPin = pin !== null && segments.some(({ first, last }) => first <= pin && pin <= last);
  return (
    <p
      className={styles.head}
      style={{ ...styleOf(box), ...hueOfShard(session, shard) }}
      title={[...new Set(segments.map(({ says }) => longestOf(t, says)))].join('\n')}
      data-testid="lane-slots"
      data-down={segments.every(({ state }) => state === 'down') || undefined}
    >
      <span className={box.height < LABELLED_HEIGHT_MIN ? 'visually-hidden' : undefined}>
        {countSlots([whole]) === count ? formatSlots(whole) : t('cards.slotCount', { count })}
      </span>
      <span className={styles.strip}>
        {segments.map(
          (segment, at) =>
            at % step === 0 && (
              <i key={at} style={extentStyle(segment)} data-state={segment.state} />
            ),
        )}
        {hasPin && <b style={{ left: `${(100 * pin) / SLOT_COUNT}%` }} data-testid="lane-pin" />}
      </span>
    </p>
  );
}
