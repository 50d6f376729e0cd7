import { isAsked } from '../../../content/lessons/LessonState.ts';
import type { ConsoleCommand } from '../../../model/protocol/WorldInput.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { lessonStore } from '../lesson/lesson.ts';
import { appendEntry, consoleStore, printReply, setConsoleNode } from './consoleLog.ts';
import type { RunSession } from '../session/session.ts';

/** A reply that takes longer may describe a state that the page does not show yet. */
const PROMPT_US = 100_000;

/**
 * Prints the replies to a command that only reads, if the run is paused. They come from a copy of the
 * run, so the command does not become part of its history.
 *
 * @returns false if the command must be given to the run instead
 */
export async function answerWhilePaused(
  session: RunSession,
  command: ConsoleCommand,
  times: number,
): Promise<boolean> {
  const { isLive, transport, summary } = session.state;
  const { state } = lessonStore.get(session.workspace);
  // A lesson that asks for a command needs it in the history.
  const isTask = state !== null && state.lesson.challenge === undefined && isAsked(state);
  if (isLive || transport.playing || isTask) return false;
  const answer = await session.ask('console.read', command);
  if (session.state.isClosed) return true;
  if (!answer.ok || answer.value === null) return false;
  const { replies, elapsedUs } = answer.value;
  const last = replies.at(-1);
  for (let count = 0; count < times; count++)
    replies.forEach((reply) => printReply(session, reply));
  if (last === undefined || last.kind === 'redirect') appendEntry(session, 'silence', '');
  else if (elapsedUs > PROMPT_US || isMigrating(summary))
    appendEntry(session, 'late', String(elapsedUs));
  const isSelected = consoleStore.get(session).node === command.node;
  if (command.follow && isSelected && last !== undefined && last.node >= 0)
    setConsoleNode(session, last.node);
  return true;
}

/** A migration moves keys within the round trip of a read, so even a prompt reply may differ from the page. */
function isMigrating(summary: RunSummary | null): boolean {
  const { operators = [], atomicMigrations = [] } = summary ?? {};
  return (
    operators.some(({ state, transfers }) => state === 'running' && transfers.length > 0) ||
    atomicMigrations.some(({ cancel }) => cancel !== null)
  );
}
