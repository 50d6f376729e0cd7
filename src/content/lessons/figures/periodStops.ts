/** Chooses the points at which the figure of a period stops, in one of the figure's runs. */
import { must } from '../../../model/base/assert.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { Moment, MomentKind } from '../../../model/protocol/moments/Moment.ts';
import { findMoment } from '../findMoments.ts';
import { chooseMoments } from '../proposal/chooseMoments.ts';
import { LEAD_US } from '../stepTarget.ts';

/** A period is given by moments of the author's run, because another setting changes their times. */
export interface FigurePeriod {
  readonly first: Moment;
  /** Null for the end of the run. */
  readonly last: Moment | null;
}

export interface PeriodStop {
  readonly moment: Moment;
  /** It is later than the moment at the two ends of the period. */
  readonly atUs: number;
  readonly place: 'start' | 'moment' | 'end';
}

const STOPS_MAX = 5;
/** The outcome of a failover belongs to a period that ends at most this long before it. */
const OUTCOME_US = SECOND_US;
const OUTCOMES: readonly MomentKind[] = ['promotion', 'loss', 'recovery'];

/** The period from the cause of the run's main failover to its outcome, or else to the run's end. */
export function suggestedPeriod(moments: readonly Moment[]): FigurePeriod {
  const { main } = chooseMoments(moments);
  const story = moments.filter((one) => main.includes(one));
  const first = must(story[0] ?? moments[0], 'a run begins with a moment');
  const last = story.at(-1);
  return { first, last: last !== undefined && OUTCOMES.includes(last.kind) ? last : null };
}

/**
 * @param moments the moments of this run, which may have another setting than the author's
 * @param endUs the end of the author's run
 */
export function periodStops(
  moments: readonly Moment[],
  period: FigurePeriod,
  endUs: number,
): readonly PeriodStop[] {
  const start = must(moments[0], 'a run begins with a moment');
  const first = findCounterpart(moments, period.first);
  const beginsUs = (first ?? period.first).atUs;
  const toUs = Math.max(beginsUs, period.last ? findEndUs(moments, period.last, beginsUs) : endUs);
  const fromUs = Math.max(0, beginsUs - LEAD_US);
  const within = moments.filter(({ atUs }) => atUs > fromUs && atUs <= toUs);
  const latest = moments.findLast(({ atUs }) => atUs <= toUs) ?? start;
  const hasEnd = toUs > Math.max(fromUs, latest.atUs);
  const { main, details } = chooseMoments(within);
  const ranked = new Set([first, hasEnd ? null : latest, ...main, ...details]);
  const chosen = [...ranked]
    .filter((one) => one !== null && within.includes(one))
    .slice(0, STOPS_MAX - 1 - Number(hasEnd));
  return [
    { moment: start, atUs: fromUs, place: 'start' },
    ...within
      .filter((one) => chosen.includes(one))
      .map((moment): PeriodStop => ({ moment, atUs: moment.atUs, place: 'moment' })),
    ...(hasEnd ? [{ moment: latest, atUs: toUs, place: 'end' } as const] : []),
  ];
}

/** Whether the moments up to this time include the period's last event with its outcome. */
export function coversPeriod(
  moments: readonly Moment[],
  { last }: FigurePeriod,
  untilUs: number,
): boolean {
  return (
    last === null || (findCounterpart(moments, last)?.atUs ?? Infinity) + OUTCOME_US <= untilUs
  );
}

/** A control removes the changes of its own setting, so a change is found by its time. */
function findCounterpart(moments: readonly Moment[], moment: Moment): Moment | null {
  if ((moment.keyKind ?? moment.kind) !== 'change') return findMoment(moments, moment);
  return moments.find(({ kind, atUs }) => kind === moment.kind && atUs === moment.atUs) ?? null;
}

/**
 * Returns the time at which the period ends in this run. Another setting can add or prevent a loss, so
 * a period that ends with the outcome of a failover includes the whole outcome of this run's failover.
 */
function findEndUs(moments: readonly Moment[], wanted: Moment, beginsUs: number): number {
  const { atUs: lastUs } = findCounterpart(moments, wanted) ?? wanted;
  if (wanted.kind !== 'loss' && wanted.kind !== 'recovery') return lastUs;
  const outcomes = moments.filter(
    ({ kind, subject, atUs }) =>
      OUTCOMES.includes(kind) && subject === wanted.subject && atUs >= beginsUs,
  );
  const settledUs = Math.max(lastUs, outcomes[0]?.atUs ?? 0) + OUTCOME_US;
  return Math.max(lastUs, outcomes.findLast(({ atUs }) => atUs <= settledUs)?.atUs ?? 0);
}
