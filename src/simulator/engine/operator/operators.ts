/**
 * Runs operator programs (`redis-cli --cluster …` in a console) on the clients' process, one for
 * each console.
 *
 * A running program is a generator, which cannot be copied with the simulation. Its state is
 * therefore the list of replies and input that it has received. In a copy, the program restarts and
 * replays that list without side effects.
 */
import { nextBelow, randomStream } from '../../../model/base/random.ts';
import { fail, ok, type Result } from '../../../model/base/Result.ts';
import { decodeUtf8, toText } from '../../../model/base/utf8.ts';
import { isOperatorLine, MOVE_SLOTS } from '../../../model/protocol/isOperatorLine.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import { OPERATION_CONSOLE } from '../../../model/protocol/Operation.ts';
import { profileNamed } from '../../../model/protocol/servers/profiles.ts';
import type { ConsoleCommand } from '../../../model/protocol/WorldInput.ts';
import { connectError } from '../clients/console.ts';
import { ConnUse, type Connection } from '../connections/Connection.ts';
import {
  flushConnections,
  openConnection,
  queueOn,
  releaseConnection,
  serveConnections,
  type DownReason,
} from '../connections/connections.ts';
import { endpointAt, nodeAt } from '../connections/endpoints.ts';
import { onTimer, timerSlot, TimerKind } from '../connections/timers.ts';
import { EventKind } from '../kernel/EventKind.ts';
import { serverOf } from '../kernel/Installation.ts';
import { emitReply } from '../kernel/trace.ts';
import type { Process } from '../kernel/Process.ts';
import { addressNamed, resolveName, UNKNOWN_NAME } from '../network/names.ts';
import { consoleProcess } from '../clients/instances.ts';
import type { World } from '../kernel/World.ts';
import { commandBytes } from '../server/dispatch/Command.ts';
import { runMoveSlots } from './moveChosen.ts';
import {
  createOperator,
  forgetOperator,
  operatorOf,
  type OperatorJob,
  type Operator,
} from './Operator.ts';
import {
  isFine,
  type OperatorAnswer,
  type OperatorProgram,
  type OperatorInstruction,
} from './OperatorProgram.ts';
import { sendCommand } from './sendCommand.ts';
import { countMovedSlots, slotTransfers } from './slotTransfers.ts';
import { runRedisCli } from './subcommands.ts';
import { programResult } from './programResult.ts';
import { credentialsFor } from '../clients/logins.ts';
import { terminalRuntime } from '../clients/terminalRuntime.ts';

/** The exit status after SIGINT. */
const INTERRUPTED = 130;

const programs = new WeakMap<Operator, OperatorProgram<number>>();

/**
 * Whether a console line belongs to an operator program, because it starts a program or a program
 * is already running in this console.
 */
export function isForOperator(world: World, { console, argv }: ConsoleCommand): boolean {
  return isOperatorLine(argv) || operatorOf(world, console) !== undefined;
}

export function onOperatorLine(
  world: World,
  { console, argv }: Pick<ConsoleCommand, 'console' | 'argv'>,
): void {
  const running = operatorOf(world, console);
  if (running === undefined) startOperator(world, createOperator(world, console, argv));
  else if (running.waitsFor === 'typing' && running.pendingResult === null)
    deliverAnswer(world, running, argv.join(' '));
  else running.typed.push(argv.join(' '));
  flushConnections(world);
}

/** Ctrl-C: ends the program immediately and leaves the cluster as it is. */
export function interruptOperator(world: World, console: number): void {
  const running = operatorOf(world, console);
  if (running === undefined) return;
  end(world, running);
  if (running.pid) terminalRuntime().onOperatorOutput(world, running.pid, '', INTERRUPTED);
}

/** Ctrl-Z and `fg`: suspends or resumes the program. */
export function stopOperator(
  world: World,
  console: number,
  isStopped: boolean,
): Result<null, RequestError> {
  const running = operatorOf(world, console);
  if (running === undefined)
    return fail({ code: 'input.noProgram', text: 'no program runs at this console' });
  running.isStopped = isStopped;
  const { pendingResult } = running;
  if (isStopped || pendingResult === null) return ok(null);
  running.pendingResult = null;
  deliverAnswer(world, running, pendingResult.answer);
  flushConnections(world);
  return ok(null);
}

type JobListener = (
  world: World,
  job: OperatorJob,
  exitCode: number,
  transfers: Operator['transfers'],
) => void;

let jobListener: JobListener = () => undefined;

