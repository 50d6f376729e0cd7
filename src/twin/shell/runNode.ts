/** Evaluates the statements of a shell script. */
import type { AndOr, Case, CommandNode, CompoundList } from 'unbash';
import { calculate } from './calculate.ts';
import { matches, testExpression } from './conditions.ts';
import { Expander } from './expand.ts';
import { withRedirects } from './redirects.ts';
import { runArguments, runCommand } from './runCommand.ts';
import type { Runnable, Shell, Status, Streams } from './Shell.ts';

/** The most iterations of a loop whose conditions are known, and of one that depends on an unknown. */
const ITERATIONS_MAX = 1_024;
const UNKNOWN_ITERATIONS_MAX = 2;
const CAN_FAIL = /^(?:\w*Command|Pipeline|Subshell)$/;

function runList(shell: Shell, list: Pick<CompoundList, 'commands'>, streams: Streams): Status {
  let status: Status = 0;
  for (const { command, background, pos } of list.commands) {
    if (shell.isStopped) break;
    shell.offset = pos;
    status = shell.status = background
      ? runNode(shell.subshell(), command, { ...streams, isBackground: true })
      : runOrExit(shell, command, streams);
  }
  return status;
}

/** Applies `set -e`. A command whose result is unknown is taken to succeed. */
function runOrExit(shell: Shell, node: Runnable, streams: Streams): Status {
  const status = runNode(shell, node, streams);
  const { type } = node.type === 'Redirected' ? node.command : node;
  const hasFailed = typeof status === 'number' && status !== 0 && CAN_FAIL.test(type);
  if (hasFailed && shell.exitsOnError && !shell.isInCondition) shell.jump ??= 'exit';
  return status;
}

function runCondition(shell: Shell, node: Runnable, streams: Streams): Status {
  const { isInCondition } = shell;
  shell.isInCondition = true;
  const status = runNode(shell, node, streams);
  shell.isInCondition = isInCondition;
  return status;
}

export function runNode(shell: Shell, node: Runnable, streams: Streams): Status {
  switch (node.type) {
    case 'Script':
    case 'CompoundList':
      return runList(shell, node, streams);
    case 'AndOr':
      return runAndOr(shell, node, streams);
    case 'Pipeline':
      return runPipeline(shell, node.commands, streams);
    case 'Time':
      return node.command ? runNode(shell, node.command, streams) : 0;
    case 'Negation':
      return Number(shell.isSuccess(node.command ? runCondition(shell, node.command, streams) : 0));
    case 'Command':
      return runCommand(shell, node, streams);
    case 'Redirected':
      return withRedirects(new Expander(shell), node.redirects, streams, (inner) =>
        runNode(shell, node.command, inner),
      );
    case 'Function':
      shell.functions.set(node.name.value, { body: node.body, source: shell.source });
      return 0;
    case 'BraceGroup':
      return runList(shell, node.body, streams);
    case 'Subshell':
      return runList(shell.subshell(), node.body, streams);
    case 'If': {
      const branch = shell.isSuccess(runCondition(shell, node.clause, streams))
        ? node.then
        : node.else;
      return branch && !shell.isStopped ? runNode(shell, branch, streams) : 0;
    }
    case 'Case':
      return runCase(shell, node, streams);
    case 'TestCommand':
      return Number(!testExpression(new Expander(shell), node.expression));
    case 'ArithmeticCommand': {
      const value = calculate(new Expander(shell), node.expression);
      return value === null ? `${node.body} is 0` : Number(value === 0);
    }
    case 'For':
    case 'ArithmeticFor':
    case 'While':
      return runLoop(shell, node.body, nextOf(shell, node, streams), streams);
    case 'Select':
    case 'Coproc':
      shell.machine.onUnread(node.type.toLowerCase(), shell.at);
      return 0;
  }
}

function runAndOr(shell: Shell, { commands, operators }: AndOr, streams: Streams): Status {
  let status: Status = 0;
  for (const [at, command] of commands.entries()) {
    if (shell.isStopped) break;
    if (at > 0 && shell.isSuccess(status) !== (operators[at - 1] === '&&')) continue;
    shell.offset = command.pos;
    const run = at === commands.length - 1 ? runOrExit : runCondition;
    status = shell.status = run(shell, command, streams);
  }
  return status;
}

function runPipeline(shell: Shell, commands: readonly CommandNode[], streams: Streams): Status {
  let { input } = streams;
  let status: Status = 0;
  for (const [at, command] of commands.entries()) {
    const output = { text: '' };
    const write = (text: string): void => void (output.text += text);
    const own = { ...streams, input, ...(at < commands.length - 1 && { write }) };
    status = runNode(shell.subshell(), command, own);
    input = output;
  }
  return status;
}

function runCase(shell: Shell, { word, items }: Case, streams: Streams): Status {
  const words = new Expander(shell);
  const text = words.text(word);
  const item = items.find(({ pattern }) =>
    pattern.some((one) => matches(shell, text, words.pattern(one))),
  );
  return item === undefined ? 0 : runList(shell, item.body, streams);
}

type Loop = Extract<CommandNode, { type: 'For' | 'ArithmeticFor' | 'While' }>;

/** Returns a function that prepares an iteration, and says whether it takes place. */
function nextOf(shell: Shell, loop: Loop, streams: Streams): (iteration: number) => boolean {
  const words = new Expander(shell);
  if (loop.type === 'For') {
    const values =
      loop.wordlist?.flatMap((word) => words.fields(word)) ?? shell.parameters.slice(1);
    return (at) =>
      at < values.length && !!shell.variables.set(loop.name.value, values.slice(at, at + 1));
  }
  if (loop.type === 'ArithmeticFor')
    return (at) => {
      calculate(words, at === 0 ? loop.initialize : loop.update);
      return (calculate(words, loop.test) ?? Number(at === 0)) !== 0;
    };
  const { asked } = shell.machine;
  let before = '';
  return (at) => {
    const state = JSON.stringify([...shell.variables, shell.parameters, streams.input.text.length]);
    const isRepeating = state === before;
    before = state;
    if (at >= UNKNOWN_ITERATIONS_MAX && (isRepeating || shell.machine.asked > asked)) return false;
    return shell.isSuccess(runCondition(shell, loop.clause, streams)) === (loop.kind === 'while');
  };
}

function runLoop(
  shell: Shell,
  body: CompoundList,
  next: (iteration: number) => boolean,
  streams: Streams,
): Status {
  let status: Status = 0;
  for (let at = 0; at < ITERATIONS_MAX && !shell.isStopped && next(at); at++) {
    // Each iteration counts as a step, so that nested loops without a command also end.
    runArguments(shell, [':'], streams);
    status = runList(shell, body, streams);
    const { jump } = shell;
    if ((jump === 'break' || jump === 'continue') && --shell.loopsToLeave <= 0) shell.jump = null;
    if (jump === 'break') break;
  }
  return status;
}
