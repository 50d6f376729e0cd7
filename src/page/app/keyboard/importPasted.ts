import { translateCode } from '../../views/shared/language/useT.ts';
import type { ClipboardEvent } from 'react';
import { openDialog } from '../../store/layout.ts';
import type { Workspace } from '../../store/session/session.ts';

/** Matches the URL of a run or lesson, on any host. */
const LINK = /^https?:\/\/[^\s#]*(#\S+)$/;

/** Opens a link, or imports several lines of text, that the user pastes into the search field. */
export function importPasted(workspace: Workspace, event: ClipboardEvent): void {
  const text = event.clipboardData.getData('text/plain');
  const hash = LINK.exec(text.trim())?.[1];
  if (hash === undefined && !text.trim().includes('\n')) return;
  event.preventDefault();
  openDialog(null);
  if (hash !== undefined) location.hash = hash;
  else
    void import('../../files/droppedFile.ts').then(({ dropText }) =>
      dropText(workspace, text, translateCode('app.pasted', {}, 'pasted text')),
    );
}
