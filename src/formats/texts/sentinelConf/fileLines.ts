/**
 * Parses the `sentinel` lines of a sentinel.conf into directives. A directive's name is the line
 * without its value, such as `sentinel monitor mymaster`. For a repeatable option such as
 * `known-replica`, the name is the whole line.
 */
import { splitWords } from '../../../base/splitWords.ts';
import { toBytes } from '../../toBytes.ts';
import type { SourceLine } from '../InputText.ts';

export interface FileLine {
  /** The 1-based line number. */
  readonly line: number;
  readonly name: string;
  readonly value: string;
  /**
   * The arguments after `sentinel`, with the option in lower case, or null if the quotes are
   * unbalanced.
   */
  readonly words: readonly string[] | null;
}

/** Options about the Sentinel itself, which take no master name. */
export const OWN_OPTIONS: ReadonlySet<string> = new Set([
  'myid',
  'current-epoch',
  'announce-ip',
  'announce-port',
  'sentinel-user',
  'sentinel-pass',
  'deny-scripts-reconfig',
  'resolve-hostnames',
  'announce-hostnames',
]);

/** Options that may appear several times for one master. */
const SEVERAL: ReadonlySet<string> = new Set(['known-replica', 'known-sentinel']);

export interface SplitFile {
  readonly lines: readonly FileLine[];
  readonly rest: readonly SourceLine[];
}

export function splitFile(source: readonly SourceLine[]): SplitFile {
  return {
    lines: source.filter(isSentinelLine).map(({ line, text }) => lineOf(text.trim(), line)),
    rest: source.filter((line) => !isSentinelLine(line)),
  };
}

export function isSentinelLine({ text }: SourceLine): boolean {
  return /^\s*["']?sentinel["']?(\s|$)/i.test(text);
}

function lineOf(text: string, line: number): FileLine {
  const words = splitWords(toBytes(text))?.slice(1) ?? null;
  if (words === null) return { line, name: 'sentinel', value: '', words };
  // Versions before 5.0 write `known-slave`.
  const option = (words[0] ?? '').toLowerCase().replace('known-slave', 'known-replica');
  const rest = words.slice(1);
  return { line, ...sentinelDirective(option, rest), words: [option, ...rest] };
}

/**
 * Splits a Sentinel option into a directive name and a value. If there are too many arguments, the
 * extra ones become part of the name, so that validation can detect them later.
 */
export function sentinelDirective(
  option: string,
  rest: readonly string[],
): Pick<FileLine, 'name' | 'value'> {
  const own = OWN_OPTIONS.has(option) ? 0 : option === 'rename-command' ? 2 : 1;
  const isWhole = SEVERAL.has(option) || (option !== 'monitor' && rest.length !== own + 1);
  const called = isWhole ? rest : rest.slice(0, own);
  return {
    name: ['sentinel', option, ...called].join(' '),
    value: isWhole ? '' : rest.slice(own).join(' '),
  };
}
