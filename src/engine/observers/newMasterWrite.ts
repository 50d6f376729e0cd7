/** Searches the write log for the first write that a new master acknowledged. */
import type { FailoverPhases } from '../../protocol/Summary.ts';
import type { World } from '../kernel/World.ts';
import { EntryFlag, EntryKind, type WriteLog } from '../ledger/WriteLog.ts';

type Promotion = Pick<FailoverPhases, 'winner' | 'wonAtUs'>;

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

/**
 * The time of the new master's first acknowledged write, to the millisecond. A command typed in
 * redis-cli does not count, because it does not show that an application has found the master.
 */
export function newMasterWriteAtUs({ ledger }: World, promotion: Promotion): number | undefined {
  const { log } = ledger;
  const known = searches.get(log) ?? new Map<string, Search>();
  const key = `${promotion.winner}/${promotion.wonAtUs}`;
  const search = known.get(key) ?? { next: log.start, foundUs: undefined };
  searches.set(log, known.set(key, search));
  search.foundUs ??= findWrite(ledger, promotion, search);
  return search.foundUs;
}

function findWrite(
  { log, typed }: World['ledger'],
  promotion: Promotion,
  search: Search,
): number | undefined {
  const { winner, wonAtUs } = promotion;
  for (let serial = Math.max(search.next, log.start); serial < log.end; serial++) {
    const isCandidate =
      log.kind(serial) === EntryKind.write &&
      log.detail(serial) >= Math.floor(wonAtUs / 1_000) &&
      log.history(log.historyOf(serial)).process === winner &&
      !typed.some((one) => one.serial === serial);
    if (isCandidate && log.has(serial, EntryFlag.acked))
      return Math.max(wonAtUs, log.detail(serial) * 1_000);
    // Do not advance past a write that could be the one we are looking for, because its reply may
    // still be in flight.
    if (!isCandidate && search.next >= serial) search.next = serial + 1;
  }
  return undefined;
}
