/** Evaluates the statements of a shell script. */
import type { AndOr, Case, CompoundList } from 'unbash';
import type { Task } from '../Task.ts';
import { calculate } from './calculate.ts';
import { matches, testExpression } from './conditions.ts';
import { Expander } from './expand.ts';
import { runCondition, runLoop } from './loops.ts';
import { runCommand } from './runCommand.ts';
import type { ExitStatus, Runnable, Shell } from './Shell.ts';

const CAN_FAIL = /^(?:\w*Command|Pipeline|Subshell)$/;

export function* runNode(shell: Shell, node: Runnable): Task<ExitStatus> {
  shell.steps.spend(2);
  const status = yield* evaluate(shell, node);
  return shell.jump === 'exit' || shell.jump === 'return' ? shell.jumpStatus : status;
}

function* runList(shell: Shell, list: Pick<CompoundList, 'commands'>): Task<ExitStatus> {
  let status: ExitStatus = 0;
  for (const { command, background, pos } of list.commands) {
    if (shell.isStopped) break;
    shell.offset = pos;
    const pause = shell.beforeStatement();
    if (pause !== null) yield* pause;
    if (pause !== null && shell.isStopped) break;
    if (background) yield* shell.runSubshell(command, true);
    status = shell.status = background ? 0 : yield* runOrExit(shell, command);
  }
  return status;
}

/** Applies `set -e`. A command whose result is unknown is taken to succeed. */
function* runOrExit(shell: Shell, node: Runnable): Task<ExitStatus> {
  const status = yield* runNode(shell, node);
  const { type } = node.type === 'Redirected' ? node.command : node;
  if (shell.options.has('errexit') && !shell.isInCondition && !shell.jump && CAN_FAIL.test(type)) {
    if (typeof status === 'string') shell.assumeSuccess();
    else if (status !== 0) shell.leave('exit', status);
  }
  return status;
}

function* evaluate(shell: Shell, node: Runnable): Task<ExitStatus> {
  switch (node.type) {
    case 'Script':
    case 'CompoundList':
      return yield* runList(shell, node);
    case 'AndOr':
      return yield* runAndOr(shell, node);
    case 'Pipeline': {
      const statuses = yield* shell.runPipeline(node);
      return statuses.findLast((one) => one !== 0 || !shell.options.has('pipefail')) ?? 0;
    }
    case 'Time':
      return node.command ? yield* shell.runTimed(node.command) : 0;
    case 'Negation':
      // Two negations cancel each other, and keep the exact status.
      if (node.command?.type === 'Negation' && node.command.command)
        return yield* runNode(shell, node.command.command);
      return Number(
        node.command ? shell.isSuccess(yield* runCondition(shell, node.command)) : true,
      );
    case 'Command':
      return yield* runCommand(shell, node);
    case 'Redirected':
      return yield* shell.redirect(new Expander(shell), node.redirects, () =>
        shell.run(node.command),
      );
    case 'Function':
      shell.functions.set(node.name.value, { body: node.body, source: shell.source });
      return 0;
    case 'BraceGroup':
      return yield* runList(shell, node.body);
    case 'Subshell':
      return yield* shell.runSubshell(node.body, false);
    case 'If': {
      const branch = shell.isSuccess(yield* runCondition(shell, node.clause))
        ? node.then
        : node.else;
      return branch && !shell.isStopped ? yield* runNode(shell, branch) : 0;
    }
    case 'Case':
      return yield* runCase(shell, node);
    case 'TestCommand':
      return Number(!(yield* testExpression(new Expander(shell), node.expression)));
    case 'ArithmeticCommand': {
      const value = yield* calculate(new Expander(shell), node.expression);
      return value === null ? `${node.body} is 0` : Number(value === 0n);
    }
    case 'For':
    case 'ArithmeticFor':
    case 'While':
      return yield* runLoop(shell, node);
    case 'Select':
    case 'Coproc':
      shell.refuse(node.type.toLowerCase());
      return 0;
  }
}

function* runAndOr(shell: Shell, { commands, operators }: AndOr): Task<ExitStatus> {
  let status: ExitStatus = 0;
  for (const [at, command] of commands.entries()) {
    if (shell.isStopped) break;
    if (at > 0 && shell.isSuccess(status) !== (operators[at - 1] === '&&')) continue;
    shell.offset = command.pos;
    const run = at === commands.length - 1 ? runOrExit : runCondition;
    status = shell.status = yield* run(shell, command);
  }
  return status;
}

function* runCase(shell: Shell, { word, items }: Case): Task<ExitStatus> {
  const words = new Expander(shell);
  const text = yield* words.text(word);
  let [status, fallsThrough]: [ExitStatus, boolean] = [0, false];
  for (const { pattern, body, terminator = ';;' } of items) {
    let isMatch: boolean = fallsThrough;
    for (const one of pattern) isMatch ||= matches(shell, text, yield* words.pattern(one));
    if (!isMatch) continue;
    status = yield* runList(shell, body);
    if (terminator === ';;' || shell.isStopped) break;
    fallsThrough = terminator === ';&';
  }
  return status;
}
