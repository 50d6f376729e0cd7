/** The editor's unsaved texts. They are outside the run, so a rewind or another run does not lose them. */
import { createStore } from 'zustand/vanilla';
import { TYPED_CHARS_MAX } from '../../protocol/terminal/terminalLimits.ts';
import { giveInput } from '../actions.ts';
import { askHost } from '../link/link.ts';

interface FileDraft {
  readonly text: string;
  /** The file's text when the user began to edit it, or null if it did not exist. */
  readonly base: string | null;
}

export type SaveError = 'tooLong' | 'changed' | 'notSaved';

export const fileDraftStore = createStore<{ readonly drafts: ReadonlyMap<string, FileDraft> }>()(
  () => ({ drafts: new Map() }),
);

export function editFile(path: string, text: string, stored: string | null): void {
  const { base = stored } = findDraft(path) ?? {};
  setDraft(path, text === (stored ?? '') ? null : { text, base });
}

export function discardDraft(path: string): void {
  setDraft(path, null);
}

export async function readFile(path: string): Promise<string | null> {
  const answer = await askHost('terminal.readFile', { path });
  return answer.ok ? answer.value : null;
}

/**
 * Saves a draft, and ends its last line as vi does.
 *
 * @param seen the stored text that the editor knows. If the file differs, the user is warned first
 * @param onRead receives the stored text whenever it has been read
 */
export async function saveFile(
  path: string,
  seen: string | null,
  onRead: (stored: string | null) => void,
): Promise<SaveError | null> {
  const draft = findDraft(path);
  const text = draft?.text.replace(/[^\n]$/, '$&\n') ?? '';
  if (text.length > TYPED_CHARS_MAX) return 'tooLong';
  const stored = await readFile(path);
  onRead(stored);
  if (draft === undefined && stored !== null) return null;
  if (stored !== seen && seen === draft?.base) return 'changed';
  if (!(await giveInput({ type: 'file.save', path, text }))) return 'notSaved';
  onRead(text);
  const latest = findDraft(path);
  setDraft(path, latest === undefined || latest === draft ? null : { ...latest, base: text });
  return null;
}

function findDraft(path: string): FileDraft | undefined {
  return fileDraftStore.getState().drafts.get(path);
}

function setDraft(path: string, draft: FileDraft | null): void {
  const drafts = new Map(fileDraftStore.getState().drafts);
  if (draft === null) drafts.delete(path);
  else drafts.set(path, draft);
  fileDraftStore.setState({ drafts });
  (drafts.size > 0 ? addEventListener : removeEventListener)('beforeunload', askBeforeLeaving);
}

function askBeforeLeaving(event: Event): void {
  event.preventDefault();
}
