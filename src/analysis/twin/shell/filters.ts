/** The programs that select parts of their input. Any other option, or an unknown input, gives an unknown output. */
import { optionOf, withOptions, type Options } from '../../../simulator/shell/options.ts';
import { Pattern } from '../../../simulator/shell/Pattern.ts';
import { escapePattern } from '../../../simulator/shell/patterns.ts';
import type { Steps } from '../../../simulator/shell/Steps.ts';
import {
  cutLine,
  expandSet,
  parseRanges,
  translateCharacters,
} from '../../../simulator/shell/text/characters.ts';
import {
  joinLines,
  linesOf,
  reverseLines,
  splitLines,
} from '../../../simulator/shell/text/lines.ts';
import { contentOf, statusOf } from './filePrograms.ts';
import { failure, unknownResult } from './results.ts';
import type { TwinCall, TwinProgram } from './TwinShell.ts';
import { hasUnknown, hasUnknownOutput } from './Unknowns.ts';

/** Returns the output, with the exit status if it is not 0. Null means that it is not known. */
type Select = (text: string, options: Options, steps: Steps) => readonly [string, number?] | null;

/** @param leading the number of operands before the name of a file */
function filter(supported: string, leading: number, select: Select): TwinProgram {
  return withOptions(supported, unknownResult, (call, options) => {
    const { shell, args, input } = call;
    const { files, steps } = shell.machine;
    const [file = '-', other] = options.operands.slice(options.given.has('e') ? 0 : leading);
    const isGrep = call.name.endsWith('grep');
    if (
      isGrep &&
      file !== '-' &&
      !other &&
      !options.given.has('c') &&
      files.isAbsent(shell.pathOf(file))
    )
      return options.given.has('s') ? 2 : failure(call, 2);
    const text = contentOf(call, file);
    steps.spend(text.length / 8);
    const isKnown =
      other === undefined &&
      !hasUnknownOutput(text) &&
      !args.some(hasUnknown) &&
      statusOf(call, [file]) === 0;
    const [output, status = 0] = (isKnown ? select(text, options, steps) : null) ?? [];
    // A program that stops early may leave a part of its input to the next one.
    if (file === '-' && text !== '' && /head$|awk$|grep$/.test(call.name))
      input.text = `${shell.unknown(call.name)}\n`;
    if (output === undefined) return unknownResult({ ...call, input: { text } });
    call.write(output);
    return status;
  });
}

function grep(syntax: string): TwinProgram {
  const supported = 'E F P c i o q|quiet s v w x e= m=';
  return filter(supported, 1, (text, options, steps) => {
    const has = (flag: string): boolean => options.given.has(flag) || flag === syntax;
    const sources = options.given.get('e') ?? options.operands.slice(0, 1);
    const patterns = sources.map((source) => patternOf(source, has, steps));
    const max = optionOf(options, 'm') ?? '999999999';
    const [pattern] = patterns;
    const isUnclear =
      (has('o') && (patterns.length > 1 || has('v') || has('w'))) ||
      ['E', 'F', 'P'].filter(has).length > 1;
    // In a line that starts with a directive, an unknown value is taken not to match.
    const isOpen = hasUnknown(text) && (has('o') || /^\S*[\uE000-\uF7FF]/m.test(text));
    if (!pattern || patterns.includes(null) || !/^[1-9]\d*$/.test(max) || isUnclear) return null;
    if (isOpen) {
      const isMatch = (line: string): boolean => !hasUnknown(line) && pattern.test(line);
      return has('q') && !has('v') && linesOf(text).some(isMatch) ? ['', 0] : null;
    }
    const found = linesOf(text)
      .filter((line) => patterns.some((one) => one?.test(line)) !== has('v'))
      .slice(0, Number(max));
    const parts = (line: string): readonly string[] =>
      [...pattern.matches(line)].flatMap(({ groups: [whole] }) => whole || []);
    const lines = has('c') ? [String(found.length)] : has('o') ? found.flatMap(parts) : found;
    return [has('q') ? '' : joinLines(lines), Number(found.length === 0)];
  });
}

