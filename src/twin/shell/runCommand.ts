/** Runs one simple command: its assignments, and a function, a program or a script. */
import { parse, type Assignment, type Command } from 'unbash';
import { Expander } from './expand.ts';
import { baseName } from './paths.ts';
import { withRedirects } from './redirects.ts';
import type { Call, Shell, Status, Streams } from './Shell.ts';
import { hasUnknown, TEXT_MAX } from './Unknowns.ts';

/** These limits end a script that loops or recurses without end. */
const STEPS_MAX = 100_000;
const DEPTH_MAX = 30;
const ELEMENTS_MAX = 4_096;
const DECLARATIONS = /^(?:export|local|declare|readonly|typeset)$/;
const SEARCH_PATH = ['/usr/local/bin', '/usr/bin', '/bin'];

export function runCommand(shell: Shell, command: Command, streams: Streams): Status {
  const words = new Expander(shell);
  const assignments = command.prefix.filter((one) => one.type === 'Assignment');
  const { name, args, redirects } = command;
  if (name === undefined) {
    // The status of an assignment is that of its last substitution. `$(< file)` prints the file.
    const isSubstituted = assignments.some(({ text }) => /\$\(|`/.test(text));
    for (const assignment of assignments) assign(words, assignment);
    return withRedirects(words, redirects, streams, ({ input, write }) => {
      if (input !== streams.input) write(input.text);
      return isSubstituted ? shell.status : 0;
    });
  }
  if (DECLARATIONS.test(name.value)) return declare(words, name.value, args);
  const argv = [name, ...args].flatMap((word) =>
    word.type === 'Word' ? words.fields(word) : word.text,
  );
  const before = assignments.map((one) => [one.name, shell.variables.get(one.name)] as const);
  for (const assignment of assignments) shell.exported.add(assign(words, assignment));
  const status = withRedirects(words, redirects, streams, (inner) =>
    runArguments(shell, argv, inner),
  );
  restore(shell, before);
  return status;
}

function assign(words: Expander, { name, value, append, index }: Assignment): string {
  const { variables, machine } = words.shell;
  const old = variables.get(name) ?? [];
  if (value.type === 'ArrayValue') {
    const all = (append ? old : []).concat(value.elements.flatMap((one) => words.fields(one)));
    const isLong = all.length > ELEMENTS_MAX || all.join('').length > TEXT_MAX;
    variables.set(name, isLong ? [machine.unknowns.output(name)] : all);
  } else {
    const subscript = words.text(index);
    const at = Math.min(old.length, Number(words.shell.get(subscript) ?? subscript) || 0);
    const text = (append ? (old[at] ?? '') : '') + words.text(value);
    variables.set(
      name,
      old.toSpliced(at, 1, text.length > TEXT_MAX ? machine.unknowns.value(name) : text),
    );
  }
  return name;
}

function declare(words: Expander, keyword: string, args: Command['args']): Status {
  const { shell } = words;
  for (const arg of args) {
    const texts = arg.type === 'Word' ? words.fields(arg) : [arg.name];
    for (const [, name = '', value] of texts.map((text) => /^(\w+)(?:=(.*))?$/s.exec(text) ?? [])) {
      if (keyword === 'local' && !shell.hidden.has(name))
        shell.hidden.set(name, shell.variables.get(name));
      if (keyword === 'export') shell.exported.add(name);
      if (value !== undefined) shell.variables.set(name, [value]);
    }
    if (arg.type === 'Assignment') assign(words, arg);
  }
  return 0;
}

function restore(
  { variables }: Shell,
  values: Iterable<readonly [string, readonly string[] | undefined]>,
): void {
  for (const [name, value] of values)
    if (value === undefined) variables.delete(name);
    else variables.set(name, value);
}

export function runArguments(shell: Shell, argv: readonly string[], streams: Streams): Status {
  const { machine } = shell;
  const [name, ...args] = argv;
  if (name === undefined || shell.isStopped) return 0;
  if (++machine.steps > STEPS_MAX || shell.depth > DEPTH_MAX) {
    machine.onUnread(baseName(shell.parameters[0] ?? ''), shell.at);
    machine.isBlocked = true;
    return 1;
  }
  const call = { ...streams, name, args, shell };
  shell.depth++;
  const status = shell.functions.has(name) ? runFunction(call) : runProgram(call);
  shell.depth--;
  return status;
}

function runFunction({ shell, name, args, ...streams }: Call): Status {
  const { parameters, hidden, source, offset } = shell;
  const { body, source: own } = shell.functions.get(name) ?? {};
  Object.assign(shell, { parameters: [parameters[0], ...args], hidden: new Map(), source: own });
  const status = body === undefined ? 0 : shell.machine.run(shell, body, streams);
  restore(shell, shell.hidden);
  Object.assign(shell, { parameters, hidden, source, offset });
  if (shell.jump === 'return') shell.jump = null;
  return status;
}

function runProgram(call: Call): Status {
  const { shell, name, args } = call;
  const { files, programOf, onUnread } = shell.machine;
  const paths = name.includes('/')
    ? [shell.pathOf(name)]
    : SEARCH_PATH.map((bin) => `${bin}/${name}`);
  const script = paths.find((path) => files.find(path) !== null);
  if (script !== undefined) return runFile(shell.child([name, ...args]), script, call);
  const program = programOf(name);
  if (program !== undefined) return program(call);
  if (hasUnknown(name)) onUnread(shell.machine.unknowns.nameIn(name), shell.at);
  else if (/\.sh$|\//.test(name) && !/^(?:\/usr)?\/s?bin\/[^.]+$/.test(name))
    return runFile(shell.child([name, ...args]), name, call);
  return runUnknown(call);
}

export function runFile(shell: Shell, path: string, streams: Streams): Status {
  const { files, unknowns, onUnread } = shell.machine;
  const text = files.read(shell.pathOf(path));
  const isMissing = text.trim().length === 1 && hasUnknown(text);
  if (/^#!.*sh +-[a-z]*e/.test(text)) shell.exitsOnError = true;
  if (!isMissing && !/^#!(?!.*sh\b)/.test(text))
    return runScript(shell, text, baseName(path), streams);
  onUnread(isMissing ? unknowns.nameIn(text) : path, shell.at);
  return `${path} fails`;
}

/** @param name names the script if it has a syntax error */
export function runScript(shell: Shell, source: string, name: string, streams: Streams): Status {
  const { scripts, onUnread, run } = shell.machine;
  const script = scripts.get(source) ?? parse(source);
  scripts.set(source, script);
  if (script.errors?.length) onUnread(name, shell.at, name !== 'eval' && !hasUnknown(source));
  const { source: outer, offset, caller } = shell;
  Object.assign(shell, { caller: shell.at, source, offset: 0 });
  const status = run(shell, script, streams);
  Object.assign(shell, { source: outer, offset, caller });
  return status;
}

/** Prints an unknown output, and fails or succeeds. */
export function unknownResult({ shell, name, args, input, write }: Call): Status {
  const identity = [name, ...args, input.text].join(' ');
  write(`${shell.machine.unknowns.output(baseName(name), identity)}\n`);
  return `${identity} fails`;
}

/** A program that is not modelled may have changed each configuration file that it was given. */
export function runUnknown(call: Call): Status {
  const { files, unknowns } = call.shell.machine;
  for (const path of call.args.map((arg) => call.shell.pathOf(arg))) {
    const text = path.endsWith('.conf') ? files.find(path) : null;
    if (text !== null) files.write(path, `${text}\n${unknowns.output(baseName(call.name))}\n`);
  }
  return unknownResult(call);
}
