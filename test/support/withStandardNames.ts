import type { Lesson } from '../../src/model/formats/lessons/Lesson.ts';
import { OLDER_METRIC_NAMES } from '../../src/model/protocol/claims/metricNames.ts';

/** Parses a lesson whose conditions have `figure`, older metric names and bounds in microseconds. */
export function parseWithStandardMetrics(json: string): Lesson {
  return JSON.parse(json, (_, value) => {
    if (typeof value?.figure !== 'string') return value;
    const { figure, ...bounds } = value;
    const [metric = ''] =
      Object.entries(OLDER_METRIC_NAMES).find(([, one]) => one === figure) ?? [];
    const unitUs = metric.endsWith('Ms') ? 1e3 : metric.endsWith('S') ? 1e6 : 1;
    const scaled = Object.entries(bounds).map(([name, bound]) => [name, Number(bound) / unitUs]);
    return { metric, ...Object.fromEntries(scaled) };
  });
}

/**
 * Renames the original fields in a lesson's JSON text. It does not use the reader's own table, so
 * that tests can compare the two.
 */
export function withStandardNames(json: string): string {
  return json
    .replaceAll('"says":', '"text":')
    .replaceAll('"bet":', '"prediction":')
    .replaceAll('"asks":', '"question":')
    .replaceAll('"acts":', '"actions":')
    .replaceAll('"does":', '"commands":')
    .replaceAll('"strangers":', '"unjoined":');
}