function patternOf(given: string, has: (flag: string) => boolean, steps: Steps): Pattern | null {
  if (given.includes('\n') || (has('w') && !/^\w(?:[\w .:-]*\w)?$/.test(given))) return null;
  const isExtended = has('E') || has('F') || has('P');
  const source = has('F') ? escapePattern(given) : given;
  if ((has('x') && /[|^$]/.test(source)) || (has('w') && source.includes('.') && has('x')))
    return null;
  const whole = has('x') ? `^${source}$` : has('w') ? String.raw`\b${source}\b` : source;
  return has('P')
    ? Pattern.perl(whole, steps, has('i'))
    : Pattern.posix(whole, steps, isExtended, has('i'));
}

const cut: Select = (text, options) => {
  const [fields, characters, delimiter] = ['f', 'c', 'd'].map((name) => optionOf(options, name));
  const list = fields ?? characters ?? '';
  const ranges = /^[1-9][^,]*$/.test(list) ? parseRanges(list) : null;
  const separator = fields === undefined ? '' : (delimiter ?? '\t');
  const isValid =
    fields === undefined ? delimiter === undefined : !characters && /^.$/.test(separator);
  if (ranges === null || !isValid || /[^\0-\x7F]/.test(text)) return null;
  return [joinLines(linesOf(text).map((line) => cutLine(line, separator, ranges)))];
};

const AWK = /^(?:\/((?:\\.|[^/\\])+)\/ ?)?\{ ?print \$(\d{1,3}|NF) ?(?:; ?(exit ?;? ?)?)?\}$/;

const awk: Select = (text, options, steps) => {
  const program = (options.operands[0] ?? '').trim().replaceAll(/\s+(?![^/]{0,200}\/)/g, ' ');
  const [, source = '', field, exit] = AWK.exec(program) ?? [];
  const pattern = Pattern.posix(source, steps, true);
  const separator = optionOf(options, 'F') ?? ' ';
  const isPlain = /^[^\\t]$/.test(separator) && !/\\\w|\{/.test(source);
  // An unknown value counts as one word, but may contain any other separator.
  const isOpen = hasUnknown(text) && (separator !== ' ' || source !== '');
  if (field === undefined || pattern === null || !isPlain || isOpen) return null;
  const lines = linesOf(text).filter((line) => pattern.test(line));
  const fieldOf = (line: string): string => {
    const all = separator === ' ' ? (line.match(/[^ \t]+/g) ?? []) : line.split(separator);
    return [line].concat(all).at(field === 'NF' ? -1 : Number(field)) ?? '';
  };
  return [joinLines(lines.slice(0, exit ? 1 : undefined).map(fieldOf))];
};

const tr: Select = (text, { given, operands }, steps) => {
  const [from, to] = operands.map((set) =>
    /\\(?![nrt])|[^\0-\x7F]/.test(set) ? null : expandSet(set),
  );
  const isValid = operands.length === (given.has('d') ? 1 : 2) && (given.has('d') || Boolean(to));
  if (!isValid || from === undefined || from === null) return null;
  steps.spend((text.length * (16 + from.length)) / 64);
  return [translateCharacters(text, from, to ?? '')];
};

/** @param choose returns null for a sign that is not supported */
function lineRange(
  choose: (lines: readonly string[], count: number, sign: string) => readonly string[] | null,
): TwinProgram {
  const program = filter('n|lines=', 0, (text, options) => {
    const [, sign = '', count] = /^([-+]?)(\d+)$/.exec(optionOf(options, 'n') ?? '10') ?? [];
    const lines = count === undefined ? null : choose(splitLines(text), Number(count), sign);
    return lines && [lines.join('')];
  });
  return (call: TwinCall) =>
    program({
      ...call,
      args: call.args.map((arg, at) => (at === 0 ? arg.replace(/^-(?=\d+$)/, '-n') : arg)),
    });
}

export const FILTERS: Readonly<Record<string, TwinProgram>> = {
  grep: grep(''),
  egrep: grep('E'),
  fgrep: grep('F'),
  cut: filter('d|delimiter= f|fields= c=', 0, cut),
  awk: filter('+F=', 1, awk),
  tr: filter('+d', 2, tr),
  head: lineRange((lines, count, sign) => (sign === '' ? lines.slice(0, count) : null)),
  tail: lineRange((lines, count, sign) =>
    lines.slice(Math.max(0, sign === '+' ? count - 1 : lines.length - count)),
  ),
  rev: filter('', 0, (text) => [reverseLines(text)]),
};
