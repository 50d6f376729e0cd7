/** States what has happened to acknowledged writes since an incident began. */
import type { ReportedLoss } from '../../protocol/RecentEvents.ts';
import type { WriteLossReason } from '../../protocol/Writes.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import type { WritesStatement } from './Statement.ts';

/** Returns null if no write was lost since `sinceUs`, and none is at risk. */
export function unsafeWritesStatement(
  facts: HeadlineFacts,
  sinceUs: number,
): WritesStatement | null {
  const { ledger, recent } = facts.summary;
  const { atRisk } = ledger;
  const earlier = lostBefore(facts, sinceUs);
  const count = ledger.lost - earlier;
  if (count === 0) return atRisk === 0 ? null : { kind: 'atRisk', count: atRisk };
  const [main, writes = 0] = mainReason(recent.losses.filter(({ atUs }) => atUs >= sinceUs)) ?? [];
  const reason = main !== undefined && main !== 'unexplained' && writes * 2 > count ? main : null;
  return { kind: 'lost', count, earlier, sinceUs, reason, isOnlyReason: writes >= count, atRisk };
}

/** Returns null if a write was lost since `sinceUs` or is at risk, or if none has been acknowledged. */
export function noLossStatement(facts: HeadlineFacts, sinceUs: number): WritesStatement | null {
  const { acked, atRisk, lost } = facts.summary.ledger;
  const isSafe = acked > 0 && atRisk === 0 && lostBefore(facts, sinceUs) === lost;
  return isSafe ? { kind: 'noLoss', earlier: lost, sinceUs } : null;
}

/** A loss that the trace has not reported yet counts as a new one. */
function lostBefore({ summary }: HeadlineFacts, sinceUs: number): number {
  const { losses, lostEarlier } = summary.recent;
  if (sinceUs <= 0) return 0;
  const earlier = losses.filter(({ atUs }) => atUs < sinceUs);
  const writes = earlier.reduce((sum, loss) => sum + loss.writes, lostEarlier);
  return Math.min(summary.ledger.lost, writes);
}

function mainReason(losses: readonly ReportedLoss[]): [WriteLossReason, number] | undefined {
  const byReason = new Map<WriteLossReason, number>();
  for (const { reason, writes } of losses)
    byReason.set(reason, (byReason.get(reason) ?? 0) + writes);
  return [...byReason].toSorted((a, b) => b[1] - a[1])[0];
}
