/** The timeline's rows for the instances of the clients, if they had different outages in a shard. */
import { outagesOf } from '../../../../analysis/runs/outcome.ts';
import type { Outage } from '../../../../model/protocol/Availability.ts';
import { isOutageOf } from '../../../../model/protocol/failover/outages.ts';
import { isIn } from '../../../charts/failover/laneSpans.ts';
import { unnamedLabels } from '../../shared/labels/serviceWords.ts';
import type { LaneFacts, LaneRow, LaneSpan } from './laneRows.ts';
import { outageAt } from './outageAt.ts';

/** The shard's own row is enough while only one group of instances has had outages of its own. */
export function clientRows(facts: LaneFacts, shards: readonly number[]): readonly LaneRow[] {
  const { t, summary, view } = facts;
  const outages = outagesOf(summary).filter((one) => shards.includes(one.shard) && isIn(one, view));
  const groups = new Set(outages.flatMap(({ instances }) => instances?.join() ?? []));
  if (groups.size < 2) return [];
  const affected = new Set(outages.flatMap(({ instances = [] }) => instances));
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
