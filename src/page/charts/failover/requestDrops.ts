/** Finds the outages during which the clients completed clearly fewer requests than before. */
import { stalledClients } from './stalledClients.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { Outage } from '../../../model/protocol/Availability.ts';
import type { LanePeriod } from './laneSpans.ts';
import type { ServiceSpan } from './serviceSpans.ts';
import type { ClientSecond } from '../../../model/protocol/ClientsSummary.ts';

export interface RequestDrop extends LanePeriod {
  readonly outage: Outage;
  /** Whether the clients were waiting for the outage's shard, and so sent hardly any request. */
  readonly isStalled: boolean;
}

/** A second counts as a drop below this fraction of the rate before the outage. */
const DROP_SHARE = 0.8;

/** @param seconds consecutive seconds, oldest first */
export function requestDrops(
  seconds: readonly ClientSecond[],
  service: readonly ServiceSpan[],
  clients: number,
): readonly RequestDrop[] {
  const indexAt = (atUs: number): number =>
    Math.floor(atUs / SECOND_US) + 1 - (seconds[0]?.second ?? 0);
  return service.flatMap(({ fromUs, toUs, outage }) => {
    const before = seconds[indexAt(fromUs) - 1];
    if (outage === undefined || before === undefined) return [];
    const low = seconds
      .slice(indexAt(fromUs), indexAt(toUs) + 1)
      .filter(({ ok }) => ok < before.ok * DROP_SHARE);
    const first = low[0];
    const last = low.at(-1);
    if (first === undefined || last === undefined) return [];
    // A drop can begin or end in a second whose total is still high.
    return {
      fromUs: Math.max(fromUs, (first.second - 2) * SECOND_US),
      toUs: Math.min(toUs, (last.second + 1) * SECOND_US),
      outage,
      isStalled: low.some((second) => isStalledAt(second, clients, outage)),
    };
  });
}

function isStalledAt(second: ClientSecond, clients: number, { shard }: Outage): boolean {
  const isWaiting = stalledClients({ ...second, clients })?.shards.includes(shard) === true;
  return isWaiting || second.ok + second.errors === 0;
}
