/** Finds the outages during which the clients completed clearly fewer requests than before. */
import { SECOND_US } from '../../base/timeUnits.ts';
import type { Outage } from '../../protocol/Availability.ts';
import type { ClientSecond } from '../../protocol/messages.ts';
import type { Period } from './laneSpans.ts';
import type { ServiceSpan } from './serviceSpans.ts';

export interface RequestDrop extends Period {
  readonly outage: Outage;
  /** Whether a whole second passed without any reply. */
  readonly isStalled: boolean;
}

/** A second counts as a drop below this fraction of the rate before the outage. */
const DROP_SHARE = 0.8;

/** @param seconds consecutive seconds, oldest first */
export function requestDrops(
  seconds: readonly ClientSecond[],
  service: readonly ServiceSpan[],
): readonly RequestDrop[] {
  const indexAt = (atUs: number): number =>
    Math.floor(atUs / SECOND_US) + 1 - (seconds[0]?.second ?? 0);
  return service.flatMap(({ fromUs, toUs, outage }) => {
    const before = seconds[indexAt(fromUs) - 1];
    if (outage === undefined || before === undefined) return [];
    const low = seconds
      .slice(indexAt(fromUs), indexAt(toUs) + 1)
      .filter(({ ok }) => ok < before.ok * DROP_SHARE);
    const [first, last] = [low[0], low.at(-1)];
    if (first === undefined || last === undefined) return [];
    return {
      fromUs: (first.second - 1) * SECOND_US,
      toUs: last.second * SECOND_US,
      outage,
      isStalled: low.some(({ ok, errors }) => ok + errors === 0),
    };
  });
}
