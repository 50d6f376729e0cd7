/**
 * Splits user input into settings and parses their values. Arguments are split as in redis.conf.
 */
import { splitWords } from '../../base/splitWords.ts';
import { InputError, shortened } from '../InputError.ts';
import {
  COUNT_UNITS,
  parseDurationUs,
  parseInteger,
  TIME_UNITS,
  type Units,
} from '../quantities.ts';
import { isSecretDirective } from '../setup/secretDirectives.ts';
import {
  asBytes,
  beforeUnquoted,
  maskQuoted,
  normalizeTyped,
  splitUnquoted,
} from '../typedText.ts';
import { currentName } from './directives.ts';
import { ANY_INITIAL_VALUES } from './initialValues.table.ts';
import { SUPERVISION_SETTINGS } from './supervisionValues.ts';

export interface Setting {
  /** The setting's first word, in lower case. */
  readonly name: string;
  /** The unquoted arguments after the name, or null if a quote is not closed. */
  readonly args: readonly string[] | null;
  /** The arguments, joined by spaces. */
  readonly value: string;
  /** The name and value as typed, without any comment. Parsing it again gives the same setting. */
  readonly text: string;
}

/** The units accepted for a number, and the unit of the result. */
export interface Scale {
  readonly units: Units;
  readonly unit?: number;
}

export const MILLISECONDS: Scale = { units: TIME_UNITS, unit: 1_000 };

/**
 * Matches the known setting names that are not listed in `ANY_INITIAL_VALUES`. The parser needs all
 * known names, because a comma starts a new setting only if one of them follows it.
 */
const OTHER_NAMES =
  /^(?:mode|masters|replicas|sentinels?|start|quorum|down-after-milliseconds|failover-timeout|parallel-syncs|(?:client-)?sites|(?:site-)?latency|replication-delay|fault-length|failure-interval|duration|bandwidth|wait|library|clients|instances|application(?:-rate)?|client-timeout|rate|reads|pipeline|value-bytes|keys|traffic|hot-percent|queue-limit|ttl|fill-on-miss|large-key|read-from|server-size|requirepass|server|(?:master|primary)(?:auth|user)|user|rename-command)$/;
const SUPERVISION_NAMES: readonly string[] = Object.values(SUPERVISION_SETTINGS);
/**
 * Maps two of Slotscope's command-line flag names, such as `--node-timeout`, to the corresponding
 * setting names.
 */
const FLAG_NAMES: ReadonlyMap<string, string> = new Map([
  ['node-timeout', 'cluster-node-timeout'],
  ['down-after', 'down-after-milliseconds'],
]);
/** Prefixes to ignore: a list bullet, `CONFIG SET`, or the `--` of a command-line option. */
const LEAD = /^(?:[-*•] )?(?:config set |--)?/i;
/**
 * Matches `name value`, `name=value`, `name = value` or `name: value`. A password may itself begin
 * with `=`.
 */
const NAME_AND_VALUE = /^"?([a-z][\w-]*)"?(?:[=:] ?| [=:] | =(?=\d+$)| )(.*)$/is;

/**
 * Matches the start of a comment (`#` or `//`) in a setting. A first argument such as `#abc` is a
 * value and not a comment. The stricter second pattern is for settings that hold a password, where
 * a later argument such as `#abc` can be an ACL password hash.
 */
const COMMENT = /^#|^\/\/| (?:#|\/\/)(?= |$)|(?<=[ =]\S+) (?:#|\/\/)/;
const COMMENT_AFTER_SECRET = /^#|^\/\/|(?<=[ =]\S+) (?:#|\/\/) /;

/**
 * Splits text into settings at semicolons and line breaks. It never throws, because the UI also
 * calls it on incomplete input as the user types.
 */
export function splitSettings(text: string): readonly Setting[] {
  return text
    .split(/[\r\n]+/)
    .flatMap((line) => withoutComment(splitUnquoted(normalizeTyped(line), /;/g)))
    .flatMap((part) => (part.startsWith('--') ? splitUnquoted(part, / (?=--[a-z])/gi) : [part]))
    .flatMap(splitAtCommas)
    .filter((part) => part !== '')
    .map(settingOf);
}

/**
 * Removes a comment from the semicolon-separated parts of one line. A comment runs to the end of
 * the line, so the parts after it are dropped too.
 */
function withoutComment(parts: readonly string[]): readonly string[] {
  const kept: string[] = [];
  for (const part of parts.map((one) => one.trim())) {
    const { name, value } = settingOf(part);
    const isSecret = isSecretDirective(`${name} ${value.split(' ')[0]}`);
    kept.push(beforeUnquoted(part, isSecret ? COMMENT_AFTER_SECRET : COMMENT));
    if (kept.at(-1) !== part) break;
  }
  return kept;
}

