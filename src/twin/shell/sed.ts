/** The part of sed that start-up scripts use: `s`, `d`, `p`, `a`, `i` and `c`, with one address. */
import type { ExitStatus } from '../../shell/interpreter/Shell.ts';
import { withOptions, type Options } from '../../shell/options.ts';
import { Pattern } from '../../shell/Pattern.ts';
import type { Steps } from '../../shell/Steps.ts';
import { contentOf, statusOf } from './filePrograms.ts';
import { linesOf } from './filters.ts';
import { unknownResult, unsupported } from './results.ts';
import type { Call } from './TwinShell.ts';
import { hasUnknown, hasUnknownOutput } from './Unknowns.ts';

/** The state of one line while the commands run. `text` is null once it is deleted. */
interface Cycle {
  text: string | null;
  /** Whether the output ends with the text of `a` or `c`. */
  hasAdded?: boolean;
  readonly printed: string[];
  readonly appended: string[];
}

interface Command {
  readonly selects: (text: string, number: number, isLast: boolean) => boolean;
  readonly run: (cycle: Cycle, text: string) => void;
}

const ADDRESS = /^([1-9]\d*|\$|\/(?:\\.|[^/\\\n])+\/)?[ \t]*(?:(!)[ \t]*)?/;
const SUBSTITUTION =
  /^s([^\\\n])((?:\\.|(?!\1)[^\\\n])+)\1((?:\\.|(?!\1)[^\\\n])*)\1([gIip]*)[ \t]*(?=[;\n]|$)/s;
const INSERTION =
  /^([aic])[ \t]*(?![ \t])(?:\\\n[ \t]*(?![ \t])|\\(?![nt\\]))?((?:[^\\\n]|\\[nt])+)(?=\n|$)/;
const SCRIPT_MAX = 20_000;

export function sed(call: Call): ExitStatus {
  const suffix = call.args.map((arg) => /^-[Enr]*i(.+)/.exec(arg)?.[1]).find(Boolean);
  const args = call.args.map((arg) => arg.replace(/^(-[Enr]*i).+/, '$1'));
  const isInPlace = args.some((arg) => /^-[a-z]*i|^--in-place/i.test(arg));
  const otherwise = isInPlace ? unsupported : unknownResult;
  const supported = 'n|quiet E|r|regexp-extended i|in-place e|expression=';
  const run = (_: Call, options: Options): ExitStatus =>
    edit(call, options, suffix) ?? otherwise(call);
  return withOptions(supported, otherwise, run)({ ...call, args });
}

/** Returns null if the script is not supported. */
function edit(call: Call, { given, operands }: Options, suffix?: string): ExitStatus | null {
  const { shell } = call;
  const { files, steps } = shell.machine;
  const script = given.get('e')?.join('\n') ?? operands[0];
  const names = operands.slice(given.has('e') ? 0 : 1);
  const commands = script === undefined ? null : commandsOf(script, given.has('E'), steps);
  if (commands === null || (given.has('i') ? names.length === 0 : names.length > 1)) return null;
  const edited = (name: string): string =>
    editText(call, contentOf(call, name), commands, given.has('n'), name === '-');
  const status = statusOf(call, names);
  if (!given.has('i')) call.write(edited(names[0] ?? '-'));
  for (const name of given.has('i') ? names : []) {
    const path = shell.pathOf(name);
    const isKnown = statusOf(call, [name]) === 0;
    if (suffix !== undefined) files.copy(path, path + suffix);
    if (!files.write(path, edited(name))) return 4;
    if (!isKnown) files.doubt(path);
  }
  return status;
}

function editText(
  { shell }: Call,
  text: string,
  commands: readonly Command[],
  isQuiet: boolean,
  isPiped: boolean,
): string {
  const { origins, steps } = shell.machine;
  steps.spend(text.length / 16);
  const lines = linesOf(text);
  const outputs = lines.map((line, at) => {
    const cycle: Cycle = { text: line, printed: [], appended: [] };
    for (const { selects, run } of commands)
      if (cycle.text !== null && selects(steps.text(cycle.text), at + 1, at === lines.length - 1))
        run(cycle, cycle.text);
    const own = isQuiet || cycle.text === null ? [] : [cycle.text];
    // GNU sed keeps a missing line break at the end of the last line.
    const isCut = at === lines.length - 1 && !text.endsWith('\n') && !cycle.hasAdded;
    const output = steps.text(
      [...cycle.printed, ...own, ...cycle.appended].map((one) => `${one}\n`).join(''),
    );
    if (output !== `${line}\n`) origins.note(output, origins.placeOf(line) ?? shell.at);
    // A command may have matched an unknown by chance, or have failed to match it.
    const isOpen = isPiped
      ? hasUnknown(line)
      : hasUnknown(line.charAt(0)) || (isQuiet && hasUnknownOutput(line));
    if (isOpen && !hasUnknown(output)) return `${shell.unknown('sed', line + output)}\n`;
    return isCut && (own.length > 0 || cycle.printed.at(-1) === (cycle.text ?? line))
      ? output.slice(0, -1)
      : output;
  });
  return outputs.join('');
}

