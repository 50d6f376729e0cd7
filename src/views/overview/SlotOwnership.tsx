import { useRef, type ReactNode } from 'react';
import { SLOT_COUNT } from '../../base/slotCount.ts';
import {
  extentOf,
  formatSlots,
  joinRanges,
  type SlotSegment,
} from '../../charts/slots/slotSegments.ts';
import { useT } from '../../i18n/useT.ts';
import type { SlotRange } from '../../protocol/SlotOwnership.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { useWidthEm } from '../../ui/useSize.ts';
import { useSummarized } from '../runData/useSummarized.ts';
import { Chart } from '../chart/Chart.tsx';
import { captionOf, findingsOf } from './ownershipWords.ts';
import { readOwnership, type Migration, type Ownership } from './readOwnership.ts';
import { SlotBar, type BarSegment } from './SlotBar.tsx';
import styles from './SlotOwnership.module.css';

/** The width that a caption such as `10923–16383` needs. */
const CAPTION_EM = 6.8;
/**
 * Thresholds for the slot ownership bar. With more than `BOLD_SEGMENTS_MAX` segments, healthy
 * segments are faded while any segment is unhealthy. With more than `NAMED_SEGMENTS_MAX`, healthy
 * segments are merged into a grey background.
 */
const BOLD_SEGMENTS_MAX = 4;
const NAMED_SEGMENTS_MAX = 24;
const FINDINGS_MAX = 2;

/**
 * Shows the current owner of each slot. For comparison, it also shows the previous owners or,
 * during a partition, the owners as each side sees them.
 */
export function SlotOwnership() {
  const t = useT();
  const ownership = useSummarized(readOwnership);
  const plot = useRef<HTMLDivElement>(null);
  const widthEm = useWidthEm(plot);
  const count = ownership?.unwritable ?? 0;
  const contested = ownership?.contested ?? 0;
  const unwritable = count === SLOT_COUNT ? 'overview.noneWritable' : 'overview.unwritable';
  const note =
    count === 0 && contested > 0
      ? t('overview.contested', { count: contested })
      : t(unwritable, { count, all: SLOT_COUNT });
  return (
    <Chart
      testId="slot-ownership"
      title={t('overview.slots')}
      note={ownership && note}
      isAlarming={count + contested > 0}
    >
      <div className={styles.rows}>
        <div ref={plot} className={styles.ruler} />
        {ownership && <Rows ownership={ownership} widthEm={widthEm} />}
      </div>
    </Chart>
  );
}

function Rows({ ownership, widthEm }: { readonly ownership: Ownership; readonly widthEm: number }) {
  const [t, nameOf] = [useT(), useNameOf()];
  const { segments, sides, migration, openSlots } = ownership;
  const hasBefore = sides.length === 0 && segments.some(({ previous }) => previous >= 0);
  const isMany = segments.length > NAMED_SEGMENTS_MAX;
  const hasCaptions = segments.every((one) => extentOf(one).width * widthEm >= 100 * CAPTION_EM);
  const isAlone = sides.length === 0 && !hasBefore && migration === null;
  return (
    <>
      {!isMany &&
        sides.map(({ observer, ranges }) => (
          <Row key={observer} label={t('overview.seenBy', { name: nameOf(observer) })}>
            <SlotBar segments={paled(ranges)} widthEm={widthEm} />
          </Row>
        ))}
      {hasBefore && !isMany && (
        <Row label={t('overview.before')}>
          <SlotBar segments={paled(beforeOf(segments))} widthEm={widthEm} />
        </Row>
      )}
      <Row
        label={isAlone || isMany ? null : t(sides.length > 0 ? 'overview.actual' : 'overview.now')}
      >
        <SlotBar segments={emphasized(segments)} widthEm={widthEm} isMain />
      </Row>
      {migration && <Progress migration={migration} widthEm={widthEm} />}
      {!migration && hasCaptions && <Captions segments={segments} />}
      {!migration &&
        !hasCaptions &&
        findingsOf(t, segments, nameOf)
          .slice(0, FINDINGS_MAX)
          .map(({ text, tone }) => (
            <p key={tone} className={styles.finding} data-tone={tone}>
              {text}
            </p>
          ))}
      {openSlots.length > 0 && (
        <p className={styles.finding} data-tone="contested">
          {t('overview.openSlots', { count: openSlots.length, slot: openSlots[0] })}
        </p>
      )}
    </>
  );
}

function Row({ label, children }: { readonly label: string | null; readonly children: ReactNode }) {
  return (
    <>
      {label !== null && <span className={styles.label}>{label}</span>}
      {children}
    </>
  );
}

function Captions({ segments }: { readonly segments: readonly SlotSegment[] }) {
  const [t, nameOf] = [useT(), useNameOf()];
  return (
    <ul className={styles.captions}>
      {segments.map((segment) => {
        const { text, tone } = captionOf(t, segment, nameOf);
        return (
          <li key={segment.first} style={{ width: `${extentOf(segment).width}%` }}>
            {segment.owner >= 0 && (
              <span className="visually-hidden">{nameOf(segment.owner)}: </span>
            )}
            <span className={styles.range}>{formatSlots(segment)}</span>{' '}
            <span data-tone={tone}>{text}</span>
          </li>
        );
      })}
    </ul>
  );
}

function Progress({
  migration,
  widthEm,
}: {
  readonly migration: Migration;
  readonly widthEm: number;
}) {
  const [t, nameOf] = [useT(), useNameOf()];
  const { remaining, done, total } = migration;
  const pending = remaining.map((one) => ({ ...one, owner: one.target, look: 'pending' as const }));
  const [next] = remaining;
  return (
    <>
      <Row label={t('overview.moving')}>
        <SlotBar segments={pending} widthEm={widthEm} />
      </Row>
      <label className={styles.progress}>
        <progress value={done} max={total} />
        {next === undefined
          ? t('overview.migrated', { done, total })
          : t('overview.migrating', { done, total, name: nameOf(next.target) })}
      </label>
    </>
  );
}

function beforeOf(segments: readonly SlotSegment[]): readonly SlotRange[] {
  return segments.map(({ first, last, owner, previous }) => ({
    first,
    last,
    owner: previous < 0 ? owner : previous,
  }));
}

function paled(ranges: readonly SlotRange[]): readonly BarSegment[] {
  return joinRanges(ranges, (a, b) => a.owner === b.owner).map(({ first, last, owner }) => ({
    first,
    last,
    owner,
    look: owner < 0 ? 'unassigned' : 'pale',
  }));
}

/**
 * Styles a slot ownership bar that has many segments, so that the segments that are unhealthy or
 * have changed owner stand out.
 */
function emphasized(segments: readonly SlotSegment[]): readonly BarSegment[] {
  // If no slots are served, the whole cluster is down and every master rejects writes. Highlighting
  // every segment would not help, so `rejected` is then treated as the normal state.
  const typical = segments.some(({ state }) => state === 'served') ? 'served' : 'rejected';
  const isDefault = ({ state, previous }: SlotSegment): boolean =>
    state === typical && previous < 0;
  if (segments.length > NAMED_SEGMENTS_MAX)
    return joinRanges(
      segments.map((one): BarSegment => ({ ...one, look: isDefault(one) ? 'healthy' : one.state })),
      (a, b) => a.look === 'healthy' && b.look === 'healthy',
    );
  const recedes = segments.length > BOLD_SEGMENTS_MAX && !segments.every(isDefault);
  return segments.map((one) => ({ ...one, look: recedes && isDefault(one) ? 'pale' : one.state }));
}