/**
 * Splits settings at commas, and at spaces between `name=value` pairs, but only before a known
 * setting name. For example, `A, B in site 2` remains one setting.
 */
function splitAtCommas(part: string): readonly string[] {
  const next = [
    ...maskQuoted(part).matchAll(/(?:, ?|(?<==\S+) (?=[\w-]+=))(?=([\w-]+)[ =:])/g),
  ].find(([, name = '']) => {
    const known = currentName(name.toLowerCase());
    return (
      OTHER_NAMES.test(known) ||
      SUPERVISION_NAMES.includes(known) ||
      Object.hasOwn(ANY_INITIAL_VALUES, known)
    );
  });
  if (next === undefined) return [part];
  return [part.slice(0, next.index).trim(), ...splitAtCommas(part.slice(next.index + 1).trim())];
}

function settingOf(part: string): Setting {
  const line = part.replace(LEAD, '');
  const [, typedName = '', typedValue = ''] =
    NAME_AND_VALUE.exec(line) ?? /^(\S*) ?(.*)$/s.exec(line) ?? [];
  const lower = typedName.toLowerCase().replaceAll(/(?<=[a-z])_(?=[a-z])/g, '-');
  const name = FLAG_NAMES.get(lower) ?? lower;
  // Strip a trailing comma left over from a pasted list, unless it could be part of a password.
  const isSecret = isSecretDirective(`${name} ${typedValue.split(' ')[0]}`);
  const rest = typedValue.replace(isSecret ? /(?<=["']),$/ : / ?,$|(?<=\d ?[a-z%]*)\.$/, '');
  const args = splitArguments(rest);
  return { name, args, value: args?.join(' ') ?? rest, text: `${typedName} ${rest}`.trim() };
}

/**
 * Splits a setting's arguments. Unlike Redis, it accepts an unbalanced apostrophe as in `it's`,
 * because saved experiments may contain one.
 */
function splitArguments(text: string): readonly string[] | null {
  return splitWords(text) ?? (/(?:^| )["'“‘]/.test(text) ? null : text.split(' '));
}

/** Returns the arguments as binary strings. @throws InputError */
export function argumentsOf({ args, text }: Setting): readonly string[] {
  if (args !== null) return args.map(asBytes);
  const line = shortened(text);
  const message = `"${line}" is missing a closing quote, or a space after the closing quote.`;
  throw new InputError('openQuote', message, { line });
}

/** Returns the last setting with this name. */
export function findSetting(settings: readonly Setting[], name: string): Setting | undefined {
  return settings.findLast((one) => one.name === name);
}

/** @throws InputError */
export function integerOf(
  { name, value }: Pick<Setting, 'name' | 'value'>,
  min: number,
  max: number,
  { units, unit }: Scale = { units: COUNT_UNITS },
): number {
  const number = parseInteger(value, units, unit);
  if (number >= min && number <= max) return number;
  const given = shortened(value);
  const label = units === TIME_UNITS ? `${name} (${unit === 1e6 ? 's' : 'ms'})` : name;
  const text = `${label} must be a whole number from ${min} to ${max}, not '${given}'.`;
  throw new InputError('notWithin', text, { name: label, min, max, given });
}

/** Reads a duration whose bare number is in `unit`, and may be a fraction. @throws InputError */
export function durationUsOf(
  { name, value }: Pick<Setting, 'name' | 'value'>,
  unit: 'ms' | 's',
  minUs: number,
  maxUs: number,
): number {
  const unitUs = TIME_UNITS[unit] ?? 1;
  // In many countries, "1.000" means one thousand.
  const us = /^[1-9]\d{0,2}\.\d{3}$/.test(value) ? NaN : parseDurationUs(value, unitUs);
  if (us >= minUs && us <= maxUs) return us;
  const params = { name, min: minUs / unitUs, max: maxUs / unitUs, unit, given: shortened(value) };
  const text = `${name} must be from ${params.min} to ${params.max} ${unit}, not '${params.given}'.`;
  throw new InputError('durationNotWithin', text, params);
}

/** Matches a value against the known ones, ignoring case. @throws InputError */
export function oneOf<T extends string>(
  { name, value }: Pick<Setting, 'name' | 'value'>,
  known: readonly T[],
): T {
  const found = known.find((one) => one.toLowerCase() === value.toLowerCase());
  if (found !== undefined) return found;
  const allowed = known.join(', ');
  const given = shortened(value);
  const text = `${name} must be one of ${allowed}, not '${given}'.`;
  throw new InputError('notOneOf', text, { name, allowed, given });
}
