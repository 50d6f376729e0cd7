/** `sentinel` lines of a file, called as the engine calls them: by all but their value, or by the whole of them. */
import { splitWords } from '../../../base/splitWords.ts';
import { toBytes } from '../../toBytes.ts';
import type { SourceLine } from '../InputText.ts';

export interface FileLine {
  /** 1-based. */
  readonly line: number;
  readonly name: string;
  readonly value: string;
  /** The words behind `sentinel`, the option in small letters; null = its quotes do not close. */
  readonly words: readonly string[] | null;
}

/** Options about the Sentinel itself: no master's name follows them. */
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

/** May stand there several times for one master. */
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
  // Before 5.0 a replica was a slave.
  const option = (words[0] ?? '').toLowerCase().replace('known-slave', 'known-replica');
  const rest = words.slice(1);
  return { line, ...sentinelDirective(option, rest), words: [option, ...rest] };
}

/** A line with more words than its option takes keeps them in its name, where they are counted. */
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
