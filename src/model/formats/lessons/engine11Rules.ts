/**
 * Keeps the captions and marks of the lessons that were written before format 4. Their `lostWrites`
 * included the writes that only a stalled connection could still deliver, which are at risk everywhere
 * else. Such a lesson gets metrics of other names, and its runs get `RunSetup.engine11Rules`.
 */
import { isRecord } from '../../base/isRecord.ts';
import type { Lesson } from './Lesson.ts';

/** The older names are in placeholders only, because reading a condition gives it the standard name. */
const RENAMED: ReadonlyMap<string, string> = new Map([
  ['lostWrites', 'lostOrUndeliveredWrites'],
  ['lost', 'lostOrUndelivered'],
  ['writesAtRisk', 'writesAtRiskExceptUndelivered'],
  ['atRisk', 'atRiskExceptUndelivered'],
]);
const ORIGINAL: ReadonlyMap<string, string> = new Map(
  Array.from(RENAMED, ([before, after]) => [after, before]),
);

/** The fields that hold a user's programs, directives and recorded inputs. */
const DATA_FIELDS: ReadonlySet<string> = new Set(['world', 'branches']);

const migrated = new WeakMap<Lesson, Lesson>();

export function withEngine11Rules(lesson: Lesson): Lesson {
  if (lesson.engine11Rules) return lesson;
  const known = migrated.get(lesson) ?? { ...renameMetrics(lesson, RENAMED), engine11Rules: true };
  migrated.set(lesson, known);
  return known;
}

/** Returns a migrated lesson as its author wrote it, because its content ID and its name derive from that. */
export function withoutEngine11Rules({ engine11Rules: _rules, ...lesson }: Lesson): Lesson {
  return renameMetrics(lesson, ORIGINAL);
}

function renameMetrics<Part>(part: Part, names: ReadonlyMap<string, string>): Part {
  if (Array.isArray(part)) return part.map((one: unknown) => renameMetrics(one, names)) as Part;
  if (!isRecord(part)) return part;
  const fields = Object.entries(part).map(([key, value]) => {
    if (typeof value !== 'string')
      return [key, DATA_FIELDS.has(key) ? value : renameMetrics(value, names)];
    // The goal of a design names a metric of experiments, whose meaning has not changed.
    if (key === 'metric' && !('faults' in part)) return [key, names.get(value) ?? value];
    const isText = key === 'en' || key === 'zh';
    return [
      key,
      isText ? value.replaceAll(/(?<=\{)\w+(?=\})/g, (one) => names.get(one) ?? one) : value,
    ];
  });
  return Object.fromEntries(fields) as Part;
}
