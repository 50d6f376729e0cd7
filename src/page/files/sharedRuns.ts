/** Exports and imports runs as links, or as files if they are too long for a link. */
import { RUN_FILE_CHARS_MAX } from '../../model/protocol/limits.ts';
import type { RequestError } from '../../model/protocol/messages.ts';
import type { PairedRun } from '../../model/protocol/RunPair.ts';
import { applyOpenedRun } from '../store/actions.ts';
import { readJsonFile } from '../../model/formats/jsonFile.ts';
import { linkedLanguage } from '../store/linkedLanguage.ts';
import { notify, notifyTooLarge } from '../store/notices.ts';
import { historyKeyOf } from '../store/run.ts';
import { settingsStore } from '../store/settings.ts';
import { markExported } from '../store/work/unsavedScreens.ts';
import { downloadJson } from './downloadJson.ts';
import { showLinkedPanel } from './showLinkedPanel.ts';
import { HANG_CODES } from '../../model/protocol/programWatch.ts';
import type { Workspace } from '../store/session/session.ts';

/**
 * Maximum size of a run file in bytes, allowing two bytes per character. A larger file is rejected
 * without being read.
 */
const FILE_BYTES_MAX = 2 * RUN_FILE_CHARS_MAX;

/**
 * @param visitId the run's earlier ID, if the browser's history reopens it
 * @returns false if the link is corrupt or from a later version; the error is stored for display
 */
export async function openLink(
  workspace: Workspace,
  address: string,
  visitId?: string,
): Promise<boolean> {
  const [link = '', query = ''] = address.split('?');
  const options = new URLSearchParams(query);
  const language = linkedLanguage(options);
  if (language !== null) settingsStore.setState({ language });
  const answer = await workspace.ask('run.openLink', {
    link,
    listsCommands: options.has('console'),
  });
  if (answer.ok) {
    applyOpenedRun(workspace, answer.value, visitId);
    workspace.session.setState({ sharedTitle: options.get('title')?.slice(0, 200) ?? null });
    showLinkedPanel(workspace, options, answer.value);
  }
  if (!answer.ok) workspace.session.setState({ linkError: answer.error });
  return answer.ok;
}

/** Opens a saved run from a file. If the file is rejected, the current run continues. */
export async function openRunFile(workspace: Workspace, file: File): Promise<void> {
  if (file.size > FILE_BYTES_MAX)
    return notifyTooLarge('runFileTooLarge', file.name, file.size, RUN_FILE_CHARS_MAX);
  const answer = await workspace.ask('run.openFile', { text: await readJsonFile(file) });
  if (answer.ok) applyOpenedRun(workspace, answer.value);
  else notifyFileError(answer.error);
}

function notifyFileError({ code, params = {}, text }: RequestError): void {
  if (!HANG_CODES.has(code)) notify(code, 'bad', params, text);
}

/** @param masked the open run with placeholders for its passwords. Without it, the file is a backup. */
export async function saveRunFile(
  workspace: Workspace,
  masked: PairedRun | null = null,
): Promise<void> {
  const version = historyKeyOf(workspace.session.state);
  const answer = await workspace.ask('run.file', masked);
  const { setup } = workspace.session.state;
  if (!answer.ok) return notifyFileError(answer.error);
  const name = `slotscope-${setup?.scenario ?? 'run'}-${setup?.seed ?? 0}.json`;
  downloadJson(answer.value, name);
  if (masked === null) markExported(version);
}
