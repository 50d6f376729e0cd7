/** One sentence about a group of writes: which node acknowledged them and when, and why they are lost or at risk. */
import { formatInteger } from '../../charts/formatQuantity.ts';
import { formatClock } from '../../charts/time/formatTime.ts';
import type { T } from '../../i18n/useT.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { UnsafeGroup } from '../../protocol/Writes.ts';

type NameOf = (node: number) => string;

/** @param losses the `write.lost` events of the run so far */
export function lossSentence(
  group: UnsafeGroup,
  losses: readonly TraceEvent[],
  nameOf: NameOf,
  t: T,
): string {
  const goneUs = goneAtUs(group, losses);
  const accepted = describeAccepted(group, goneUs ?? Infinity, nameOf, t);
  const count = group.writes;
  if (group.reason === null)
    return t('clients.answerAtRisk', { accepted, count, why: describeRisk(group, nameOf, t) });
  const why = t(`clients.because_${group.reason}`);
  return goneUs === null
    ? t('clients.answerLost', { accepted, count, why })
    : t('clients.answerLostBy', { accepted, count, why, at: formatClock(goneUs) });
}

/**
 * Returns the time by which all writes in the group had been reported as lost. Returns null if that
 * has not happened yet because the shard has no master.
 */
function goneAtUs(group: UnsafeGroup, losses: readonly TraceEvent[]): number | null {
  let reported = 0;
  for (const { atUs, facts } of losses) {
    const isOfGroup = facts['reason'] === group.reason && facts['shard'] === group.shard;
    if (!isOfGroup || atUs < group.firstMs * 1_000) continue;
    reported += Number(facts['writes']);
    if (reported >= group.writes && atUs >= group.lastMs * 1_000) return atUs;
  }
  return null;
}

/**
 * Describes which node acknowledged the writes and when. A role change after the loss is omitted,
 * because it does not explain the loss.
 */
function describeAccepted(group: UnsafeGroup, goneUs: number, nameOf: NameOf, t: T): string {
  const { node, writes, firstMs, lastMs, roleEnd } = group;
  const [from, to] = [formatClock(firstMs * 1_000), formatClock(lastMs * 1_000)];
  const accepted = t('clients.accepted', {
    node: nameOf(node),
    count: writes,
    writes: formatInteger(writes),
    span: from === to ? t('clients.spanAt', { from }) : t('clients.spanFromTo', { from, to }),
  });
  if (roleEnd === null || roleEnd.atMs * 1_000 > goneUs) return accepted;
  return t(`clients.then_${roleEnd.how}`, { accepted, at: formatClock(roleEnd.atMs * 1_000) });
}

function describeRisk({ master, holder }: UnsafeGroup, nameOf: NameOf, t: T): string {
  const why =
    master < 0 ? t('clients.riskNoMaster') : t('clients.riskMaster', { master: nameOf(master) });
  if (holder === null) return why;
  return t(`clients.riskHeld_${holder.medium}`, { why, node: nameOf(holder.node) });
}
