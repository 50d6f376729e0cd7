/**
 * Handles Enter in the console: validates the line as redis-cli would, and sends it to the engine.
 */
import { toBytes } from '../../../model/base/utf8.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { giveTogether } from '../actions.ts';
import {
  appendEntry,
  clearConsole,
  consoleStore,
  echoUnread,
  rememberLine,
  setConsoleNode,
  setPendingCommand,
} from './consoleLog.ts';
import { isOperatorLine } from '../../../model/protocol/isOperatorLine.ts';
import { COMMAND_BYTES_MAX } from '../../../model/protocol/limits.ts';
import { splitWords } from '../../../model/base/splitWords.ts';
import { answerWhilePaused } from './answerWhilePaused.ts';
import { promptOf } from './promptOf.ts';
import { brokenRule, type BrokenRule } from '../challenge/rules.ts';
import { printHelp } from './printHelp.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

const REPEATS_MAX = 100;
/** Commands that stream messages until they are interrupted. */
export const LISTENING = ['monitor', 'subscribe', 'psubscribe', 'ssubscribe'];

/** A read in a paused run can take longer than the next line, which must not overtake it. */
const deliveriesOf = perRun(() => ({ lastDelivery: Promise.resolve() }));

export type LineRefusal = 'tooLong' | 'noSuchEndpoint' | 'tooManyRepeats' | BrokenRule;

export function isTooLong(line: string): boolean {
  return toBytes(line).length > COMMAND_BYTES_MAX;
}

export async function submitConsoleLine(
  session: RunSession,
  line: string,
  prompt: string,
): Promise<LineRefusal | null> {
  if (isTooLong(line)) return 'tooLong';
  if (line.trim() === '') return null;
  rememberLine(session, line);
  echoUnread(session);
  appendEntry(session, 'prompt', line, prompt);
  const argv = splitWords(toBytes(line));
  if (!argv) appendEntry(session, 'note', 'Invalid argument(s)');
  if (!argv || argv.length === 0) return null;
  return runArguments(session, argv);
}

/** Enters a line in the console for the given node, as if the user had typed it. */
export async function typeAt(session: RunSession, node: NodeIndex, line: string): Promise<void> {
  const card = session.state.summary?.nodes[node];
  if (card === undefined) return;
  setConsoleNode(session, node);
  await submitConsoleLine(session, line, promptOf(card));
}

async function runArguments(
  session: RunSession,
  argv: readonly string[],
): Promise<LineRefusal | null> {
  const word = argv[0]?.toLowerCase();
  // While a redis-cli job is running, the line is an answer to its prompt and must not be
  // interpreted as a console command.
  if (consoleStore.get(session).underWay === 'program') return send(session, argv);
  if (word === 'clear') clearConsole(session);
  else if (word === 'help' || word === '?') await printHelp(session, argv.slice(1));
  else if (word === 'connect' && argv.length === 3)
    return connect(session, argv[1] ?? '', argv[2] ?? '');
  else if (word !== 'quit' && word !== 'exit') return send(session, argv);
  return null;
}

/** Sends a command. As in redis-cli, a leading number repeats it. */
async function send(session: RunSession, argv: readonly string[]): Promise<LineRefusal | null> {
  const deliveries = deliveriesOf(session);
  const { node, isFollowing: follow, underWay, redirectedFrom } = consoleStore.get(session);
  const isProgram = underWay === 'program' || isOperatorLine(argv);
  const isRepeated = !isProgram && argv.length > 1 && /^[1-9]\d*$/.test(argv[0] ?? '');
  const times = isRepeated ? Number(argv[0]) : 1;
  if (times > REPEATS_MAX) return 'tooManyRepeats';
  const command = isRepeated ? argv.slice(1) : argv;
  const input = { type: 'console.command', console: 0, node, argv: command, follow } as const;
  const rule = brokenRule(session.workspace, [input]);
  if (rule !== null) return rule;
  const first = redirectedFrom.includes(node) ? { ...input, returns: true as const } : input;
  const deliver = async (): Promise<void> => {
    if (underWay !== 'program' && (await answerWhilePaused(session, first, times))) return;
    const isListening = LISTENING.includes(command[0]?.toLowerCase() ?? '');
    setPendingCommand(session, isProgram ? 'program' : isListening ? 'messages' : 'answer');
    consoleStore.set(session, { redirectedFrom: [] });
    await giveTogether(
      session,
      Array.from({ length: times }, (_, at) => (at === 0 ? first : input)),
    );
  };
  await (deliveries.lastDelivery = deliveries.lastDelivery.then(deliver, deliver));
  return null;
}

function connect(session: RunSession, ip: string, port: string): LineRefusal | null {
  const nodes = session.state.summary?.nodes ?? [];
  const found: NodeIndex | undefined = nodes.find(
    (one) => one.ip === ip && String(one.port) === port,
  )?.index;
  if (found === undefined) return 'noSuchEndpoint';
  setConsoleNode(session, found);
  return null;
}
