import type { Outage } from '../../../model/protocol/Availability.ts';
import { lengthUs } from '../../../model/protocol/failover/outages.ts';
import type { PastOutage } from './Statement.ts';

export function pastOutage(outage: Outage | null | undefined): PastOutage {
  const { instances } = outage ?? {};
  return { outageUs: lengthUs(outage ?? null) || null, ...(instances && { instances }) };
}
