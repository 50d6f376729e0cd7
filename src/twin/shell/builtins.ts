/** The shell's own commands. One that is not modelled is reported, because it may change any variable. */
import { makeOpaque } from '../../shell/interpreter/assignments.ts';
import { testArguments } from '../../shell/interpreter/conditions.ts';
import { splitFields, textOf } from '../../shell/interpreter/fields.ts';
import { optionOf, withOptions, type Options } from '../../shell/options.ts';
import { checkFolder } from './redirects.ts';
import { consume, failure, succeeding, unknownResult, unsupported } from './results.ts';
import { runArguments, runFile, runProgram, runScript } from '../../shell/interpreter/runCommand.ts';
import type { Call, Option, Program, Shell, ExitStatus } from '../../shell/interpreter/Shell.ts';
import { hasUnknown, hasUnknownOutput, mayBeEmpty } from './Unknowns.ts';

const NOT_MODELLED =
  'alias builtin declare enable export getopts let local mapfile popd pushd readarray readonly typeset';
const SET_OPTIONS: readonly (readonly [letter: string, Option])[] = [
  ['e', 'errexit'],
  ['u', 'nounset'],
  ['f', 'noglob'],
  ['a', 'allexport'],
  ['pipefail', 'pipefail'],
];
/** These options change only the log, or the handling of jobs and traps. */
const IRRELEVANT_OPTION = /^(?:[xvmhbETl]|xtrace|verbose|monitor|errtrace|functrace)$/;
const NAME = /^[A-Za-z_]\w*$/;

/** Applies the options of `set` or of a new shell. Returns the operands, or null for an option that is not supported. */
function setOptions(shell: Shell, args: readonly string[], own = ''): readonly string[] | null {
  let at = 0;
  for (let arg = args[0]; arg !== undefined && /^[-+]\w/.test(arg); arg = args[++at])
    for (const letter of arg.slice(1)) {
      const name = letter === 'o' ? (args[++at] ?? '') : letter;
      const option = SET_OPTIONS.find((names) => names.includes(name))?.[1];
      if (option !== undefined) shell.options[arg.startsWith('-') ? 'add' : 'delete'](option);
      else if (!IRRELEVANT_OPTION.test(name) && name !== own) return null;
    }
  return args.slice(at);
}

function set(call: Call): ExitStatus {
  const { shell, args } = call;
  const rest = args.length === 0 ? null : setOptions(shell, args);
  if (rest === null || /^-(?!-$)/.test(rest[0] ?? '')) return unsupported(call);
  if (rest.length > 0)
    shell.parameters = shell.parameters.slice(0, 1).concat(rest.slice(Number(rest[0] === '--')));
  return 0;
}

function startShell(call: Call): ExitStatus {
  const { shell, name } = call;
  // Without operands, a shell reads its script from the input even without `-s`.
  const given = call.args.join() === '-s' ? [] : call.args;
  const args = given.filter((arg) => !/^--(?:norc|noprofile|login)$/.test(arg));
  const child = Object.assign(shell.child([name]), { isBash: name.endsWith('bash') });
  const rest = setOptions(child, args, 'c');
  if (rest === null) return unsupported(call);
  const options = args.slice(0, args.length - rest.length);
  const [first, ...others] = rest.slice(Number(rest[0] === '--'));
  if (first === undefined) return runScript(child, consume(call), name, call);
  if (!options.some((option) => /^-\w*c/.test(option)))
    return runFile(Object.assign(child, { parameters: [first, ...others] }), first, call);
  if (others.length > 0) child.parameters = others;
  return runScript(child, first, `${name} -c`, call);
}

function leaveLoop(kind: 'break' | 'continue'): Program {
  return (call) => {
    const { shell, args } = call;
    if (shell.loops === 0 || !/^(?:[1-9]\d*)?$/.test(args.join(' '))) return unsupported(call);
    shell.jump = kind;
    shell.loopsToLeave = Math.min(shell.loops, Number(args[0] ?? 1));
    return 0;
  };
}

function jump(kind: 'exit' | 'return'): Program {
  return (call) => {
    const { shell, args } = call;
    const text = args.join(' ');
    if (hasUnknown(text)) return shell.leave(kind, `${text} is a failure`);
    if (!/^(?:-?\d{1,9})?$/.test(text) || (kind === 'return' && !shell.canReturn))
      return unsupported(call);
    return shell.leave(kind, args.length === 0 ? shell.status : Number(text) & 255);
  };
}

function source(call: Call): ExitStatus {
  const { shell, args } = call;
  const { parameters, canReturn } = shell;
  shell.canReturn = true;
  if (args.length > 1) shell.parameters = parameters.slice(0, 1).concat(args.slice(1));
  const status = runFile(shell, args[0] ?? '', call);
  if (args.length > 1) shell.parameters = parameters;
  shell.canReturn = canReturn;
  if (shell.jump === 'return') shell.jump = null;
  return status;
}

