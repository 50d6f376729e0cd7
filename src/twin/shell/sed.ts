/** The part of sed that start-up scripts use: `s`, `d`, `p`, `a`, `i` and `c`, with one address. */
import { posixRegExp } from './patterns.ts';
import { runUnknown } from './runCommand.ts';
import type { Call, Status } from './Shell.ts';

/** Returns the lines that take the place of one line. */
type Step = (line: string, number: number, isLast: boolean, printed: string[]) => readonly string[];

const ADDRESS = /^\s*(\d+|\$|\/(?:\\.|[^/\\])*\/)?\s*(!?)\s*/;
const SUBSTITUTION = /^s(.)((?:\\.|(?!\1)[^\\])*)\1((?:\\.|(?!\1)[^\\])*)\1([gIip]*)[\s;]*/s;
const INSERTION = /^([aic])\\?\s*([^\n]*)\s*/;

export function sed(call: Call): Status {
  const { shell, args } = call;
  const { files, origins } = shell.machine;
  const flags = args
    .filter((arg) => /^-\w/.test(arg))
    .map((arg) => arg.split('.')[0])
    .join('');
  const operands = args.filter((arg) => !/^-[\w-]/.test(arg));
  const given = args.filter((_, at) => /^-\w*e$/.test(args[at - 1] ?? ''));
  const scripts = given.length > 0 ? given : operands.slice(0, 1);
  const paths = operands.slice(scripts.length).map((path) => shell.pathOf(path));
  const steps = stepsOf(scripts.join('\n'), /[Er]/.test(flags));
  if (steps === null) return runUnknown(call);
  const edit = (text: string): string => {
    const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
    const edited = lines.flatMap((line, at) => {
      const printed: string[] = [];
      const result = steps.reduce<readonly string[]>(
        (now, step) => now.flatMap((one) => step(one, at + 1, at === lines.length - 1, printed)),
        [line],
      );
      if (result.join() !== line)
        origins.note(result.join('\n'), origins.placeOf(line) ?? shell.at);
      return flags.includes('n') ? printed : [...printed, ...result];
    });
    return edited.map((line) => `${line}\n`).join('');
  };
  if (flags.includes('i') || args.includes('--in-place'))
    return Number(!paths.every((path) => files.write(path, edit(files.read(path)))));
  call.write(
    edit(paths.length > 0 ? paths.map((path) => files.read(path)).join('') : call.input.text),
  );
  return 0;
}

/** Returns null if the script uses anything else. */
function stepsOf(script: string, isExtended: boolean): readonly Step[] | null {
  const steps: Step[] = [];
  for (let rest = script.trim(); rest !== '';) {
    const [lead = '', address, negation] = ADDRESS.exec(rest) ?? [];
    const found = commandOf(rest.slice(lead.length), isExtended);
    const pattern = address?.startsWith('/')
      ? posixRegExp(address.slice(1, -1), isExtended)
      : undefined;
    if (found === null || pattern === null) return null;
    const [length, step] = found;
    steps.push((line, number, isLast, printed) => {
      const isChosen =
        pattern?.test(line) ?? (address === '$' ? isLast : Number(address ?? number) === number);
      return isChosen === (negation === '') ? step(line, number, isLast, printed) : [line];
    });
    rest = rest.slice(lead.length + length);
  }
  return steps;
}

function commandOf(text: string, isExtended: boolean): readonly [length: number, Step] | null {
  const [simple, letter] = /^([dp])(?:[\s;]+|$)/.exec(text) ?? [];
  if (simple !== undefined)
    return [
      simple.length,
      (line, _number, _isLast, printed) => (letter === 'p' && printed.push(line) ? [line] : []),
    ];
  const [insertion, kind, added = ''] = INSERTION.exec(text) ?? [];
  if (insertion !== undefined) {
    const lines = added.split(String.raw`\n`);
    return [
      insertion.length,
      (line) => (kind === 'c' ? lines : kind === 'a' ? [line, ...lines] : [...lines, line]),
    ];
  }
  const [whole, , source = '', replacement = '', flags = ''] = SUBSTITUTION.exec(text) ?? [];
  const pattern = posixRegExp(source, isExtended, flags.toLowerCase().replace('p', ''));
  if (whole === undefined || pattern === null) return null;
  const step: Step = (line, _number, _isLast, printed) => {
    const changed = line.replace(pattern, (...groups: string[]) => replaced(replacement, groups));
    if (flags.includes('p') && line.search(pattern) >= 0) printed.push(changed);
    return [changed];
  };
  return [whole.length, step];
}

function replaced(replacement: string, groups: readonly (string | undefined)[]): string {
  return replacement.replaceAll(/\\(.)|&/gs, (_, escaped: string = '0') => {
    if (/\d/.test(escaped)) return groups[Number(escaped)] ?? '';
    return escaped === 'n' ? '\n' : escaped;
  });
}