export function onJobEnd(listener: JobListener): void {
  jobListener = listener;
}

/** Runs a program for an operation. No console shows its output. */
export function startJob(world: World, node: number, argv: readonly string[]): void {
  const job = {
    node,
    nodes: [],
    output: '',
    askedNode: node,
    askedAtUs: world.nowUs,
    failedNode: -1,
  };
  const operator = createOperator(world, OPERATION_CONSOLE, argv);
  startOperator(world, {
    ...operator,
    server: serverOf(world, node),
    credentials: credentialsFor(world, node),
    job,
  });
}

export function startOperator(world: World, operator: Operator): void {
  (world.clients.operators ??= []).push(operator);
  const program = runProgram(operator);
  programs.set(operator, program);
  follow(world, operator, program, program.next());
}

function runProgram(operator: Operator): OperatorProgram<number> {
  const [name, ...argv] = operator.argv;
  const { job, credentials } = operator;
  if (job !== undefined && argv[0] === '-h') return sendCommand(argv, credentials);
  const { rules } = profileNamed(operator.server);
  return (name === MOVE_SLOTS ? runMoveSlots : runRedisCli)(argv, credentials, rules);
}

/** Passes a reply or an input line to the program, or holds it while the program is suspended. */
function deliverAnswer(world: World, operator: Operator, answer: OperatorAnswer): void {
  if (operator.isStopped) operator.pendingResult = { answer };
  else resumeProgram(world, operator, answer);
}

function resumeProgram(world: World, operator: Operator, answer: OperatorAnswer): void {
  const program = programOf(operator);
  const { job } = operator;
  if (job !== undefined && isFine(answer)) job.failedNode = -1;
  remember(operator, answer);
  follow(world, operator, program, program.next(answer));
}

/** Runs the program's steps until it has to wait or exits. */
function follow(
  world: World,
  operator: Operator,
  program: OperatorProgram<number>,
  first: IteratorResult<OperatorInstruction, number>,
): void {
  const { console, job } = operator;
  let text = '';
  let result = first;
  while (result.done !== true) {
    const step = result.value;
    if (step.do === 'print') text += step.text;
    const answer = take(world, operator, step);
    if (answer === WAIT) break;
    if (isRemembered(step)) remember(operator, answer);
    result = program.next(answer);
  }
  if (job !== undefined) {
    job.output += text;
    if (result.done !== true) return;
    end(world, operator);
    return jobListener(world, job, result.value, operator.transfers);
  }
  if (operator.pid) {
    if (result.done === true) end(world, operator);
    const status = result.done === true ? result.value : null;
    return terminalRuntime().onOperatorOutput(world, operator.pid, toText(text), status);
  }
  if (text !== '') emitReply(world, { console, node: -1, text: decodeUtf8(text), kind: 'output' });
  if (result.done === true) {
    end(world, operator);
    const achieved = programResult(world, operator, result.value);
    emitReply(world, { console, node: -1, text: '', kind: 'ended', ...achieved });
  }
}

const WAIT = Symbol('wait');

function take(
  world: World,
  operator: Operator,
  step: OperatorInstruction,
): OperatorAnswer | typeof WAIT {
  switch (step.do) {
    case 'connect':
      return connect(world, operator, step);
    case 'hangUp':
      return hangUp(world, operator, step.line);
    case 'ask':
      return ask(world, operator, step);
    case 'sleep':
      return sleep(world, operator, step.ms);
    case 'read':
      operator.waitsFor = 'typing';
      return operator.typed.shift() ?? WAIT;
    case 'resolve':
      return addressNamed(world, step.name, shellOf(world, operator)?.host);
    case 'draw':
      return nextBelow(world.random, randomStream(world.random, 'operator'), step.below);
    case 'plan':
      operator.transfers = slotTransfers(world, step.moves);
      return undefined;
    case 'moved':
      if (operator.job !== undefined) countMovedSlots(world, step.slots, step.target);
      return undefined;
    case 'print':
      return undefined;
  }
}

/**
 * Whether a program step has a result that must be recorded for replay. Printing, disconnecting and
 * reporting slot moves have no result.
 */
function isRemembered({ do: what }: OperatorInstruction): boolean {
  return what !== 'print' && what !== 'hangUp' && what !== 'plan' && what !== 'moved';
}

function remember({ answers }: Operator, answer: OperatorAnswer): void {
  // If another copy of the simulation has appended to the shared list of step results, this copy
  // needs its own list.
  if (answers.shared.length > answers.count)
    answers.shared = answers.shared.slice(0, answers.count);
  answers.shared.push(answer);
  answers.count++;
}

