/** The shell's own commands, and the programs that only start another program. */
import { testArguments } from './conditions.ts';
import { runArguments, runFile, runScript } from './runCommand.ts';
import type { Call, Program, Shell, Status } from './Shell.ts';
import { hasUnknownOutput } from './Unknowns.ts';

export function succeeding(act: (call: Call) => unknown): Program {
  return (call) => {
    act(call);
    return 0;
  };
}

function leaveLoop(kind: 'break' | 'continue'): Program {
  return succeeding(({ shell, args }) => {
    shell.jump = kind;
    shell.loopsToLeave = Number(args[0] ?? 1);
  });
}

/** Applies `-e`, `+e` and `-o errexit`. No other option changes what a script does here. */
function setOptions(shell: Shell, options: readonly string[]): Shell {
  for (const [at, option] of options.entries())
    if (/^[-+][a-z]*e/.test(option) || options[at + 1] === 'errexit')
      shell.exitsOnError = option.startsWith('-');
  return shell;
}

function jump(kind: 'exit' | 'return'): Program {
  return ({ shell, args: [status] }) => {
    shell.jump = kind;
    return status === undefined ? shell.status : Number(status);
  };
}

/** @param operands the number of arguments between the program's options and the command */
function wrapper(operands: number): Program {
  return (call) => {
    const start = call.args.findIndex((arg) => !/^-|^\d+$/.test(arg));
    return start < 0 ? 0 : runArguments(call.shell, call.args.slice(start + operands), call);
  };
}

function startShell(call: Call): Status {
  const { shell, name, args } = call;
  const at = args.findIndex(
    (arg, index) => !/^[-+]/.test(arg) && !/^-\w*o$/.test(args[index - 1] ?? ''),
  );
  const options = at < 0 ? args : args.slice(0, at);
  const child = (parameters: readonly string[]): Shell =>
    setOptions(shell.child(parameters), options);
  if (at < 0) return runScript(child([name]), call.input.text, name, call);
  const [first = '', ...rest] = args.slice(at);
  if (!options.some((option) => /^-[a-z]*c/.test(option)))
    return runFile(child([first, ...rest]), first, call);
  return runScript(child(rest.length > 0 ? rest : [name]), first, `${name} -c`, call);
}

function source(call: Call): Status {
  const status = runFile(call.shell, call.args[0] ?? '', call);
  if (call.shell.jump === 'return') call.shell.jump = null;
  return status;
}

function exec(call: Call): Status {
  const status = runArguments(call.shell, call.args, call);
  if (call.args.length > 0) call.shell.jump = 'exit';
  return status;
}

function env(call: Call): Status {
  const child = call.shell.child(call.shell.parameters);
  const start = call.args.findIndex(
    (arg, at) => !/^-|^\w+=/.test(arg) && call.args[at - 1] !== '-u',
  );
  for (const arg of start < 0 ? [] : call.args.slice(0, start)) {
    const [, name = '', value = ''] = /^(\w+)=(.*)$/s.exec(arg) ?? [];
    child.variables.set(name, [value]);
    child.exported.add(name);
  }
  return start < 0 ? 0 : runArguments(child, call.args.slice(start), call);
}

function set({ shell, args }: Call): Status {
  const start = args[0] === '--' ? 1 : /^[-+]/.test(args[0] ?? '-') ? -1 : 0;
  if (start >= 0) shell.parameters = [shell.parameters[0] ?? '', ...args.slice(start)];
  else setOptions(shell, args);
  return 0;
}

function read({ shell, args, input }: Call): Status {
  const [line = '', ...rest] = input.text.split('\n');
  const isEnd = input.text === '';
  input.text = rest.join('\n');
  const names = args.filter((arg) => /^\w+$/.test(arg));
  const fields = line.trim().split(shell.get('IFS')?.trim() || /\s+/);
  const isArray = args.some((arg) => /^-\w*a/.test(arg));
  for (const [at, name] of names.entries()) {
    const own = at === names.length - 1 ? fields.slice(at).join(' ') : (fields[at] ?? '');
    shell.variables.set(name, isArray ? fields : [hasUnknownOutput(line) ? line : own]);
  }
  return Number(isEnd);
}

export const BUILTINS: Readonly<Record<string, Program>> = {
  false: () => 1,
  exit: jump('exit'),
  return: jump('return'),
  break: leaveLoop('break'),
  continue: leaveLoop('continue'),
  test: ({ shell, args }) => Number(!testArguments(shell, args)),
  '[': ({ shell, args }) => Number(!testArguments(shell, args.slice(0, -1))),
  eval: (call) => runScript(call.shell, call.args.join(' '), 'eval', call),
  cd: succeeding(({ shell, args }) => (shell.folder = shell.pathOf(args[0] ?? '/'))),
  unset: succeeding(({ shell, args }) => args.map((name) => shell.variables.delete(name))),
  shift: succeeding(
    ({ shell, args }) => (shell.parameters = shell.parameters.toSpliced(1, Number(args[0] ?? 1))),
  ),
  command: (call) => (call.args[0] === '-v' ? 0 : runArguments(call.shell, call.args, call)),
  '.': source,
  source,
  exec,
  env,
  set,
  read,
  ...Object.fromEntries(['sh', 'bash', 'ash', 'dash'].map((name) => [name, startShell])),
  ...Object.fromEntries(
    ['tini', 'dumb-init', 'nohup', 'sudo', 'nice', 'setpriv', 'timeout'].map((name) => [
      name,
      wrapper(0),
    ]),
  ),
  gosu: wrapper(1),
  'su-exec': wrapper(1),
};
