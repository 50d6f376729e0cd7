/** Answers a console command that only reads from a copy of the simulation, so that it leaves no trace. */
import { ok } from '../../base/Result.ts';
import { SECOND_US } from '../../base/timeUnits.ts';
import type { Engine, EngineWorld } from '../../engine/Engine.ts';
import { isOperatorLine } from '../../protocol/isOperatorLine.ts';
import type { Answer, ConsoleReply } from '../../protocol/messages.ts';
import type { ConsoleCommand } from '../../protocol/WorldInput.ts';
import { FIRST_CONSOLE } from '../diagnosis/withoutWorkload.ts';
import { Sandbox, type Steps } from '../Sandbox.ts';

/** The copy advances in steps of about one round trip, so a reply describes almost the same moment. */
const POLL_US = 500;
const REPLY_US = SECOND_US;
/** `redis-cli --cluster check` asks every node in turn. */
const TOOL_US = 10 * SECOND_US;

/**
 * The command uses its console's own connection, with that connection's login and database. If an
 * earlier command blocks that connection, it uses a new one.
 *
 * @returns the replies, which are none if the node does not reply in time. The result is null if the
 *   command may change the simulation, as any command does inside a transaction.
 */
export function* readInCopy(
  engine: Engine,
  world: EngineWorld,
  command: ConsoleCommand,
): Steps<Answer<readonly ConsoleReply[] | null>> {
  const { observers } = engine;
  if (!observers.onlyReads(world, command)) return ok(null);
  const sandbox = Sandbox.ofWorld(engine, world);
  const isIdle = (): boolean => !observers.isConsoleWaiting(sandbox.world, command.console);
  yield* sandbox.runUntil(isIdle, POLL_US, REPLY_US);
  const [copy, console] = isIdle()
    ? [sandbox, command.console]
    : [Sandbox.ofWorld(engine, world), FIRST_CONSOLE];
  const replies = yield* ask(copy, { ...command, console });
  // An error inside a transaction aborts it, so an error does not prove that there is none.
  const hasFailed = replies.at(-1)?.kind === 'error';
  const probe = hasFailed ? yield* ask(copy, { ...command, console, argv: ['PING'] }) : replies;
  return ok(probe.at(-1)?.text === 'QUEUED' ? null : replies);
}

function* ask(sandbox: Sandbox, command: ConsoleCommand): Steps<readonly ConsoleReply[]> {
  const isTool = isOperatorLine(command.argv);
  const replies: ConsoleReply[] = [];
  const isAnswered = (): boolean => {
    replies.push(...sandbox.takeReplies().filter(({ console }) => console === command.console));
    return replies.some(({ kind }) => (isTool ? kind === 'ended' : kind !== 'redirect'));
  };
  sandbox.takeReplies();
  sandbox.apply(command);
  yield* sandbox.runUntil(isAnswered, POLL_US, isTool ? TOOL_US : REPLY_US);
  isAnswered();
  return replies;
}