function commandsOf(script: string, isExtended: boolean, steps: Steps): readonly Command[] | null {
  if (script.length > SCRIPT_MAX) return null;
  const commands: Command[] = [];
  for (let rest = script.replace(/^[\s;]+/, ''); rest !== ''; rest = rest.replace(/^[\s;]+/, '')) {
    const [lead = '', address, negation] = ADDRESS.exec(steps.text(rest)) ?? [];
    const found = actionOf(rest.slice(lead.length), isExtended, steps);
    const pattern = address?.startsWith('/')
      ? patternOf(address.slice(1, -1), '/', isExtended, steps)
      : undefined;
    if (found === null || pattern === null) return null;
    const selects: Command['selects'] = (text, number, isLast) =>
      (pattern?.test(text) ?? (address === '$' ? isLast : Number(address ?? number) === number)) ===
      !negation;
    commands.push({ selects, run: found[1] });
    rest = rest.slice(lead.length + found[0]);
  }
  return commands;
}

function patternOf(
  source: string,
  delimiter: string,
  isExtended: boolean,
  steps: Steps,
  ignoresCase = false,
): Pattern | null {
  if (hasUnknown(source) || (/[|+?.*^$\w]/.test(delimiter) && source.includes(`\\${delimiter}`)))
    return null;
  return Pattern.posix(
    source.replaceAll(/\\./g, (one) => ESCAPES[one] ?? one),
    steps,
    isExtended,
    ignoresCase,
  );
}

const ESCAPES: Readonly<Record<string, string>> = { '\\n': '\n', '\\t': '\t', '\\r': '\r' };

function actionOf(
  script: string,
  isExtended: boolean,
  steps: Steps,
): readonly [length: number, Command['run']] | null {
  const [simple] = /^[dp](?=[ \t]*(?:[;\n]|$))/.exec(script) ?? [];
  if (simple === 'd') return [1, (cycle) => void (cycle.text = null)];
  if (simple === 'p') return [1, (cycle, text) => void cycle.printed.push(text)];
  const [insertion, kind, given = ''] = INSERTION.exec(script) ?? [];
  if (insertion !== undefined) {
    const added = given.replaceAll(/\\./g, (one) => ESCAPES[one] ?? one);
    const insert: Command['run'] = (cycle) => {
      (kind === 'a' ? cycle.appended : cycle.printed).push(steps.text(added));
      if (kind === 'c') cycle.text = null;
      cycle.hasAdded ||= kind !== 'i';
    };
    return given.trim() === '' ? null : [insertion.length, insert];
  }
  const [whole, delimiter = '', source = '', replacement = '', flags = ''] =
    SUBSTITUTION.exec(script) ?? [];
  const pattern = patternOf(source, delimiter, isExtended, steps, /i/i.test(flags));
  const escapes = replacement.match(/\\./gs) ?? [];
  const isListed = (escape: string): boolean =>
    /^\\\d$/.test(escape)
      ? Number(escape[1]) <= (pattern?.groupCount ?? 0)
      : /^\\[nrt\W]$/.test(escape);
  if (whole === undefined || pattern === null || !escapes.every(isListed)) return null;
  const substitute: Command['run'] = (cycle, text) => {
    if (!pattern.test(text)) return;
    cycle.text = pattern.replace(text, flags.includes('g'), ({ groups }) =>
      replacement.replaceAll(/\\.|&/gs, (one) =>
        steps.text(
          groups[one === '&' ? 0 : Number(one[1]?.trim() || Number.NaN)] ??
            ESCAPES[one] ??
            one.slice(1),
        ),
      ),
    );
    if (flags.includes('p')) cycle.printed.push(cycle.text);
  };
  return [whole.length, substitute];
}
