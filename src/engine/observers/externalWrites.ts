/**
 * Real clients do not report their failures, as simulated ones do. For them, the end of a failover is the first write that
 * the new master acknowledged, which the ledger's log has.
 */
import type { FailoverAnatomy } from '../../protocol/Summary.ts';
import type { World } from '../kernel/World.ts';
import { EntryFlag, EntryKind, type WriteLog } from '../ledger/WriteLog.ts';

interface Search {
  /** No entry before this one can be the write. */
  next: number;
  foundUs: number | undefined;
}

/** Each search goes on where the previous summary left it. This cache is no part of any state. */
const searches = new WeakMap<WriteLog, Map<string, Search>>();

export function withExternalWrite(world: World, failover: FailoverAnatomy): FailoverAnatomy {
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

function findWrite(log: WriteLog, failover: FailoverAnatomy, search: Search): number | undefined {
  const { winner, wonAtUs } = failover;
  for (let serial = Math.max(search.next, log.start); serial < log.end; serial++) {
    const isCandidate =
      log.kind(serial) === EntryKind.write &&
      log.detail(serial) >= Math.floor(wonAtUs / 1_000) &&
      log.history(log.historyOf(serial)).process === winner;
    if (isCandidate && log.has(serial, EntryFlag.acked))
      return Math.max(wonAtUs, log.detail(serial) * 1_000);
    // A candidate's reply may still be on its way.
    if (!isCandidate && search.next >= serial) search.next = serial + 1;
  }
  return undefined;
}
