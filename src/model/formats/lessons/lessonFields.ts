/** Checks the names and shapes of a lesson file's fields, and translates their aliases. */
import { isRecord } from '../../base/isRecord.ts';
import { nearestWord, unknownWordError } from '../../base/nearestWord.ts';
import { SUPERVISION_SETTINGS } from '../settings/supervisionValues.ts';
import { LESSON_ALIASES } from './lessonAliases.ts';

export type RawObject = Readonly<Record<string, unknown>>;

/**
 * The allowed fields of each part of a lesson. A field whose name starts with `_`, `$` or `//` is a
 * comment.
 */
const FIELDS = {
  lesson:
    'version name title world branches script opensAtS steps knows goal idle challenge engine11Rules',
  world: `kind server serverSize masters replicas emptyNodes unjoined settled sites sentinels config workload network application ${Object.values(SUPERVISION_SETTINGS).join(' ')}`,
  application: 'example source ratePerSecond',
  moment: 'kind subject nth offsetUs',
  branch: 'v s i t g',
  step: 'text moment branch highlights orElse waits waitsS quickly pauses stopsAt joins prediction reveals actions task again world shows look excerpt compare',
  prediction: 'question options',
  option: 'text isTrue feedback',
  action: 'text commands script world solves',
  challenge: 'level par hints goals allows settlesS',
  goal: 'text faults isTrue missed',
  design: 'level par hints goals decisions movable settings seeds',
  lab: 'level prepare goals',
  labStep: 'text details state',
  decision: 'text options labels',
  requirement: 'text faults metric atMost',
  text: 'en zh',
} as const;

/** A validation error in a lesson. `readLesson` catches it and returns its message. */
export class LessonError extends Error {}

export function record(value: unknown, place: string): RawObject {
  if (isRecord(value)) return value;
  throw new LessonError(`${place} must be an object in braces`);
}

/** Checks that a value is either absent or one of the known strings. */
export function oneOf(value: unknown, place: string, kind: string, known: readonly string[]): void {
  if (value === undefined) return;
  if (typeof value !== 'string') throw new LessonError(`${place}: ${kind} must be a string`);
  if (!known.includes(value))
    throw new LessonError(`${place}: ${unknownWordError(kind, value, known)}`);
}

/**
 * Checks that a value is an object with no unknown fields, and returns it with the standard field
 * names. No other code translates the aliases of `LESSON_ALIASES`.
 */
export function part(value: unknown, place: string, kind: keyof typeof FIELDS): RawObject {
  const given = record(value, place);
  const fields = FIELDS[kind].split(' ');
  const originals = fields.map((name) => LESSON_ALIASES.original(name));
  const unknown = unknownKeyIn(given, [...fields, ...originals]);
  if (unknown !== undefined) {
    const isAliasTypo =
      nearestWord(unknown, fields) === null && nearestWord(unknown, originals) !== null;
    throw new LessonError(
      `${place}: ${unknownWordError('field', unknown, isAliasTypo ? originals : fields)}`,
    );
  }
  const conflict = LESSON_ALIASES.conflictIn(given);
  if (conflict !== null) throw new LessonError(`${place}: ${conflict}`);
  return LESSON_ALIASES.resolve(given, 'standard');
}

/** Returns a field's name as the file spells it, for an error message about a `part`. */
export function spelling(written: unknown, field: string): string {
  return LESSON_ALIASES.writtenIn(Object(written), LESSON_ALIASES.original(field));
}

export function unknownKeyIn(given: RawObject, known: readonly string[]): string | undefined {
  return Object.keys(given).find((name) => !known.includes(name) && !/^(?:[_$]|\/\/)/.test(name));
}

export function list(value: unknown, place: string): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw new LessonError(`${place} must be a list in brackets`);
}

/** The limit on the goals, hints, decisions and options, all of which must fit on one screen. */
const ITEMS_MAX = 12;

export function items(value: unknown, place: string, least = 1): readonly unknown[] {
  const all = list(value, place);
  if (all.length >= least && all.length <= ITEMS_MAX) return all;
  throw new LessonError(`${place} must have ${least} to ${ITEMS_MAX} entries`);
}
