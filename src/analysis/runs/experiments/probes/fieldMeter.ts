import { fieldOf, isFieldMetric } from '../../../../model/formats/questions/fieldMetrics.ts';
import type { MetricMeter, ProbedRun } from './MetricMeter.ts';

/** CLUSTER INFO omits the counter of a message type while it is 0. */
const OMITTED_IF_ZERO = /^cluster_stats_messages_/;

/** Measures fields of INFO and CLUSTER INFO, each as the mean over the running servers that report it. */
export function fieldMeter({
  sandbox: { engine, world },
  plan: { metrics = [] },
}: ProbedRun): MetricMeter {
  return {
    endWindow() {
      const asked = Map.groupBy(metrics.filter(isFieldMetric), (name) => fieldOf(name).command);
      return Object.fromEntries(
        [...asked].flatMap(([command, names]) => {
          const replies = engine.observers.infoReplies(world, command).map(numericFieldsOf);
          return names.map((name) => [name, meanOf(replies, fieldOf(name).field)]);
        }),
      );
    },
  };
}

/** A percentage such as `used_memory_peak_perc:99.5%` is numeric too. */
export function numericFieldsOf(reply: string): ReadonlyMap<string, number> {
  const lines = reply.matchAll(/^([\w-]+):(-?\d+(?:\.\d+)?)%?$/gm);
  return new Map(lines.map(([, field = '', value]) => [field, Number(value)]));
}

function meanOf(replies: readonly ReadonlyMap<string, number>[], field: string): number {
  const values = replies.flatMap((one) => one.get(field) ?? (OMITTED_IF_ZERO.test(field) ? 0 : []));
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
