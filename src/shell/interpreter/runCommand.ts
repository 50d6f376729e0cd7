/** Runs one simple command: its assignments, and a function, a program or a script. */
import { parse, type Command } from 'unbash';
import { isStackOverflow } from '../../base/isStackOverflow.ts';
import { DECLARATION, declare, expandAssignment } from './assignments.ts';
import { Expander } from './expand.ts';
import { baseName } from '../paths.ts';
import { withRedirects } from '../../twin/shell/redirects.ts';
import { runUnknown, unknownResult } from '../../twin/shell/results.ts';
import type { Call, Shell, ExitStatus, Streams } from './Shell.ts';
import { ScriptLimit } from '../Steps.ts';
import { hasUnknown } from '../../twin/shell/Unknowns.ts';

const SEARCH_PATH = ['/usr/local/bin', '/usr/bin', '/bin'];
const COMMAND_STEPS = 10;
/** The parser reads the inside of each parenthesis again. */
const NESTING_MAX = 100;

/** Runs the first command of a container. A script that exceeds a limit is stopped and reported. */
export function runLimited(shell: Shell, argv: readonly string[], streams: Streams): ExitStatus {
  const { progress } = shell.machine;
  Object.assign(progress, { isBlocked: false, shell });
  try {
    return runArguments(shell, argv, streams);
  } catch (thrown) {
    if (!(thrown instanceof ScriptLimit) && !isStackOverflow(thrown)) throw thrown;
    (progress.shell ?? shell).report(thrown instanceof ScriptLimit ? thrown.limit : 'depth', '');
    return 1;
  }
}

export function runCommand(shell: Shell, command: Command, streams: Streams): ExitStatus {
  const words = new Expander(shell, streams);
  const assignments = command.prefix.filter((one) => one.type === 'Assignment');
  const { name, args, redirects } = command;
  if (name === undefined) {
    // The status of an assignment is that of its last substitution. `$(< file)` prints the file.
    for (const assignment of assignments) expandAssignment(words, assignment)();
    return withRedirects(words, redirects, streams, ({ input, write }) => {
      if (input !== streams.input && assignments.length === 0) write(input.text);
      return words.status ?? 0;
    });
  }
  if (DECLARATION.test(name.value))
    return withRedirects(words, redirects, streams, () => declare(words, name.value, args));
  const argv = [name, ...args].flatMap((word) =>
    word.type === 'Word' ? words.fields(word) : shell.unknown(word.name, word.text),
  );
  if (shell.isStopped) return 1;
  // Some programs refuse to read the file that they append to.
  const isAppended = (path: string): boolean =>
    redirects.some((one) => one.operator === '>>' && one.target?.value === path);
  if (/^(?:cat|grep)$/.test(name.value) && argv.some(isAppended))
    shell.report('unsupported', name.value);
  return withRedirects(words, redirects, streams, (inner) => {
    if (argv.join() === 'exec') return keepRedirects(shell, streams, inner);
    const before = assignments.map((one) => [one.name, shell.save(one.name)] as const);
    for (const assignment of assignments) {
      expandAssignment(words, assignment)();
      shell.exported.add(assignment.name);
    }
    const status = runArguments(shell, argv, inner);
    for (const saved of argv.length > 0 ? before : []) shell.restore(...saved);
    return argv.length > 0 ? status : (words.status ?? 0);
  });
}

/** After `exec > file`, the old and the new destination of the output both have unknown content. */
function keepRedirects(shell: Shell, outer: Streams, inner: Streams): ExitStatus {
  outer.input.text = inner.input.text;
  const changed = [
    ...(inner.write === outer.write ? [] : [outer.write, inner.write]),
    ...(inner.writeError === outer.writeError ? [] : [inner.writeError]),
  ];
  for (const write of changed) write?.(`${shell.unknown('exec')}\n`);
  return 0;
}

export function runArguments(shell: Shell, argv: readonly string[], streams: Streams): ExitStatus {
  const { steps, progress } = shell.machine;
  const [name, ...args] = argv;
  if (name === undefined || shell.isStopped) return 0;
  steps.spend(COMMAND_STEPS + args.length);
  progress.commands++;
  const call = { ...streams, name, args, shell };
  return shell.nested(() => (shell.functions.has(name) ? runFunction(call) : runProgram(call)));
}

