/** Explains the periods in which the clients completed fewer requests. */
import { outagesOf } from '../../../../analysis/runs/outcome.ts';
import { longestOutage } from '../../../../model/protocol/failover/outages.ts';
import { isIn, unionIn } from '../../../charts/failover/laneSpans.ts';
import { requestDrops, type RequestDrop } from '../../../charts/failover/requestDrops.ts';
import { serviceSpans } from '../../../charts/failover/serviceSpans.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import { mainPhase, reasonLabel } from '../../shared/labels/serviceWords.ts';
import type { LaneFacts, LaneSpan } from './laneRows.ts';

/** Returns a label for each drop in successful requests, which gives the reason. */
export function dropSpans(facts: LaneFacts): readonly LaneSpan[] {
  const { t, summary } = facts;
  return dropsIn(facts).flatMap(({ fromUs, toUs, outage, isStalled }) => {
    const phase = mainPhase(outage);
    if (phase === undefined) return [];
    const about = { node: nameAt(summary.nodes, phase.node), reason: reasonLabel(t, phase) };
    const stopsOthers = isStalled && summary.shards.length > 1 && summary.slots !== undefined;
    const waiting = [
      ...(stopsOthers ? [t('timeline.dropStalled', about)] : []),
      t('timeline.dropWaiting', about),
    ];
    const isWaiting = phase.error === '' && phase.reason !== 'down';
    const labels =
      phase.node >= 0 && (isWaiting || isStalled)
        ? waiting
        : [t('timeline.dropFailing', about), about.reason];
    return { fromUs, toUs, look: 'note', labels };
  });
}

/** Labels the time in which a Cluster shard was available, but its clients waited for another one. */
export function withStalls(facts: LaneFacts, spans: readonly LaneSpan[]): readonly LaneSpan[] {
  const { t, summary } = facts;
  const stalls = summary.slots ? dropsIn(facts).filter(({ isStalled }) => isStalled) : [];
  return stalls.reduce((all, stall) => {
    return all.flatMap((span): readonly LaneSpan[] => {
      if (span.look !== 'served' || !isIn(span, stall)) return [span];
      const fromUs = Math.max(span.fromUs, stall.fromUs);
      const toUs = Math.min(span.toUs, stall.toUs);
      // The outage that gives a drop its reason may begin only after this part of the drop.
      const during = outagesOf(summary).filter((one) => isIn(one, { fromUs, toUs }));
      const isCurrent = during.some(({ shard }) => shard === stall.outage.shard);
      const outage = (isCurrent ? undefined : longestOutage(during)) ?? stall.outage;
      const shard = summary.shards[outage.shard]?.letter;
      const short = t('failover.stalledShort', { shard });
      const labels = facts.isBrief ? [short] : [t('failover.stalled', { shard }), short];
      return [
        { ...span, toUs: fromUs },
        { ...span, fromUs, toUs, labels: [...labels, ...span.labels] },
        { ...span, fromUs: toUs },
      ].filter((part) => part.fromUs < part.toUs);
    });
  }, spans);
}

function dropsIn({ summary, view, seconds = [] }: LaneFacts): readonly RequestDrop[] {
  const service = serviceSpans(summary, new Set(summary.shards.keys()));
  const visible = service.filter((span) => isIn(span, view));
  return unionIn(requestDrops(seconds, visible, summary.clients.clients), view);
}
