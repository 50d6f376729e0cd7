/**
 * The console's output and command history. The page has one console, which is connected to the
 * selected node.
 */
import { CONSOLE_ENTRIES_MAX } from '../../../model/protocol/limits.ts';
import type { ConsoleReply } from '../../../model/protocol/messages.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import type { ServerHint } from '../../../model/protocol/servers/ServerHint.ts';
import { countEntries, revealTerminal } from '../terminal/terminals.ts';
import { NEW_SESSION, sessionAfterEntry, type ConsoleSessionView } from './consoleSession.ts';
import { promptOf } from './promptOf.ts';
import type { RunSession } from '../session/session.ts';
import { createRunStore } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

export interface ConsoleEntry {
  readonly id: number;
  /**
   * In a paused run, `silence` stands for a read that got no reply, and has no text. `late` follows a
   * reply that took long, and has that time in µs as its text. `help` stands for the general help.
   * `unknownPrompt` precedes a paste, and has the address in its prompts, which is no node's, as its text.
   */
  readonly kind:
    | 'prompt'
    | ConsoleReply['kind']
    | 'note'
    | 'silence'
    | 'late'
    | 'help'
    | 'unknownPrompt';
  readonly prompt: string;
  readonly text: string;
  /** Names the servers that have the command that this error rejects. */
  readonly hint?: ServerHint;
  /** The number of the shell's entries that precede this one in Terminal 1, if there are any. */
  readonly after?: number;
}

export interface ConsoleLogState {
  readonly entries: readonly ConsoleEntry[];
  /** Command history, oldest first, without consecutive duplicates. */
  readonly history: readonly string[];
  /** Whether the console follows MOVED and ASK redirections, like `redis-cli -c`. */
  readonly isFollowing: boolean;
  /** The node that the console is connected to. It changes on a redirect, as in redis-cli. */
  readonly node: NodeIndex;
  /** The nodes that have redirected the console since its last line. */
  readonly redirectedFrom: readonly NodeIndex[];
  readonly underWay: PendingCommand;
  /** The pasted commands that wait behind the pending one, and have not been echoed. */
  readonly unread: readonly string[];
  readonly connection: ConsoleSessionView;
}

/**
 * What the console is waiting for: nothing, a command's reply, a stream of messages that continues
 * until interrupted, or a running program that may prompt for input.
 */
export type PendingCommand = 'nothing' | 'answer' | 'messages' | 'program';

const HISTORY_MAX = 200;
/**
 * The output of a redis-cli job is appended to a single console entry until that entry exceeds this
 * many characters.
 */
const OUTPUT_CHARS = 10_000;

export const consoleStore = createRunStore<ConsoleLogState>((_session, previous) => ({
  entries: [],
  history: previous?.history ?? [],
  isFollowing: previous?.isFollowing ?? true,
  node: 0,
  redirectedFrom: [],
  underWay: 'nothing',
  unread: [],
  connection: NEW_SESSION,
}));

export function useConsole<T>(select: (state: ConsoleLogState) => T): T {
  return useScopedStore(consoleStore, select);
}

export function appendEntry(
  session: RunSession,
  kind: ConsoleEntry['kind'],
  text: string,
  prompt = '',
  hint?: ServerHint,
): void {
  const { entries, connection } = consoleStore.get(session);
  const id = (entries[entries.length - 1]?.id ?? 0) + 1;
  const after = countEntries(session, 1);
  if (kind === 'prompt') revealTerminal(session, 1);
  consoleStore.set(session, {
    connection: sessionAfterEntry(connection, { kind, prompt, text }),
    entries: [
      ...entries.slice(1 - CONSOLE_ENTRIES_MAX),
      { id, kind, prompt, text, ...(hint && { hint }), ...(after > 0 && { after }) },
    ],
  });
}

/** After a rewind has shortened the shell's log, keeps the console's entries above its next line. */
export function keepEntriesAbove(session: RunSession): void {
  const after = countEntries(session, 1);
  consoleStore.set(session, ({ entries }) => ({
    entries: entries.map((entry) => ((entry.after ?? 0) > after ? { ...entry, after } : entry)),
  }));
}

export function rememberLine(session: RunSession, line: string): void {
  consoleStore.set(session, ({ history }) => ({ history: withLine(history, line) }));
}

export function withLine(history: readonly string[], line: string): readonly string[] {
  return line === '' || history.at(-1) === line
    ? history
    : [...history.slice(1 - HISTORY_MAX), line];
}

/**
 * Handles a console reply from the simulation worker. Following a redirect changes the connected
 * node, as in redis-cli.
 */
export function applyConsoleReply(session: RunSession, reply: ConsoleReply): void {
  printReply(session, reply);
  // Output from a background job does not affect the pending foreground command.
  if (reply.console !== 0) return;
  const { isFollowing, node, redirectedFrom, underWay, unread } = consoleStore.get(session);
  if (isFollowing && reply.node >= 0 && reply.node !== node)
    consoleStore.set(session, {
      node: reply.node,
      redirectedFrom: [...redirectedFrom, node],
    });
  if (underWay === 'nothing' || !isLast(reply, underWay)) return;
  if (unread.length > 0) echoUnread(session, 1);
  else consoleStore.set(session, { underWay: 'nothing' });
}

export function echoUnread(session: RunSession, count = Infinity): void {
  const { unread } = consoleStore.get(session);
  consoleStore.set(session, { unread: unread.slice(count) });
  for (const line of unread.slice(0, count))
    appendEntry(session, 'prompt', line, presentPrompt(session));
}

export function presentPrompt(session: RunSession): string {
  return promptOf(session.state.summary?.nodes[consoleStore.get(session).node]);
}

export function printReply(session: RunSession, { kind, text, hint }: ConsoleReply): void {
  if (kind === 'output') appendOutput(session, text);
  else if (kind !== 'ended') appendEntry(session, kind, text, '', hint);
}

/**
 * Appends a chunk of a redis-cli job's output to the previous chunk, which may have ended in the
 * middle of a line.
 */
function appendOutput(session: RunSession, text: string): void {
  const { entries } = consoleStore.get(session);
  const last = entries.at(-1);
  const isLong = last !== undefined && last.text.length > OUTPUT_CHARS && last.text.endsWith('\n');
  if (last?.kind !== 'output' || isLong) return appendEntry(session, 'output', text);
  consoleStore.set(session, {
    entries: [...entries.slice(0, -1), { ...last, text: last.text + text }],
  });
}

/**
 * Whether this reply completes the console's pending command. A redirection does not, because the
 * command is sent again. A stream of messages ends only on an error or a lost connection.
 */
function isLast({ kind }: ConsoleReply, underWay: PendingCommand): boolean {
  if (underWay === 'program') return kind === 'ended';
  return underWay === 'messages' ? kind === 'error' || kind === 'connection' : kind !== 'redirect';
}

export function setPendingCommand(session: RunSession, underWay: PendingCommand): void {
  consoleStore.set(session, { underWay });
}

export function clearConsole(session: RunSession): void {
  consoleStore.set(session, { entries: [] });
}

export function setConsoleNode(session: RunSession, node: NodeIndex): void {
  consoleStore.set(session, { node });
}

export function setFollowing(session: RunSession, isFollowing: boolean): void {
  consoleStore.set(session, { isFollowing });
}
