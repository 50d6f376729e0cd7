/**
 * Lists the outages of all instances of the clients. An outage belongs to the instances that had it,
 * so the periods of different instances never add up to a longer one.
 */
import {
  CLIENT_REASONS,
  STALL_US,
  UNAVAILABLE_ERRORS,
  type Outage,
} from '../../../model/protocol/Availability.ts';
import { lengthUs } from '../../../model/protocol/failover/outages.ts';
import type { OutagePeriod } from './AvailabilityState.ts';
import { joinPeriods } from './outages.ts';

/** Instances share an outage if their retries make it differ by at most this share, and this time. */
const SHARED_SHARE = 0.1;
const SHARED_US_MAX = 1_000_000;

interface SharedOutage {
  /** The longest outage of these instances, which contains those of the others. */
  readonly outage: Outage;
  readonly instances: number[];
}

/** @param count the present number of instances */
export function listOutages(
  periods: readonly OutagePeriod[],
  nowUs: number,
  count: number,
): readonly Outage[] {
  const own = periods.filter(({ views, instance }) => (views ?? instance) !== undefined);
  if (own.length === 0) return joinPeriods(periods, nowUs);
  const countIn = ({ views, instance = 0 }: OutagePeriod): number => views?.length ?? instance + 1;
  // An instance that has been removed counts for the outages in which it took part.
  const countDuring = ({ fromUs, toUs }: Outage): number =>
    Math.max(count, ...own.filter((one) => one.fromUs < toUs && one.toUs > fromUs).map(countIn));
  const most = Math.max(count, ...own.map(countIn));
  const all = Array.from({ length: most }, (_, instance) =>
    joinPeriods(periodsOf(instance, periods), nowUs)
      .filter((outage) => instance < count || instance < countDuring(outage))
      .map((outage) => ({ outage, instances: [instance] })),
  );
  return [...Map.groupBy(all.flat(), ({ outage }) => outage.shard).values()]
    .flatMap(shareOutages)
    .map(({ outage, instances }) => {
      const isOfAll = instances.length >= (most === count ? count : countDuring(outage));
      return isOfAll ? outage : { ...outage, instances: instances.toSorted((a, b) => a - b) };
    })
    .toSorted((a, b) => a.fromUs - b.fromUs || a.shard - b.shard);
}

function periodsOf(instance: number, periods: readonly OutagePeriod[]): readonly OutagePeriod[] {
  return periods.flatMap((period) => {
    if (period.views === undefined) return (period.instance ?? instance) === instance ? period : [];
    const view = period.views[instance];
    return view ? { ...period, ...view, error: UNAVAILABLE_ERRORS[view.reason] } : [];
  });
}

/** @param outages those of one shard, each with one instance */
function shareOutages(outages: readonly SharedOutage[]): readonly SharedOutage[] {
  const shared: SharedOutage[] = [];
  const longestFirst = outages.toSorted(
    ({ outage: a }, { outage: b }) =>
      lengthUs(b) - lengthUs(a) || Number(a.isOver) - Number(b.isOver),
  );
  for (const one of longestFirst) {
    const same = shared.find(
      ({ outage, instances }) =>
        standsFor(outage, one.outage) && !one.instances.some((own) => instances.includes(own)),
    );
    if (same === undefined) shared.push(one);
    else same.instances.push(...one.instances);
  }
  return shared;
}

/** Whether an outage contains another one, is hardly longer, and has the same causes in the shard. */
function standsFor(longer: Outage, shorter: Outage): boolean {
  if (longer.fromUs > shorter.fromUs || longer.toUs < shorter.toUs) return false;
  const slackUs = Math.min(SHARED_US_MAX, Math.max(STALL_US, lengthUs(longer) * SHARED_SHARE));
  return lengthUs(longer) - lengthUs(shorter) <= slackUs && causesOf(longer) === causesOf(shorter);
}

function causesOf({ phases }: Outage): string {
  return phases
    .filter(({ reason }) => !CLIENT_REASONS.includes(reason))
    .map(({ fromUs, reason, node }) => `${fromUs} ${reason} ${node}`)
    .join();
}
