/** Handles Enter at the console's prompt, where the text may be a paste of several lines. */
import { splitWords } from '../../../model/base/splitWords.ts';
import { toBytes } from '../../../model/base/utf8.ts';
import { isInspection } from '../../../content/lessons/challenges/allowedActions.ts';
import { isOperatorLine } from '../../../model/protocol/isOperatorLine.ts';
import {
  readRedisPrompt,
  type RedisPrompt,
} from '../../../model/protocol/terminal/copiedPrompts.ts';
import type { ConsoleCommand } from '../../../model/protocol/WorldInput.ts';
import { giveTogether } from '../actions.ts';
import { brokenRule } from '../challenge/rules.ts';
import { offersShell } from '../terminal/offersShell.ts';
import { requestInputFocus } from '../terminal/inputFocus.ts';
import { typeText } from '../terminal/terminalActions.ts';
import { terminalStore } from '../terminal/terminals.ts';
import { checkPastedPrompts, type PromptRefusal } from './checkPastedPrompts.ts';
import { sessionAt } from './consoleSession.ts';
import {
  appendEntry,
  consoleStore,
  echoUnread,
  presentPrompt,
  rememberLine,
} from './consoleLog.ts';
import { interruptConsole } from './interruptConsole.ts';
import { isTooLong, LISTENING, submitConsoleLine, type LineRefusal } from './submitConsoleLine.ts';
import type { RunSession } from '../session/session.ts';

export const PASTED_LINES_MAX = 1_000;

const NO_PROMPT = { label: '', address: null, database: null, isInMulti: false } as const;
/** The lines that redis-cli handles itself, including a count of repetitions. */
export const OWN_WORD = /^(?:clear|help|\?|connect|exit|quit|\d+)$/;

export async function submitConsoleText(
  session: RunSession,
  text: string,
): Promise<LineRefusal | PromptRefusal | 'tooManyLines' | null> {
  if (isTooLong(text)) return 'tooLong';
  const exit = offersShell(session) ? /^(?:\S+> *| *)(?:exit|quit) *(?:\n|$)/im.exec(text) : null;
  const lines = splitPaste(text.slice(0, exit?.index));
  if (lines.length > PASTED_LINES_MAX) return 'tooManyLines';
  const refusal = lines.length === 0 ? null : await submitPaste(session, lines);
  if (refusal === null && exit !== null)
    exitToShell(session, text.slice(exit.index + exit[0].length));
  return refusal;
}

/** Joins continued lines. In a copied session, only the lines with a prompt are commands. */
function splitPaste(text: string): readonly RedisPrompt[] {
  const lines = text
    .replaceAll('\\\n', '')
    .split('\n')
    .filter((line) => !/^\s*(?:#|$)/.test(line));
  if (readPrompt(lines[0] ?? '') === null)
    return lines.map((command) => ({ ...NO_PROMPT, command }));
  return lines.flatMap((line) => readPrompt(line) ?? []).filter(({ command }) => command !== '');
}

/** A bare `>` or `$` is a prompt only before a space. */
function readPrompt(line: string): RedisPrompt | null {
  const prompt = readRedisPrompt(line.replace(/^\s*\$ /, '> '));
  return prompt?.label || /^\s*[>$] /.test(line) ? prompt : null;
}

async function submitPaste(
  session: RunSession,
  prompts: readonly RedisPrompt[],
): Promise<LineRefusal | PromptRefusal | null> {
  const { node, connection } = consoleStore.get(session);
  const nodes = session.state.summary?.nodes ?? [];
  const here = presentPrompt(session);
  const { refusal, unknown } = checkPastedPrompts(
    prompts,
    nodes,
    node,
    sessionAt(connection, here),
  );
  if (refusal !== null) return refusal;
  if (unknown !== '') appendEntry(session, 'unknownPrompt', unknown, here);
  return submitLines(
    session,
    prompts.map(({ command }) => command),
  );
}

async function submitLines(
  session: RunSession,
  lines: readonly string[],
): Promise<LineRefusal | null> {
  for (let at = 0; at < lines.length;) {
    const batch = takeBatch(session, lines.slice(at));
    const taken = lines.slice(at, (at += Math.max(1, batch.length)));
    const refusal = await (batch.length > 1
      ? sendBatch(session, taken, batch)
      : submitConsoleLine(session, taken.join(), presentPrompt(session)));
    if (refusal !== null) return refusal;
  }
  return null;
}

/** Returns the leading commands that get one reply each. A paused run answers reads one by one instead. */
function takeBatch(session: RunSession, lines: readonly string[]): readonly ConsoleCommand[] {
  const { node, isFollowing: follow, underWay } = consoleStore.get(session);
  const batch: ConsoleCommand[] = [];
  for (const line of underWay === 'program' ? [] : lines) {
    const argv = splitWords(toBytes(line));
    const word = argv?.[0]?.toLowerCase();
    if (!argv || !word || OWN_WORD.test(word) || LISTENING.includes(word) || isOperatorLine(argv))
      break;
    batch.push({ type: 'console.command', console: 0, node, argv, follow });
  }
  return !session.state.transport.playing && batch.every(isInspection) ? [] : batch;
}

/** Sends commands as one action. Each line is echoed when the previous one has been answered. */
async function sendBatch(
  session: RunSession,
  lines: readonly string[],
  batch: readonly ConsoleCommand[],
): Promise<LineRefusal | null> {
  const rule = brokenRule(session.workspace, batch);
  if (rule !== null) return rule;
  lines.forEach((line) => rememberLine(session, line));
  const { unread, underWay } = consoleStore.get(session);
  consoleStore.set(session, { unread: [...unread, ...lines], underWay: 'answer' });
  if (underWay !== 'answer') echoUnread(session, 1);
  if (!(await giveTogether(session, batch))) consoleStore.set(session, { unread, underWay });
  return null;
}

function exitToShell(session: RunSession, rest: string): void {
  if (consoleStore.get(session).underWay === 'messages') interruptConsole(session);
  consoleStore.set(session, ({ unread }) => ({ unread: [...unread, 'exit'] }));
  echoUnread(session);
  terminalStore.set(session, { isAtConsole: false });
  requestInputFocus();
  if (rest.trim() !== '') void typeText(session, 1, rest);
}
