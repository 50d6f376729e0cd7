/**
 * Defines the outcome of a run: its outages, unnecessary failovers, and writes that are lost or at
 * risk. The web UI, the "Many runs" experiments, `slotscope try`, lessons and the diagnosis all use
 * this definition.
 *
 * The engine reports the underlying data in `RunSummary`. The status of each write is decided in
 * `engine/ledger/WriteClassifier.ts`, so the control port and the library list the same writes that
 * are counted here.
 */
import type { FailoverPhases, RunSummary } from '../protocol/Summary.ts';
import type { WriteLossReason } from '../protocol/Writes.ts';
import type { Interruption } from '../protocol/Interruption.ts';

type Facts = Pick<RunSummary, 'nowUs' | 'failovers' | 'interruptions'>;

/** A period in which the clients of one shard were not served: their commands failed or waited without a reply. */
export interface Outage {
  readonly shard: number;
  readonly fromUs: number;
  /** The end of the outage, or the current time if it is ongoing. */
  readonly toUs: number;
  readonly isOver: boolean;
}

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

/** How long after a fault a reply that was already in flight can still reach its client. */
const IN_FLIGHT_US = 100_000;
const DOWN_US = 1_000_000;

/** @param sinceUs outages and failovers that ended before this time are ignored */
export function outcomeOf(summary: Facts & Pick<RunSummary, 'ledger'>, sinceUs = 0): Outcome {
  const { acked, atRisk, lost, lostByReason } = summary.ledger;
  const outages = outagesOf(summary).filter(({ toUs }) => toUs >= sinceUs);
  const [lossReason = null] = Object.entries(lostByReason).toSorted((a, b) => b[1] - a[1])[0] ?? [];
  return {
    outage: longest(outages),
    isDown: outages.some((outage) => !outage.isOver && lengthUs(outage) >= DOWN_US),
    unnecessaryFailovers: summary.failovers.filter(
      (failover) => isUnnecessary(failover) && failover.wonAtUs >= sinceUs,
    ),
    acked,
    atRisk,
    lost,
    lossReason: lossReason as WriteLossReason | null,
  };
}

/** Whether requests still fail at the time of the summary, or have never succeeded. */
export function isStillFailing(
  { clients: { clients, ok, isReadOnly } }: Pick<RunSummary, 'clients'>,
  { isDown, outage, acked }: Outcome,
): boolean {
  return isDown || outage?.isOver === false || (clients > 0 && (isReadOnly ? ok : acked) === 0);
}

export function lengthUs(outage: Outage | null): number {
  return outage === null ? 0 : outage.toUs - outage.fromUs;
}

/**
 * Returns how long the clients of a failover's shard were not served during the failover. This is
 * less than `recoveryUs` if the old master kept serving them, as it can on the minority side of a
 * partition.
 *
 * @returns null until the new master has accepted a write or the clients are served again
 */
export function outageDuringUs(summary: Facts, failover: FailoverPhases): number | null {
  const { shard, faultAtUs, wonAtUs, writeOkAtUs } = failover;
  const endUs = Math.max(wonAtUs, writeOkAtUs);
  const outages = outagesOf(summary).filter(
    (one) => one.shard === shard && one.toUs > faultAtUs && (endUs < 0 || one.fromUs <= endUs),
  );
  if (outages.some(({ isOver }) => !isOver)) return null;
  return outages.length === 0 && writeOkAtUs < 0 ? null : lengthUs(longest(outages));
}

/**
 * Returns the time from the fault to the next acknowledged write, or null if there has been none.
 */
export function recoveryUs({ faultAtUs, writeOkAtUs }: FailoverPhases): number | null {
  return writeOkAtUs < 0 ? null : writeOkAtUs - faultAtUs;
}

/**
 * Returns the time of the first successful write after the fault, or -1 if there has been none.
 * Writes by real clients are used only if no simulated client has written successfully.
 */
export function firstWriteAtUs({ writeOkAtUs, externalWriteAtUs = -1 }: FailoverPhases): number {
  return writeOkAtUs < 0 ? externalWriteAtUs : writeOkAtUs;
}

function isUnnecessary({ outcome, isForced, hasMasterEnded }: FailoverPhases): boolean {
  return outcome === 'won' && !isForced && !hasMasterEnded;
}

export function outagesOf({ interruptions, failovers, nowUs }: Facts): readonly Outage[] {
  return interruptions.map((one) => ({
    shard: one.shard,
    fromUs: startUs(one, failovers),
    toUs: one.toUs < 0 ? nowUs : one.toUs,
    isOver: one.toUs >= 0,
  }));
}

/**
 * Returns the time at which an outage began. If a fault took the master down between the last
 * successful command and the first failed one, this is the time of the fault. Otherwise it is the
 * time at which the first failed command was sent.
 */
function startUs(
  { shard, lastOkUs, fromUs }: Interruption,
  failovers: readonly FailoverPhases[],
): number {
  const cause = failovers.find(
    (one) => one.shard === shard && distanceUs(one.faultAtUs, lastOkUs, fromUs) <= IN_FLIGHT_US,
  );
  return cause?.faultAtUs ?? fromUs;
}

/** Returns how far a time is outside an interval, or 0 if it is inside. */
function distanceUs(atUs: number, fromUs: number, toUs: number): number {
  return Math.max(0, fromUs - atUs, atUs - toUs);
}

function longest(outages: readonly Outage[]): Outage | null {
  return outages.reduce<Outage | null>((a, b) => (lengthUs(b) > lengthUs(a) ? b : a), null);
}
