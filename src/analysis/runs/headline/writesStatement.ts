/** States what has happened to acknowledged writes since an incident began. */
import type { ReportedLoss } from '../../../model/protocol/RecentEvents.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import type { WriteLossReason } from '../../../model/protocol/Writes.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import type { WritesAtRisk, WritesStatement } from './Statement.ts';

/** Returns null if no write was lost since `sinceUs`, and none is at risk. */
export function unsafeWritesStatement(
  facts: HeadlineFacts,
  sinceUs: number,
): WritesStatement | null {
  const { ledger, recent } = facts.summary;
  const { atRisk } = ledger;
  const before = lostBefore(facts, sinceUs);
  if (ledger.lost === before)
    return atRisk === 0 ? null : { kind: 'atRisk', count: atRisk, ...shardsWith(facts, 'atRisk') };
  const ofIncident = before > 0 ? shardsOfIncident(facts, sinceUs, ledger.lost - before) : null;
  // If the shards of the latest losses are not known, the statement is about the whole run.
  const earlier = ofIncident === null ? 0 : before;
  const count = ledger.lost - earlier;
  // Without earlier losses, the count is the run's total, and so is the reason.
  const own = recent.losses.filter(({ atUs }) => earlier === 0 || atUs >= sinceUs);
  const [main, writes = 0] = mainReason(own) ?? [];
  const reason = main !== undefined && main !== 'unexplained' && writes * 2 > count ? main : null;
  const loss = { count, earlier, sinceUs, reason, isOnlyReason: writes >= count, atRisk };
  return { kind: 'lost', ...loss, ...(ofIncident ?? shardsWith(facts, 'lost')) };
}

/** @param nodes the nodes of one shard that the sentence is about */
export function writesAtRiskBeside(
  facts: HeadlineFacts,
  nodes: readonly NodeIndex[],
): WritesAtRisk {
  const { ledger, nodes: all } = facts.summary;
  const { shards } = shardsWith(facts, 'atRisk');
  const isOwn = shards?.length === 1 && nodes.some((node) => all[node]?.presentShard === shards[0]);
  return { atRisk: ledger.atRisk, ...(shards && ledger.atRisk > 0 && !isOwn && { shards }) };
}

interface Place {
  readonly shards?: readonly number[];
}

/** The shards that have writes with this status. The list is empty if they are not known. */
function shardsWith({ summary }: HeadlineFacts, status: 'lost' | 'atRisk'): Place {
  const { periods, completeFromUs } = summary.unsafeTimes;
  if (summary.availability.startupEndUs.length <= 1) return {};
  return {
    shards: completeFromUs > 0 ? [] : shardsIn(periods.filter((one) => one.status === status)),
  };
}

/** @returns null if the shards of the `count` writes that were lost since `sinceUs` are not known */
function shardsOfIncident(facts: HeadlineFacts, sinceUs: number, count: number): Place | null {
  const all = shardsWith(facts, 'lost');
  if ((all.shards?.length ?? 1) === 1) return all;
  const own = facts.summary.recent.losses.filter(({ atUs }) => atUs >= sinceUs);
  const reported = own.reduce((sum, { writes }) => sum + writes, 0);
  return reported === count && own.every(({ shard }) => shard >= 0)
    ? { shards: shardsIn(own) }
    : null;
}

function shardsIn(items: readonly { readonly shard: number }[]): readonly number[] {
  return [...new Set(items.map(({ shard }) => shard))].toSorted((a, b) => a - b);
}

/** Returns null if a write was lost since `sinceUs` or is at risk, or if none has been acknowledged. */
export function noLossStatement(facts: HeadlineFacts, sinceUs: number): WritesStatement | null {
  const { acked, atRisk, lost } = facts.summary.ledger;
  const isSafe = acked > 0 && atRisk === 0 && lostBefore(facts, sinceUs) === lost;
  if (!isSafe) return null;
  const { evictedKeys } = facts.summary.load;
  return { kind: 'noLoss', earlier: lost, sinceUs, ...(evictedKeys > 0 && { evictedKeys }) };
}

/**
 * The trace reports a loss only when a master runs without the write. If an incident begins before the
 * earlier losses have all been reported, the later reports may belong to either incident.
 */
function isAmbiguous({ summary }: HeadlineFacts, sinceUs: number): boolean {
  const { losses, unsettledSinceUs } = summary.recent;
  if (reportedUntil(summary, sinceUs) === 0) return false;
  const hasUnreported = reportedUntil(summary, Infinity) < summary.ledger.lost;
  return (
    (hasUnreported && unsettledSinceUs < sinceUs) ||
    losses.some(({ atUs, earliestUs }) => earliestUs < sinceUs && atUs >= sinceUs)
  );
}

/** Returns 0 if the losses cannot be told apart, so that the statement has the run's total. */
function lostBefore(facts: HeadlineFacts, sinceUs: number): number {
  const { summary } = facts;
  if (sinceUs <= 0 || isAmbiguous(facts, sinceUs)) return 0;
  return Math.min(summary.ledger.lost, reportedUntil(summary, sinceUs));
}

function reportedUntil({ recent }: HeadlineFacts['summary'], untilUs: number): number {
  const earlier = recent.losses.filter(({ atUs }) => atUs < untilUs);
  return earlier.reduce((sum, loss) => sum + loss.writes, recent.lostEarlier);
}

function mainReason(losses: readonly ReportedLoss[]): [WriteLossReason, number] | undefined {
  const byReason = new Map<WriteLossReason, number>();
  for (const { reason, writes } of losses)
    byReason.set(reason, (byReason.get(reason) ?? 0) + writes);
  return [...byReason].toSorted((a, b) => b[1] - a[1])[0];
}
