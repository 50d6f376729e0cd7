import type { Box } from '../../../charts/cards/Box.ts';
import { extentOf } from '../../../charts/slots/slotSegments.ts';
import { formatSlots } from '../../../../model/base/slotIntervals.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import type { MapRange } from './CardsModel.ts';
import styles from './Clients.module.css';
import { styleOf } from './styleOf.ts';
import { useFit } from './useFit.ts';
import { useSession } from '../../../store/session/context.ts';

/** A lower range has no room for its node's name, in em. */
const NAMED_HEIGHT_MIN = 1.15;
/** A screen reader gets the ranges only if there are few. */
const DESCRIBED_MAX = 12;

/** Shows or hides the bar of the slots' actual owners. */
export interface BarToggle {
  readonly isShown: boolean;
  readonly toggle: () => void;
}

interface SlotMapProps {
  readonly box: Box;
  readonly ranges: readonly MapRange[];
  readonly names: readonly string[];
  readonly bar: BarToggle | undefined;
}

/** The slot map that a client has cached. Each range names its node, and is marked while it is stale. */
export function SlotMap({ box, ranges, names, bar }: SlotMapProps) {
  const session = useSession();
  const { t, measure } = useFit();
  const described = ranges.slice(0, ranges.length > DESCRIBED_MAX ? 0 : undefined).map((range) => {
    const params = { slots: formatSlots(range), name: names[range.node] };
    if (params.name === undefined) return t('cards.mapRangeEmpty', params);
    return t(range.isStale ? 'cards.mapRangeStale' : 'cards.mapRange', params);
  });
  const label = [t('cards.mapLabel'), ...described].join('\n');
  const parts = ranges.map((range, at) => {
    const { left: top, width: height } = extentOf(range);
    const name = names[range.node] ?? '';
    const heightEm = (height * box.height) / 100;
    const isNamed = heightEm >= NAMED_HEIGHT_MIN && measure(name, true) <= box.width;
    return (
      <b
        key={at}
        style={{ top: `${top}%`, height: `${height}%`, ...hueOfShard(session, range.shard) }}
        data-cached={name}
        data-stale={range.isStale || undefined}
        data-thin={heightEm < 0.5 || undefined}
      >
        {isNamed && name}
      </b>
    );
  });
  return (
    <div className={styles.map} style={styleOf(box)} title={label} data-testid="slot-map">
      {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an img cannot contain the ranges */}
      <div role="img" aria-label={label}>
        {parts}
      </div>
      {bar && (
        <button
          type="button"
          aria-label={t('cards.showOwners')}
          aria-expanded={bar.isShown}
          onClick={bar.toggle}
        />
      )}
    </div>
  );
}