function runFunction({ shell, name, args, ...streams }: Call): ExitStatus {
  const { parameters, hidden, source, offset, loops, canReturn } = shell;
  const { body, source: own } = shell.functions.get(name) ?? {};
  Object.assign(shell, {
    parameters: [parameters[0]].concat(args),
    hidden: new Map(),
    source: own,
  });
  Object.assign(shell, { loops: 0, canReturn: true });
  const status = body === undefined ? 0 : shell.machine.run(shell, body, streams);
  for (const saved of shell.hidden ?? []) shell.restore(...saved);
  Object.assign(shell, { parameters, hidden, source, offset, loops, canReturn });
  if (shell.jump === 'return') shell.jump = null;
  return status;
}

export function runProgram(call: Call): ExitStatus {
  const { shell, name, args } = call;
  const { files, programOf, unknowns } = shell.machine;
  const paths = name.includes('/')
    ? [shell.pathOf(name)]
    : SEARCH_PATH.map((bin) => `${bin}/${name}`);
  const script = paths.find((path) => files.find(path) !== null);
  if (script !== undefined) return runFile(shell.child([name, ...args]), script, call, true);
  const program = programOf(name);
  if (program !== undefined) return program(call);
  if (hasUnknown(name)) shell.report('missing', unknowns.nameIn(name));
  else if (/\.sh$|\//.test(name) && !/^(?:\/usr)?\/s?bin\/[^.]+$/.test(name))
    return runFile(shell.child([name, ...args]), name, call, true);
  return runUnknown(call);
}

/** @param isExecuted whether the file's first line chooses the shell */
export function runFile(shell: Shell, path: string, call: Call, isExecuted = false): ExitStatus {
  const { files, unknowns } = shell.machine;
  const text = files.read(shell.pathOf(path));
  const isMissing = text.trim().length === 1 && hasUnknown(text);
  const [shebang = ''] = /^#!.{0,200}/.exec(text) ?? [];
  if (isExecuted && /sh +-[a-z]*e/.test(shebang)) shell.options.add('errexit');
  if (isExecuted && shebang !== '') shell.isBash = shebang.includes('bash');
  if (!isMissing && /^$|sh\b/.test(shebang)) return runScript(shell, text, baseName(path), call);
  shell.report('missing', isMissing ? unknowns.nameIn(text) : path);
  return unknownResult(call);
}

/** @param name names the script if it has a syntax error */
export function runScript(
  shell: Shell,
  source: string,
  name: string,
  streams: Streams,
): ExitStatus {
  const { scripts, steps, run } = shell.machine;
  // The parsed script is kept, so the price also covers its memory.
  steps.spend(source.length / (name === 'eval' ? 0.25 : 8));
  // The parser searches the rest of a word again for each brace that it opens.
  for (const [word] of source.matchAll(/(?<!\S)\S{200,}/g))
    steps.spend((word.length * (word.split('{').length - 1)) / 16);
  // It also copies a command's list of redirections for each one that it adds.
  steps.spend((source.match(/[<>]+/g)?.length ?? 0) ** 2 / 100);
  if (nestingOf(source) > NESTING_MAX) throw new ScriptLimit('depth');
  const script = scripts.get(source) ?? parse(source);
  if (name !== 'eval') scripts.set(source, script);
  const [error] = script.errors ?? [];
  if (/depth|nest/i.test(error?.message ?? '')) throw new ScriptLimit('depth');
  if (error) shell.report(name === 'eval' || hasUnknown(source) ? 'missing' : 'syntax', name);
  const { source: outer, offset, caller } = shell;
  Object.assign(shell, { caller: shell.at, source, offset: 0 });
  const status = run(shell, script, streams);
  Object.assign(shell, { source: outer, offset, caller });
  return status;
}

function nestingOf(source: string): number {
  let depth = 0;
  let deepest = 0;
  for (const [sign] of source.matchAll(/[()]/g)) {
    depth = Math.max(0, depth + (sign === '(' ? 1 : -1));
    deepest = Math.max(deepest, depth);
  }
  return deepest;
}