function read(call: Call, options: Options): ExitStatus {
  const { shell, input } = call;
  const array = optionOf(options, 'a');
  const names = array === undefined ? options.operands : [array];
  if (!names.every((name) => NAME.test(name))) return unsupported(call);
  const end = input.text.indexOf(optionOf(options, 'd')?.charAt(0).replace(/^$/, '\0') ?? '\n');
  const line = shell.machine.steps.text(end < 0 ? input.text : input.text.slice(0, end));
  if (line.includes('\\') && !options.given.has('r')) return unsupported(call);
  // An unknown output may have any number of lines.
  const isOpen = line !== '' && mayBeEmpty(line);
  if (!isOpen) input.text = end < 0 ? '' : input.text.slice(end + 1);
  const fields = splitFields(shell, [{ kind: 'expanded', text: line }]).map(textOf);
  if (array !== undefined) shell.set(array, fields);
  else if (names.length === 0) shell.set('REPLY', [line]);
  else
    for (const [at, name] of names.entries()) {
      const isRest = at === names.length - 1 && fields.length > names.length;
      const own = isRest ? restOf(shell, line, fields.slice(0, at)) : (fields[at] ?? '');
      shell.set(name, [names.length > 1 && hasUnknownOutput(line) ? line : own]);
    }
  return isOpen ? `${line} has ended` : Number(end < 0);
}

/** The last variable of `read` gets the rest of the line, with its separators. */
function restOf(shell: Shell, line: string, taken: readonly string[]): string {
  const separators = shell.get('IFS') ?? ' \t\n';
  const isSpace = (at: number): boolean =>
    /[ \t\n]/.test(line.charAt(at)) && separators.includes(line.charAt(at));
  let from = 0;
  let to = line.length;
  while (isSpace(from)) from++;
  for (const field of taken) {
    for (from += field.length; isSpace(from);) from++;
    if (separators.includes(line.charAt(from))) from++;
    while (isSpace(from)) from++;
  }
  while (to > from && isSpace(to - 1)) to--;
  return line.slice(from, to);
}

function unset({ shell }: Call, { given, operands }: Options): ExitStatus {
  for (const operand of operands) {
    const [name = ''] = operand.split('[');
    if (given.has('f')) shell.functions.delete(name);
    else if (name !== operand || shell.attributes.get(name) === 'readonly') makeOpaque(shell, name);
    else {
      if (!shell.variables.delete(name) && !given.has('v')) shell.functions.delete(name);
      shell.exported.delete(name);
      shell.attributes.delete(name);
    }
  }
  return 0;
}

function shift(call: Call): ExitStatus {
  const { shell, args } = call;
  const count = Number(args[0] ?? 1);
  if (!/^\d+$/.test(args[0] ?? '1') || shell.listIn(shell.parameters.slice(1, count + 1)))
    return unsupported(call);
  shell.machine.steps.spend(shell.parameters.length / 16);
  if (count >= shell.parameters.length) return 1;
  shell.parameters = shell.parameters.toSpliced(1, count);
  return 0;
}

function cd(call: Call, { operands: [folder = '-', more] }: Options): ExitStatus {
  const { shell } = call;
  if (folder === '-' || more !== undefined) return unsupported(call);
  if (shell.machine.files.find(shell.pathOf(folder)) !== null) return failure(call);
  checkFolder(shell, `${folder || '.'}/`);
  shell.folder = shell.pathOf(folder);
  return 0;
}

function test(call: Call, args: readonly string[]): ExitStatus {
  const result = testArguments(call.shell, args);
  return result === null ? failure(call, 2) : Number(!result);
}

/** `command -v` and `which`. The name of a server or its client stands for its path, because it runs the same program. */
export function locate(call: Call, name = ''): ExitStatus {
  if (/^(?:redis|valkey)-(?:server|sentinel|cli)$/.test(name)) {
    call.write(`${name}\n`);
    return 0;
  }
  const status = unknownResult(call);
  return call.shell.functions.has(name) || name === 'timeout' ? 0 : status;
}

export const BUILTINS: Readonly<Record<string, Program>> = {
  ...Object.fromEntries(NOT_MODELLED.split(' ').map((name) => [name, unsupported])),
  ...Object.fromEntries(['sh', 'bash', 'ash', 'dash'].map((name) => [name, startShell])),
  false: () => 1,
  exit: jump('exit'),
  return: jump('return'),
  break: leaveLoop('break'),
  continue: leaveLoop('continue'),
  test: (call) => test(call, call.args),
  '[': (call) => (call.args.at(-1) === ']' ? test(call, call.args.slice(0, -1)) : failure(call, 2)),
  eval: (call) => runScript(call.shell, call.args.join(' '), 'eval', call),
  exec: withOptions('+a=', unsupported, (call, { operands }) =>
    operands.length === 0
      ? 0
      : call.shell.leave('exit', runArguments(call.shell.child([]), operands, call)),
  ),
  command: withOptions('+v', unknownResult, (call, { given, operands: [name, ...args] }) => {
    if (given.has('v')) return locate(call, name);
    return name === undefined ? 0 : runProgram({ ...call, name, args });
  }),
  // The commands of a trap run after the server has started, so only their output is unknown.
  trap: succeeding(unknownResult),
  shopt: (call) =>
    /^-[su] (?:extglob|checkwinsize|huponexit)$/.test(call.args.join(' ')) ? 0 : unsupported(call),
  cd: withOptions('L P', unsupported, cd),
  unset: withOptions('+f v', unsupported, unset),
  read: withOptions('+r s a= d= p= t=', unsupported, read),
  '.': source,
  source,
  set,
  shift,
};
