import type { HostEvents } from '../../../model/protocol/messages.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { bidiIsolateNames } from '../bidiIsolateNames.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

const knownOf = perRun(() => ({ last: null as RunSummary | null }));

/**
 * Fills in the node and shard lists of a run summary from the previous summary. For large runs, the
 * simulation worker omits these lists if they have not changed.
 */
export function withCards(
  session: RunSession,
  { hasSameCards, ...update }: HostEvents['summary'],
): RunSummary {
  const known = knownOf(session);
  known.last =
    hasSameCards && known.last
      ? { ...update, nodes: known.last.nodes, shards: known.last.shards }
      : bidiIsolateNames(update);
  return known.last;
}
