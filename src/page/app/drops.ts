/**
 * Handles files dropped anywhere on the page (saved runs, traffic to replay or deployment
 * descriptions) and stops the browser from opening them. A paste outside an input field is treated
 * as a file.
 */
import { translateCode } from '../views/shared/language/useT.ts';
import { loadCommonParts } from '../ui/lazy.tsx';
import { isTypedInto } from './keyboard/isTypedInto.ts';
import type { Workspace } from '../store/session/session.ts';

/** @returns a function that removes the listeners */
export function listenForDrops(workspace: Workspace): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  addEventListener('dragover', onDragOver, { signal });
  addEventListener('drop', (event) => onDrop(workspace, event), { signal });
  addEventListener('paste', (event) => onPaste(workspace, event), { signal });
  return () => listening.abort();
}

function onDragOver(event: DragEvent): void {
  if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
}

function onDrop(workspace: Workspace, event: DragEvent): void {
  const files = [...(event.dataTransfer?.files ?? [])];
  if (files.length === 0 || event.defaultPrevented) return;
  event.preventDefault();
  const entries = [...(event.dataTransfer?.items ?? [])].flatMap(
    (one) => one.webkitGetAsEntry() ?? [],
  );
  if (entries.some(({ isDirectory }) => isDirectory))
    void import('../files/droppedFile.ts').then(({ dropEntries }) =>
      dropEntries(workspace, entries),
    );
  else void take(workspace, files);
}

function onPaste(workspace: Workspace, event: ClipboardEvent): void {
  const { clipboardData: data, target } = event;
  if (data === null || event.defaultPrevented || isTypedInto(target)) return;
  const text = data.getData('text/plain');
  const hasText = text.trim() !== '';
  // A spreadsheet puts a picture of the copied cells on the clipboard, beside their text.
  const files = [...data.files].filter(({ type }) => !hasText || !type.startsWith('image/'));
  if (files.length === 0 && !hasText) return;
  event.preventDefault();
  void take(workspace, files.length > 0 ? files : text);
}

/** The file readers are loaded on demand, because few users drop a file. */
async function take(workspace: Workspace, given: readonly File[] | string): Promise<void> {
  const { dropFiles, dropText } = await import('../files/droppedFile.ts');
  // The findings about the files are written with strings that the first screen lacks.
  await loadCommonParts();
  if (typeof given !== 'string') await dropFiles(workspace, given);
  else await dropText(workspace, given, translateCode('app.pasted', {}, 'pasted text'));
}
