/**
 * Defines the outcome of a run: its longest outage, unnecessary failovers, and writes that are lost
 * or at risk. The page, the experiments, lessons, the diagnosis and the command line all use it.
 *
 * The engine reports the underlying data in `RunSummary`. It finds the outages in
 * `engine/observers/availability`, and decides the status of each write in
 * `engine/ledger/WriteClassifier.ts`.
 */
import {
  outagesSince,
  unnecessaryFailoversSince,
} from '../../model/protocol/failover/failoverOutcome.ts';
import type { Availability, Outage, UnavailableShard } from '../../model/protocol/Availability.ts';
import { longestOutage, lengthUs } from '../../model/protocol/failover/outages.ts';
import type { TrafficSecond } from '../../model/protocol/ClientsSummary.ts';
import type { RunSummary } from '../../model/protocol/Summary.ts';
import type { FailoverPhases } from '../../model/protocol/failover/Failover.ts';
import type { WriteLossReason } from '../../model/protocol/Writes.ts';

type Facts = Pick<RunSummary, 'episodes' | 'availability'>;

export interface Outcome {
  /** The longest outage of any shard, or null if there was none. */
  readonly outage: Outage | null;
  /** Whether some shard is in an ongoing outage that has lasted at least a second. */
  readonly isDown: boolean;
  /** The failovers that replaced a master whose process was still alive, without an operator's command. */
  readonly unnecessaryFailovers: readonly FailoverPhases[];
  readonly acked: number;
  readonly atRisk: number;
  readonly lost: number;
  /** The most common reason for the lost writes. */
  readonly lossReason: WriteLossReason | null;
}

const DOWN_US = 1_000_000;

/** @param sinceUs outages and failovers that ended before this time are ignored */
export function outcomeOf(summary: Facts & Pick<RunSummary, 'ledger'>, sinceUs = 0): Outcome {
  const { acked, atRisk, lost, lostByReason } = summary.ledger;
  const outages = outagesSince(summary, sinceUs);
  const [lossReason = null] = Object.entries(lostByReason).toSorted((a, b) => b[1] - a[1])[0] ?? [];
  return {
    outage: longestOutage(outages),
    isDown: outages.some(isLasting),
    unnecessaryFailovers: unnecessaryFailoversSince(summary, sinceUs),
    acked,
    atRisk,
    lost,
    lossReason: lossReason as WriteLossReason | null,
  };
}

/** Whether the run has clients, and none of their writes has succeeded, or no read if they only read. */
export function isNeverServed({
  clients,
  ledger,
}: Pick<RunSummary, 'clients' | 'ledger'>): boolean {
  return clients.clients > 0 && (clients.isReadOnly ? clients.ok : ledger.acked) === 0;
}

/**
 * Whether no command failed in one second. The timeouts of an overloaded shard are not an outage, and
 * waiting would not end them.
 */
export function isAnswered(errors: number, traffic: TrafficSecond | undefined): boolean {
  return errors === 0 || (traffic?.failed === 0 && traffic.served > 0);
}

/** Whether an outage is ongoing and has lasted at least a second. */
export function isLasting(outage: Outage): boolean {
  return !outage.isOver && lengthUs(outage) >= DOWN_US;
}

/** Whether every shard is available now, and no outage is ongoing. */
export function isFullyServed(availability: Availability): boolean {
  return (
    unavailableNow(availability).length === 0 && availability.outages.every(({ isOver }) => isOver)
  );
}

export function outagesOf({ availability }: Pick<Facts, 'availability'>): readonly Outage[] {
  return availability.outages;
}

/** The shards that are unavailable now, for the kind of command by which outages are judged. */
export function unavailableNow(availability: Availability): readonly UnavailableShard[] {
  return availability[availability.judgedBy];
}
