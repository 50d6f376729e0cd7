/** Divides the instances of the clients into sides, which had different outages in a failover's shard. */
import { outagesOf } from '../../../../analysis/runs/outcome.ts';
import type { Outage } from '../../../../model/protocol/Availability.ts';
import type { Episode } from '../../../../model/protocol/failover/Episode.ts';
import { isOutageOf } from '../../../../model/protocol/failover/outages.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import type { UnsafePeriod } from '../../../../model/protocol/Writes.ts';
import { nameClients } from '../../../../text/sentences/headline/nameSide.ts';
import { isIn } from '../../../charts/failover/laneSpans.ts';
import type { LaneFacts } from './laneRows.ts';

export interface ClientSide {
  readonly title: string;
  /** One of the side's instances. */
  readonly instance: number;
  /** The run's summary with only this side's outages, and without counts of unsafe writes, which are not kept by side. */
  readonly summary: RunSummary;
}

const SIDES_MAX = 3;
/** The end of an outage and the first write after it are at most this far apart. */
const FIRST_WRITE_US = 200_000;

/** Returns no sides if all instances fared alike, if there are too many to draw, or if it is unknown whose writes are unsafe. */
export function listSides({ t, summary, view, episode }: LaneFacts): readonly ClientSide[] {
  if (episode === null) return [];
  const { availability, unsafeTimes, shards } = summary;
  const shown = outagesOf(summary).filter((one) => one.shard === episode.shard && isIn(one, view));
  const sides = Map.groupBy(availability.failingByInstance?.keys() ?? [], (instance) =>
    shown.map((outage) => isOutageOf(instance, outage)).join(),
  );
  if (sides.size < 2 || sides.size > SIDES_MAX) return [];
  const isUnknown = (outage: Outage): boolean =>
    outage.isOver &&
    !endsOnNewMaster(outage, episode) &&
    unsafeTimes.periods.some(
      (period) => outageDuring(period, [outage]) && period.toUs > outage.toUs + FIRST_WRITE_US,
    );
  if (shown.some(isUnknown)) return [];
  return [...sides.values()].map((instances) => {
    const [instance = 0] = instances;
    const outages = availability.outages
      .filter((outage) => isOutageOf(instance, outage))
      .map(asOutageOfAll);
    const periods = unsafeTimes.periods.map((period) => {
      const outage = outageDuring(period, outages);
      if (outage === undefined || !endsOnNewMaster(outage, episode)) return period;
      return { ...period, toUs: Math.max(period.fromUs, outage.fromUs) };
    });
    const clients = nameClients(instances, t);
    const { letter } = shards[episode.shard] ?? {};
    return {
      title:
        shards.length > 1
          ? t('failover.side', { letter, clients })
          : clients.charAt(0).toUpperCase() + clients.slice(1),
      instance,
      summary: {
        ...summary,
        availability: { ...availability, outages },
        unsafeTimes: { ...unsafeTimes, periods },
        unsafeGroups: [],
      },
    };
  });
}

/** Within a side, an outage affects all instances. */
function asOutageOfAll(outage: Outage): Outage {
  const { instances, ...ofAll } = outage;
  return instances === undefined ? outage : ofAll;
}

/** Returns the outage that a side had while the unsafe writes of this period were accepted. */
function outageDuring(period: UnsafePeriod, outages: readonly Outage[]): Outage | undefined {
  return outages.find(
    ({ shard, fromUs, toUs }) =>
      shard === period.shard && fromUs < period.toUs && toUs > period.fromUs,
  );
}

/** Whether an outage ended with the first write on the new master. Its side then has left the old one. */
function endsOnNewMaster({ toUs }: Outage, { source, isReplaced }: Episode): boolean {
  if (!isReplaced || source.kind !== 'automatic') return false;
  return Math.abs((source.failover.winnerWriteAtUs ?? Infinity) - toUs) < FIRST_WRITE_US;
}