/** The program's generator, positioned at the step that is waiting for its result. */
function programOf(operator: Operator): OperatorProgram<number> {
  const known = programs.get(operator);
  if (known !== undefined) return known;
  const program = runProgram(operator);
  programs.set(operator, program);
  const { shared, count } = operator.answers;
  let replayed = 0;
  let result = program.next();
  while (result.done !== true) {
    const isRecorded = isRemembered(result.value);
    if (isRecorded && replayed === count) break;
    result = program.next(isRecorded ? shared[replayed++] : undefined);
  }
  return program;
}

function shellOf(world: World, { pid }: Operator): Process | undefined {
  return pid ? terminalRuntime().shellOf(world, pid) : undefined;
}

function connect(
  world: World,
  operator: Operator,
  { ip, port }: Extract<OperatorInstruction, { do: 'connect' }>,
): typeof WAIT | { readonly error: string } {
  const { clients } = world;
  const endpoint = endpointAt(clients, ip, port);
  const shell = shellOf(world, operator);
  if (shell && resolveName(world, ip, shell.host).ip === '') return { error: UNKNOWN_NAME };
  const conn = openConnection(
    world,
    clients,
    ConnUse.operator,
    operator.console,
    endpoint,
    world.nowUs,
    shell?.index ?? consoleProcess(world),
  );
  operator.job?.nodes.push(nodeAt(world, endpoint, shell?.host));
  noteRequest(world, operator, operator.lines.length);
  operator.waitsFor = operator.lines.push(conn.index) - 1;
  return WAIT;
}

function hangUp(world: World, { lines }: Operator, line: number): undefined {
  const conn = world.clients.conns[lines[line] ?? -1];
  if (conn !== undefined) releaseConnection(world, world.clients, conn);
  lines[line] = -1;
}

function ask(
  world: World,
  operator: Operator,
  { line, argv }: Extract<OperatorInstruction, { do: 'ask' }>,
): undefined | typeof WAIT {
  const conn = world.clients.conns[operator.lines[line] ?? -1];
  noteRequest(world, operator, line);
  if (conn === undefined) return undefined;
  queueOn(conn, { argv, bytes: commandBytes(argv) }, 0);
  operator.waitsFor = line;
  return WAIT;
}

function noteRequest(world: World, { job }: Operator, line: number): void {
  if (job === undefined) return;
  job.askedNode = job.nodes[line] ?? -1;
  job.failedNode = job.askedNode;
  job.askedAtUs = world.nowUs;
}

function sleep(world: World, operator: Operator, ms: number): typeof WAIT {
  const slot = timerSlot(TimerKind.operator, operator.console);
  const { process } = world.clients;
  const stamp = operator.answers.count;
  world.wheel.push(world.nowUs + ms * 1000, EventKind.clientTimer, process, slot, stamp);
  operator.waitsFor = 'time';
  return WAIT;
}

onTimer(TimerKind.operator, (world, console, stamp) => {
  const operator = operatorOf(world, console);
  if (operator?.waitsFor !== 'time' || operator.answers.count !== stamp) return;
  deliverAnswer(world, operator, undefined);
  flushConnections(world);
});

function end(world: World, operator: Operator): void {
  for (const line of operator.lines.keys()) hangUp(world, operator, line);
  forgetOperator(world, operator);
}

function onUp(world: World, conn: Connection): void {
  const operator = operatorOf(world, conn.owner);
  if (operator === undefined) return;
  const line = operator.lines.indexOf(conn.index);
  if (operator.waitsFor === line) deliverAnswer(world, operator, line);
}

function onReply(world: World, conn: Connection, _: number, reply: OperatorAnswer): void {
  const operator = operatorOf(world, conn.owner);
  if (operator !== undefined) deliverAnswer(world, operator, reply);
}

function onDown(world: World, conn: Connection, reason: DownReason): void {
  const operator = operatorOf(world, conn.owner);
  if (operator === undefined) return;
  const line = operator.lines.indexOf(conn.index);
  operator.lines[line] = -1;
  if (operator.waitsFor !== line) return;
  const isRefused = reason === 'refused' || reason === 'connectTimeout';
  deliverAnswer(world, operator, isRefused ? { error: connectError(world, conn) } : undefined);
}

// Operator programs have no timeout of their own. If a connection attempt gets no response, the
// simulated TCP stack eventually times it out.
serveConnections(ConnUse.operator, { onUp, onReply, onDown, timeoutUs: 0 });
