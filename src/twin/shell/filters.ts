/** The programs that select parts of their input. An unknown output stays unknown. */
import { posixRegExp, withClasses } from './patterns.ts';
import { unknownResult } from './runCommand.ts';
import type { Call, Program } from './Shell.ts';
import { hasUnknown, hasUnknownOutput } from './Unknowns.ts';

interface Options {
  readonly flags: string;
  readonly values: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** @param valued the letters of the options that take a value */
function optionsOf(args: readonly string[], valued: string): Options {
  const [values, operands, rest] = [new Map<string, string>(), [] as string[], [...args]];
  let flags = '';
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const letter = arg.charAt(1);
    if (!/^-\w/.test(arg)) operands.push(arg);
    else if (/\d/.test(letter)) values.set('n', arg.slice(1));
    else if (valued.includes(letter)) values.set(letter, arg.slice(2) || (rest.shift() ?? ''));
    else flags += arg.slice(1);
  }
  return { flags, values, operands };
}

/** Returns null if the options are not supported. */
type Select = (lines: readonly string[], options: Options) => readonly string[] | null;

/** @param leading the number of operands before the names of files */
function filter(valued: string, leading: number, select: Select): Program {
  return (call: Call) => {
    const { shell, args, input } = call;
    const options = optionsOf(args, valued);
    const paths = options.operands.slice(leading).map((path) => shell.pathOf(path));
    const read = (path: string): string =>
      shell.machine.files.has(path) === false ? '' : shell.machine.files.read(path);
    const text = paths.length > 0 ? paths.map(read).join('') : input.text;
    const isKnown =
      !hasUnknownOutput(text) &&
      !args.some(hasUnknown) &&
      !(text.trim().length === 1 && hasUnknown(text) && call.name === 'grep');
    const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
    const selected = isKnown ? select(lines, options) : null;
    if (selected === null) return unknownResult({ ...call, input: { text } });
    if (!options.flags.includes('q')) call.write(selected.map((line) => `${line}\n`).join(''));
    const isNone = options.flags.includes('c') ? selected[0] === '0' : selected.length === 0;
    return Number(call.name.endsWith('grep') && isNone);
  };
}

function grep(isExtended: boolean): Program {
  return filter('m', 1, (lines, { flags, operands: [source = ''] }) => {
    const pattern = posixRegExp(
      source,
      isExtended || /[EP]/.test(flags),
      flags.includes('i') ? 'i' : '',
    );
    if (pattern === null || /[^EPFceioqsv]/.test(flags)) return null;
    const has = (line: string): boolean =>
      flags.includes('F') ? line.includes(source) : pattern.test(line);
    const found = lines.filter((line) => has(line) !== flags.includes('v'));
    if (flags.includes('c')) return [String(found.length)];
    return flags.includes('o') ? found.map((line) => pattern.exec(line)?.[0] ?? '') : found;
  });
}

const cut: Select = (lines, { values }) => {
  const [, from, dash, to] =
    /^(\d+)(-?)(\d*)$/.exec(values.get('f') ?? values.get('c') ?? '') ?? [];
  const separator = values.has('f') ? (values.get('d') ?? '\t') : '';
  if (from === undefined) return null;
  const end = dash ? Number(to) || Infinity : Number(from);
  return lines.map((line) =>
    line.includes(separator)
      ? line
          .split(separator)
          .slice(Number(from) - 1, end)
          .join(separator)
      : line,
  );
};

const awk: Select = (lines, { values, operands: [program = ''] }) => {
  const [, source = '', field] =
    /^\s*(?:\/(.*)\/)?\s*\{\s*print\s+\$(\d+|NF)[\s;]*(?:exit[\s;]*)?\}\s*$/.exec(program) ?? [];
  const pattern = posixRegExp(source, true);
  if (field === undefined || pattern === null) return null;
  return lines
    .filter((line) => pattern.test(line))
    .map(
      (line) =>
        [line, ...line.trim().split(values.get('F') ?? /\s+/)].at(
          field === 'NF' ? -1 : Number(field),
        ) ?? '',
    );
};

const tr: Select = (lines, { flags, operands }) => {
  const [from = '', to = ''] = operands.map(charactersOf);
  if (/[^d]/.test(flags)) return null;
  const changed = lines.join('\n').replaceAll(/./gs, (one) => {
    const at = from.indexOf(one);
    return at < 0 ? one : to.charAt(Math.min(at, to.length - 1));
  });
  return changed.split('\n');
};

function charactersOf(set: string): string {
  return withClasses(set)
    .replaceAll(
      /\\([nrts])/g,
      (_, code: string) => ({ n: '\n', r: '\r', t: '\t' })[code] ?? ' \t\r\n',
    )
    .replaceAll(/(\w)-(\w)/g, (_, from: string, to: string) => {
      const length = to.charCodeAt(0) - from.charCodeAt(0) + 1;
      return Array.from({ length }, (_one, at) =>
        String.fromCharCode(from.charCodeAt(0) + at),
      ).join('');
    });
}

function countOf({ values }: Options): number {
  return Number(values.get('n') ?? 10);
}

export const FILTERS: Readonly<Record<string, Program>> = {
  grep: grep(false),
  egrep: grep(true),
  cut: filter('dfc', 0, cut),
  awk: filter('F', 1, awk),
  tr: filter('', 2, tr),
  head: filter('n', 0, (lines, options) =>
    options.flags ? null : lines.slice(0, countOf(options)),
  ),
  tail: filter('n', 0, (lines, options) => (options.flags ? null : lines.slice(-countOf(options)))),
  rev: filter('', 0, (lines) => lines.map((line) => line.split('').toReversed().join(''))),
};
