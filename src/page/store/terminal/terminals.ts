/** The terminals as the worker has reported them, and the way in which the workbench shows them. */
import type {
  TerminalUpdate,
  TerminalView,
} from '../../../model/protocol/terminal/TerminalView.ts';
import type { RunSession } from '../session/session.ts';
import { createRunStore } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

export interface TerminalsViewState {
  readonly views: readonly TerminalView[];
  /** The terminals that the user has shown, the latest first. A new one has no view until its first input. */
  readonly recent: readonly number[];
  readonly isSplit: boolean;
  /** Whether Terminal 1 is at the console's redis-cli prompt, and not in the shell. */
  readonly isAtConsole: boolean;
  /** The inputs whose effect the worker has not reported yet. A key has no text. */
  readonly sent: readonly { readonly terminal: number; readonly text?: string }[];
  /** The lines that were typed in the shell, oldest first. */
  readonly history: readonly string[];
  /** Whether the list of files takes the place of the terminals. */
  readonly showsFiles: boolean;
}

export const terminalStore = createRunStore<TerminalsViewState>((_session, previous) => ({
  views: [],
  recent: [1],
  isSplit: previous?.isSplit ?? true,
  isAtConsole: true,
  sent: [],
  history: previous?.history ?? [],
  showsFiles: false,
}));

export function useTerminals<T>(select: (state: TerminalsViewState) => T): T {
  return useScopedStore(terminalStore, select);
}

export function findView(session: RunSession, terminal: number): TerminalView | undefined {
  return terminalStore.get(session).views.find((one) => one.terminal === terminal);
}

/** Lists the open terminals, the active one first. Terminal 1 is always open. */
export function listTerminals(session: RunSession): readonly number[] {
  const { recent, views } = terminalStore.get(session);
  return [...new Set([...recent, 1, ...views.map(({ terminal }) => terminal)])];
}

export function activeMachine(session: RunSession): number {
  return findView(session, listTerminals(session)[0] ?? 1)?.machine ?? 0;
}

export function activateTerminal(session: RunSession, terminal: number): void {
  const recent = [...new Set([terminal, ...terminalStore.get(session).recent])];
  terminalStore.set(session, { recent, showsFiles: false });
}

/** Makes a terminal the second visible one, unless it is the active one. */
export function revealTerminal(session: RunSession, terminal: number): void {
  const [active = 1, ...others] = terminalStore.get(session).recent;
  terminalStore.set(session, { recent: [...new Set([active, terminal, ...others])] });
}

/** The number that the terminal's next entry will have. */
export function countEntries(session: RunSession, terminal: number): number {
  const view = findView(session, terminal);
  return view === undefined ? 0 : view.firstEntry + view.entries.length;
}

export function applyTerminals(session: RunSession, updates: readonly TerminalUpdate[]): void {
  const { sent, recent } = terminalStore.get(session);
  // A terminal that disappears after an input has exited. One that a rewind removes stays on screen.
  const hasExited = (terminal: number): boolean =>
    findView(session, terminal) !== undefined &&
    sent.some((one) => one.terminal === terminal) &&
    !updates.some((one) => one.terminal === terminal);
  const echoed = updates
    .filter((update) => hasNewLine(session, update))
    .map(({ terminal }) => terminal);
  terminalStore.set(session, {
    views: updates.map((update) => applyUpdate(session, update)),
    recent: recent.filter((terminal) => !hasExited(terminal)),
    sent: sent.filter(({ terminal }) => !echoed.includes(terminal)),
  });
}

function hasNewLine(
  session: RunSession,
  { terminal, added, unreadCount }: TerminalUpdate,
): boolean {
  const before = findView(session, terminal)?.unreadCount ?? 0;
  return unreadCount > before || added.some(({ kind }) => kind === 'typed');
}

/** Returns the same view if nothing has changed, so that an idle terminal does not render. */
function applyUpdate(
  session: RunSession,
  { keptUntil, added, ...status }: TerminalUpdate,
): TerminalView {
  const before = findView(session, status.terminal);
  if (before === undefined) return { ...status, entries: added };
  const { entries, ...known } = before;
  const indexOf = (entry: number): number => Math.max(0, entry - known.firstEntry);
  const kept = entries.slice(indexOf(status.firstEntry), indexOf(keptUntil));
  if (added.length > 0 || kept.length < entries.length)
    return { ...status, entries: [...kept, ...added] };
  return JSON.stringify(status) === JSON.stringify(known) ? before : { ...status, entries };
}
