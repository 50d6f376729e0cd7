import { fnv1a } from '../../base/fnv.ts';
import { isRecord } from '../../base/isRecord.ts';
import { OLDER_METRIC_NAMES } from '../../protocol/claims/metricNames.ts';
import { olderMetricName } from '../questions/metrics.ts';
import { withoutEngine11Rules } from './engine11Rules.ts';
import type { Lesson, PackedBranch } from './Lesson.ts';
import { claimMetricNamed, toOlderBounds } from './metricAliases.ts';

/** These fields affect neither a lesson's run nor which answers are correct. */
const PRESENTATION = new Set([
  'version',
  'shows',
  'highlights',
  'look',
  'excerpt',
  'quickly',
  'pauses',
  'stopsAt',
  'joins',
  'compare',
  'hints',
  'par',
]);

const known = new WeakMap<Lesson, string>();

/**
 * Returns a checksum of everything that decides how work on a lesson is judged. Texts, notes and
 * the order of fields are left out, so that correcting a sentence keeps earlier work valid.
 */
export function contentIdOf(lesson: Lesson): string {
  const id =
    known.get(lesson) ??
    fnv1a(JSON.stringify(withoutEngine11Rules(lesson), keepRules)).toString(36);
  known.set(lesson, id);
  return id;
}

function keepRules(key: string, value: unknown): unknown {
  if (key.startsWith('_') || PRESENTATION.has(key)) return undefined;
  // A recorded run may have any keys, such as those of a user's files. Its `t` only ends the recording.
  if (key === 'branches' && Array.isArray(value))
    return value.map(({ v, s, i }: PackedBranch) => JSON.stringify([v, s, i]));
  if (!isRecord(value)) return value;
  if ('en' in value) return undefined;
  return Object.fromEntries(
    Object.entries(withOlderMetric(value)).toSorted(([a], [b]) => (a < b ? -1 : 1)),
  );
}

/** The checksum uses a metric's older name, so that an exercise has one ID under both names. */
function withOlderMetric(fields: Readonly<Record<string, unknown>>): object {
  const { metric } = fields;
  if (typeof metric !== 'string') return fields;
  const isDesignGoal = 'faults' in fields;
  if (isDesignGoal) return { ...fields, metric: olderMetricName(metric) };
  const name = claimMetricNamed(metric);
  return name ? { figure: OLDER_METRIC_NAMES[name], ...toOlderBounds(name, fields) } : fields;
}
