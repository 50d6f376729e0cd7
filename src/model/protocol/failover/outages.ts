/** Relates a run's outages to its failovers. The engine's episodes and the outcome of a run both use these. */
import { CLIENT_REASONS, type Outage } from '../Availability.ts';
import type { RunSummary } from '../Summary.ts';
import type { FailoverPhases } from './Failover.ts';

export interface OutageFacts extends Pick<RunSummary, 'availability'> {
  readonly failovers: readonly FailoverPhases[];
}

/** The outages of a failover's shard between the fault and the clients' return to a master. */
export function outagesDuring(summary: OutageFacts, failover: FailoverPhases): readonly Outage[] {
  const { shard, faultAtUs, wonAtUs, writeOkAtUs } = failover;
  const next = summary.failovers.find((one) => one.shard === shard && one.faultAtUs > faultAtUs);
  const lastUs = Math.max(wonAtUs, writeOkAtUs);
  const endUs = lastUs < 0 ? (next?.faultAtUs ?? Infinity) - 1 : lastUs;
  const outages = summary.availability.outages.filter(
    (one) => one.shard === shard && (one.toUs > faultAtUs || !one.isOver) && one.fromUs <= endUs,
  );
  if (wonAtUs >= 0) return outages.filter((one) => !outlastsPromotion(one, outages, wonAtUs));
  // If the master came back and no client has written since, later outages have other causes.
  return lastUs < 0 && failover.outcome === 'returned' ? outages.slice(0, 1) : outages;
}

/**
 * Whether the shard stayed unavailable to an outage's clients after other clients had recovered from a
 * promotion, as it does behind a partition. The failover does not end such an outage.
 */
function outlastsPromotion(outage: Outage, all: readonly Outage[], wonAtUs: number): boolean {
  const { instances, phases, toUs } = outage;
  if (instances === undefined) return false;
  const last = phases.findLastIndex(({ reason }) => !CLIENT_REASONS.includes(reason));
  const availableUs = last < 0 ? -1 : (phases[last + 1]?.fromUs ?? toUs);
  return all.some(
    (other) =>
      other.instances?.some((one) => instances.includes(one)) === false &&
      other.fromUs <= wonAtUs &&
      other.toUs >= wonAtUs &&
      other.isOver &&
      other.toUs < availableUs,
  );
}

/** Returns the periods in which any instance of the clients had an outage. They are not outages. */
export function unionOfClients(outages: readonly Outage[]): readonly Outage[] {
  if (outages.every(({ instances }) => instances === undefined)) return outages;
  const union: Outage[] = [];
  for (const { instances: _instances, ...outage } of outages) {
    const at = union.findLastIndex(({ shard }) => shard === outage.shard);
    const last = union[at];
    if (last === undefined || last.toUs < outage.fromUs) union.push(outage);
    else {
      const toUs = Math.max(last.toUs, outage.toUs);
      union[at] = { ...last, toUs, isOver: last.isOver && outage.isOver };
    }
  }
  return union;
}

/**
 * Returns the time of the first successful write after the fault, or -1 if there has been none.
 * Writes by real clients are used only if no simulated client has written successfully.
 */
export function firstWriteAtUs({ writeOkAtUs, externalWriteAtUs = -1 }: FailoverPhases): number {
  return writeOkAtUs < 0 ? externalWriteAtUs : writeOkAtUs;
}

/** Like `firstWriteAtUs`, but a write that the old master acknowledged does not count. */
export function firstWriteOnWinnerAtUs(failover: FailoverPhases): number {
  const atUs = firstWriteAtUs(failover);
  const { winnerWriteAtUs = atUs, winnerEndedAtUs = Infinity } = failover;
  if (atUs < 0 || winnerWriteAtUs < 0) return -1;
  return winnerEndedAtUs < atUs ? winnerWriteAtUs : Math.max(atUs, winnerWriteAtUs);
}

export function longestOutage(outages: readonly Outage[]): Outage | null {
  return outages.reduce<Outage | null>(
    (a, b) => (a === null || lengthUs(b) > lengthUs(a) ? b : a),
    null,
  );
}

export function lengthUs(outage: Outage | null): number {
  return outage === null ? 0 : outage.toUs - outage.fromUs;
}

/** Whether an instance of the clients had this outage. */
export function isOutageOf(instance: number, { instances }: Outage): boolean {
  return instances?.includes(instance) ?? true;
}
