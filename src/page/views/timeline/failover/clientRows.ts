/** The timeline's rows for the instances of the clients, if they had different outages in a shard. */
import { outagesOf } from '../../../../analysis/runs/outcome.ts';
import type { Outage } from '../../../../model/protocol/Availability.ts';
import { isOutageOf, lengthUs } from '../../../../model/protocol/failover/outages.ts';
import { isIn } from '../../../charts/failover/laneSpans.ts';
import { serviceSpans } from '../../../charts/failover/serviceSpans.ts';
import { unnamedLabels } from '../../shared/labels/serviceWords.ts';
import type { LaneFacts, LaneRow, LaneSpan } from './laneRows.ts';
import { outageAt } from './outageAt.ts';

/** An instance gets a row if the shard's row hides its outage behind a longer one, or behind unsafe writes. */
export function clientRows(facts: LaneFacts, shards: readonly number[]): readonly LaneRow[] {
  const { t, summary, view } = facts;
  const outages = outagesOf(summary).filter((one) => shards.includes(one.shard) && isIn(one, view));
  const own = outages.filter(({ instances }) => instances !== undefined);
  if (own.length === 0) return [];
  const spans = serviceSpans(summary, new Set(shards));
  const isHidden = (outage: Outage): boolean =>
    !spans.some(
      (span) => span.outage === outage && span.toUs - span.fromUs >= lengthUs(outage) / 2,
    );
  const affected = new Set(own.filter(isHidden).flatMap(({ instances = [] }) => instances));
  return [...affected]
    .toSorted((a, b) => a - b)
    .map((instance) => ({
      title: t('failover.client', { number: instance + 1 }),
      spans: outages
        .filter((outage) => isOutageOf(instance, outage))
        .map((outage) => spanOf(facts, outage, instance)),
    }));
}

function spanOf({ t, cursorUs = Infinity }: LaneFacts, outage: Outage, instance: number): LaneSpan {
  const { shard, fromUs, toUs, isOver } = outage;
  const shown = outageAt(outage, cursorUs);
  const ongoing = { shards: [shard], brief: 'length', instance, isNamed: true } as const;
  return {
    look: 'failing',
    fromUs,
    toUs: isOver ? toUs : Infinity,
    labels: shown ? unnamedLabels(t, [shown], 'length') : [t('failover.failing')],
    ...(shown && !isOver && { ongoing }),
  };
}
