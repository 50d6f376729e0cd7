/** Reports each read of the workload with its staleness. Nothing here is part of the simulation state. */
import type { World } from '../../kernel/World.ts';
import type { Ledger } from '../../ledger/Ledger.ts';
import { mayBeGone } from '../../ledger/staleReads.ts';
import { EntryFlag, EntryKind, type WriteLog } from '../../ledger/WriteLog.ts';

/**
 * @param onRead receives null for a fresh read. For a stale one, it receives the time since the first
 *   acknowledgement of a write that replaced the returned value
 * @returns a function that ends the reports
 */
export function watchReads(world: World, onRead: (stalenessUs: number | null) => void): () => void {
  const { trace, ledger } = world;
  const writes = new WritesByKey(ledger.log);
  trace.onRead = (key, staleWrite) => {
    if (staleWrite === null) return onRead(null);
    const atUs = replacedAtUs(ledger, writes.of(key), key, staleWrite);
    onRead(Math.max(0, world.nowUs - atUs));
  };
  return () => void (trace.onRead = undefined);
}

/** @param write the sequence number of the write that made the value, or 0 for a missing key */
function replacedAtUs(
  ledger: Ledger,
  serials: readonly number[],
  key: number,
  write: number,
): number {
  const { log } = ledger;
  let atUs = Infinity;
  for (let at = serials.length - 1; at >= 0; at--) {
    const serial = serials[at] as number;
    const later = log.contentOf(serial);
    if (typeof later !== 'number') continue;
    if (later === write || (write === 0 && mayBeGone(ledger, key, later))) break;
    const isKept = log.has(serial, EntryFlag.acked) && log.reasonCode(serial) === 0;
    if (isKept) atUs = Math.min(atUs, log.ackedAtUs(serial));
  }
  return atUs;
}

/** An index of the write log by workload key. It is extended on demand, so fresh reads cost nothing. */
class WritesByKey {
  private readonly log: WriteLog;
  private readonly serials = new Map<number, number[]>();
  private next = 0;

  constructor(log: WriteLog) {
    this.log = log;
  }

  /** The log entries of the writes to a key, oldest first. */
  of(key: number): readonly number[] {
    const { log } = this;
    for (this.next = Math.max(this.next, log.start); this.next < log.end; this.next++)
      if (log.kind(this.next) === EntryKind.write && log.key(this.next) >= 0) this.add(this.next);
    return this.serials.get(key) ?? [];
  }

  private add(serial: number): void {
    const key = this.log.key(serial);
    const known = this.serials.get(key) ?? [];
    this.serials.set(key, known);
    known.push(serial);
    // Dropping the retired entries in halves keeps the cost of each addition constant.
    const half = known.length >> 1;
    if ((known[half] as number) < this.log.start) known.splice(0, half);
  }
}
