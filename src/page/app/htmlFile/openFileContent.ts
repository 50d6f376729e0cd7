import { applyOpenedRun } from '../../store/actions.ts';
import type { FileContent } from '../../store/htmlFile.ts';
import { openDestination } from '../navigation/openDestination.ts';
import { readAddress } from '../navigation/Screen.ts';
import type { Workspace } from '../../store/session/session.ts';

/** Opens the lesson or the run of an HTML file at its beginning. */
export async function openFileContent(
  workspace: Workspace,
  content: FileContent,
): Promise<unknown> {
  const { kind, text } = content;
  if (kind === 'lesson') return openDestination(workspace, readAddress(text));
  if (content.kind !== 'run')
    return openDestination(workspace, { content: { kind, id: text, link: '' }, overlay: null });
  const answer = await workspace.ask('run.openFile', { text });
  if (answer.ok) applyOpenedRun(workspace, answer.value);
  workspace.session.setState(
    answer.ok ? { sharedTitle: content.title || null } : { linkError: answer.error },
  );
  // After an error, this replaces the loading screen with the default run.
  return openDestination(workspace, { content: null, overlay: null });
}
