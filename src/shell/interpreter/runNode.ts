/** Evaluates the statements of a shell script. */
import type { AndOr, Case, CompoundList, Pipeline } from 'unbash';
import { calculate } from './calculate.ts';
import { matches, testExpression } from './conditions.ts';
import { Expander } from './expand.ts';
import { runLoop } from './loops.ts';
import { withRedirects } from '../../twin/shell/redirects.ts';
import { runCommand } from './runCommand.ts';
import type { Runnable, Shell, ExitStatus, Streams } from './Shell.ts';

const CAN_FAIL = /^(?:\w*Command|Pipeline|Subshell)$/;

export function runNode(shell: Shell, node: Runnable, streams: Streams): ExitStatus {
  shell.machine.steps.spend(2);
  const status = evaluate(shell, node, streams);
  return shell.jump === 'exit' || shell.jump === 'return' ? shell.jumpStatus : status;
}

function runList(shell: Shell, list: Pick<CompoundList, 'commands'>, streams: Streams): ExitStatus {
  let status: ExitStatus = 0;
  for (const { command, background, pos } of list.commands) {
    if (shell.isStopped) break;
    shell.offset = pos;
    shell.machine.progress.shell = shell;
    if (background) runNode(shell.subshell(), command, { ...streams, isBackground: true });
    status = shell.status = background ? 0 : runOrExit(shell, command, streams);
  }
  return status;
}

/** Applies `set -e`. A command whose result is unknown is taken to succeed. */
function runOrExit(shell: Shell, node: Runnable, streams: Streams): ExitStatus {
  const status = runNode(shell, node, streams);
  const { type } = node.type === 'Redirected' ? node.command : node;
  if (shell.options.has('errexit') && !shell.isInCondition && !shell.jump && CAN_FAIL.test(type)) {
    if (typeof status === 'string') shell.machine.progress.assumesSuccess = true;
    else if (status !== 0) shell.leave('exit', status);
  }
  return status;
}

function runCondition(shell: Shell, node: Runnable, streams: Streams): ExitStatus {
  const { isInCondition } = shell;
  shell.isInCondition = true;
  const status = runNode(shell, node, streams);
  shell.isInCondition = isInCondition;
  return status;
}

function evaluate(shell: Shell, node: Runnable, streams: Streams): ExitStatus {
  const passes = (condition: Runnable): boolean =>
    shell.isSuccess(runCondition(shell, condition, streams));
  switch (node.type) {
    case 'Script':
    case 'CompoundList':
      return runList(shell, node, streams);
    case 'AndOr':
      return runAndOr(shell, node, streams);
    case 'Pipeline':
      return runPipeline(shell, node, streams);
    case 'Time':
      return node.command ? runNode(shell, node.command, streams) : 0;
    case 'Negation':
      // Two negations cancel each other, and keep the exact status.
      if (node.command?.type === 'Negation' && node.command.command)
        return runNode(shell, node.command.command, streams);
      return Number(node.command ? passes(node.command) : true);
    case 'Command':
      return runCommand(shell, node, streams);
    case 'Redirected':
      return withRedirects(new Expander(shell, streams), node.redirects, streams, (inner) =>
        runNode(shell, node.command, inner),
      );
    case 'Function':
      shell.functions.set(node.name.value, { body: node.body, source: shell.source });
      return 0;
    case 'BraceGroup':
      return runList(shell, node.body, streams);
    case 'Subshell':
      return runNode(shell.subshell(), node.body, streams);
    case 'If': {
      const branch = passes(node.clause) ? node.then : node.else;
      return branch && !shell.isStopped ? runNode(shell, branch, streams) : 0;
    }
    case 'Case':
      return runCase(shell, node, streams);
    case 'TestCommand':
      return Number(!testExpression(new Expander(shell, streams), node.expression));
    case 'ArithmeticCommand': {
      const value = calculate(new Expander(shell, streams), node.expression);
      return value === null ? `${node.body} is 0` : Number(value === 0);
    }
    case 'For':
    case 'ArithmeticFor':
    case 'While':
      return runLoop(shell, node, streams, () => node.type === 'While' && passes(node.clause));
    case 'Select':
    case 'Coproc':
      shell.report('unsupported', node.type.toLowerCase());
      return 0;
  }
}

function runAndOr(shell: Shell, { commands, operators }: AndOr, streams: Streams): ExitStatus {
  let status: ExitStatus = 0;
  for (const [at, command] of commands.entries()) {
    if (shell.isStopped) break;
    if (at > 0 && shell.isSuccess(status) !== (operators[at - 1] === '&&')) continue;
    shell.offset = command.pos;
    const run = at === commands.length - 1 ? runOrExit : runCondition;
    status = shell.status = run(shell, command, streams);
  }
  return status;
}

function runPipeline(
  shell: Shell,
  { commands, operators }: Pipeline,
  streams: Streams,
): ExitStatus {
  let { input } = streams;
  let status: ExitStatus = 0;
  for (const [at, command] of commands.entries()) {
    const output = { text: '' };
    const write = (text: string): void => void (output.text += shell.machine.steps.text(text));
    const own = runNode(shell.subshell(), command, {
      ...streams,
      input,
      ...(at < commands.length - 1 && { write }),
      ...(operators[at] === '|&' && { writeError: write }),
    });
    if (own !== 0 || !shell.options.has('pipefail')) status = own;
    input = output;
  }
  return status;
}

function runCase(shell: Shell, { word, items }: Case, streams: Streams): ExitStatus {
  const words = new Expander(shell, streams);
  const text = words.text(word);
  let [status, fallsThrough]: [ExitStatus, boolean] = [0, false];
  for (const { pattern, body, terminator = ';;' } of items) {
    if (!fallsThrough && !pattern.some((one) => matches(shell, text, words.pattern(one)))) continue;
    status = runList(shell, body, streams);
    if (terminator === ';;' || shell.isStopped) break;
    fallsThrough = terminator === ';&';
  }
  return status;
}
