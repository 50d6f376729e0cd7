/**
 * Determines when a failover ended for external (real) clients. Unlike simulated clients, they do
 * not report their errors, so the failover is taken to end with the first write that the new master
 * acknowledged. This module searches the write log for that write.
 */
import type { FailoverPhases } from '../../protocol/Summary.ts';
import type { World } from '../kernel/World.ts';
import { EntryFlag, EntryKind, type WriteLog } from '../ledger/WriteLog.ts';

interface Search {
  /**
   * The write log index at which the search for the new master's first acknowledged write resumes.
   * All earlier entries have been ruled out.
   */
  next: number;
  foundUs: number | undefined;
}

/**
 * The state of each search for a new master's first acknowledged write, so that the search can
 * resume at the next status update for the UI. This cache is not part of the simulation state.
 */
const searches = new WeakMap<WriteLog, Map<string, Search>>();

export function withExternalWrite(world: World, failover: FailoverPhases): FailoverPhases {
  if (world.outside === null || failover.outcome !== 'won') return failover;
  const { log } = world.ledger;
  const known = searches.get(log) ?? new Map<string, Search>();
  const key = `${failover.winner}/${failover.wonAtUs}`;
  const search = known.get(key) ?? { next: log.start, foundUs: undefined };
  searches.set(log, known.set(key, search));
  search.foundUs ??= findWrite(log, failover, search);
  return search.foundUs === undefined
    ? failover
    : { ...failover, externalWriteAtUs: search.foundUs };
}

function findWrite(log: WriteLog, failover: FailoverPhases, search: Search): number | undefined {
  const { winner, wonAtUs } = failover;
  for (let serial = Math.max(search.next, log.start); serial < log.end; serial++) {
    const isCandidate =
      log.kind(serial) === EntryKind.write &&
      log.detail(serial) >= Math.floor(wonAtUs / 1_000) &&
      log.history(log.historyOf(serial)).process === winner;
    if (isCandidate && log.has(serial, EntryFlag.acked))
      return Math.max(wonAtUs, log.detail(serial) * 1_000);
    // Do not advance past a write that could be the one we are looking for, because its reply may
    // still be in flight.
    if (!isCandidate && search.next >= serial) search.next = serial + 1;
  }
  return undefined;
}
