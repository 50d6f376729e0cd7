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
import { mayBeOldMaster } from './mayBeOldMaster.ts';

export interface Side {
  readonly title: string;
  /** One of the side's instances. */
  readonly instance: number;
  /** The run's summary with only this side's outages, and without counts of unsafe writes, which are not kept by side. */
  readonly summary: RunSummary;
}

const SIDES_MAX = 3;

/** Returns no sides if all instances fared alike, or if there are too many to draw. */
export function listSides({ t, summary, view, episode }: LaneFacts): readonly Side[] {
  if (episode === null) return [];
  const { availability, unsafeTimes, shards } = summary;
  const shown = outagesOf(summary).filter((one) => one.shard === episode.shard && isIn(one, view));
  const sides = new Map<string, readonly number[]>();
  for (const instance of availability.failingByInstance?.keys() ?? []) {
    const key = shown.map((outage) => isOutageOf(instance, outage)).join();
    sides.set(key, [...(sides.get(key) ?? []), instance]);
  }
  if (sides.size < 2 || sides.size > SIDES_MAX) return [];
  return [...sides.values()].map((instances) => {
    const [instance = 0] = instances;
    const outages = availability.outages
      .filter((outage) => isOutageOf(instance, outage))
      .map(({ instances: _, ...outage }) => outage);
    const periods = unsafeTimes.periods.map((period) => untilSwitch(period, outages, episode));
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

/** A side that recovers on the new master has no part in the unsafe writes that the old one goes on accepting. */
function untilSwitch(
  period: UnsafePeriod,
  outages: readonly Outage[],
  episode: Episode,
): UnsafePeriod {
  const left = outages.find(
    ({ shard, fromUs, toUs }) =>
      shard === period.shard &&
      fromUs < period.toUs &&
      toUs > period.fromUs &&
      toUs === episode.outage?.toUs &&
      episode.isReplaced &&
      !mayBeOldMaster(episode, toUs),
  );
  return left === undefined ? period : { ...period, toUs: Math.max(period.fromUs, left.fromUs) };
}
