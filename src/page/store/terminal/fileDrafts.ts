/** The editor's unsaved texts. They are outside the run, so a rewind or another run does not lose them. */
import { createStore } from 'zustand/vanilla';
import { TYPED_CHARS_MAX } from '../../../model/protocol/terminal/terminalLimits.ts';
import { giveInput } from '../actions.ts';
import { guardLeaving } from '../guardLeaving.ts';
import type { FileLocation } from '../../../model/protocol/terminal/TerminalView.ts';
import type { RunSession } from '../session/session.ts';

interface FileDraft extends FileLocation {
  readonly text: string;
  /** The file's text when the user began to edit it, or null if it did not exist. */
  readonly base: string | null;
}

export type SaveError = 'tooLong' | 'changed' | 'notSaved';

export const fileDraftStore = createStore<{ readonly drafts: ReadonlyMap<string, FileDraft> }>()(
  () => ({ drafts: new Map() }),
);

export function editFile(file: FileLocation, text: string, stored: string | null): void {
  const { base = stored } = findDraft(file) ?? {};
  setDraft(file, text === (stored ?? '') ? null : { ...file, text, base });
}

export function discardDraft(file: FileLocation): void {
  setDraft(file, null);
}

export async function readFile(session: RunSession, file: FileLocation): Promise<string | null> {
  const answer = await session.ask('terminal.readFile', file);
  return answer.ok ? answer.value : null;
}

/**
 * Saves a draft, and ends its last line as vi does.
 *
 * @param seen the stored text that the editor knows. If the file differs, the user is warned first
 * @param onRead receives the stored text whenever it has been read
 */
export async function saveFile(
  session: RunSession,
  file: FileLocation,
  seen: string | null,
  onRead: (stored: string | null) => void,
): Promise<SaveError | null> {
  const draft = findDraft(file);
  const text = draft?.text.replace(/[^\n]$/, '$&\n') ?? '';
  if (text.length > TYPED_CHARS_MAX) return 'tooLong';
  const stored = await readFile(session, file);
  onRead(stored);
  if (draft === undefined && stored !== null) return null;
  if (stored !== seen && seen === draft?.base) return 'changed';
  if (!(await giveInput(session, { type: 'file.save', ...file, text }))) return 'notSaved';
  onRead(text);
  const latest = findDraft(file);
  setDraft(file, latest === undefined || latest === draft ? null : { ...latest, base: text });
  return null;
}

function keyOf({ machine, path }: FileLocation): string {
  return `${machine}:${path}`;
}

export function findDraft(file: FileLocation): FileDraft | undefined {
  return fileDraftStore.getState().drafts.get(keyOf(file));
}

function setDraft(file: FileLocation, draft: FileDraft | null): void {
  const drafts = new Map(fileDraftStore.getState().drafts);
  if (draft === null) drafts.delete(keyOf(file));
  else drafts.set(keyOf(file), draft);
  fileDraftStore.setState({ drafts });
  guardLeaving('files', drafts.size > 0);
}
