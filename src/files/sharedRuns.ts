/** Runs that leave the page and come back: links, and files for what is too long for one. */
import { RUN_FILE_CHARS_MAX } from '../protocol/limits.ts';
import type { RequestError } from '../protocol/messages.ts';
import { becomeOpened } from '../store/actions.ts';
import { readJsonFile } from '../formats/jsonFile.ts';
import { askHost } from '../store/link/link.ts';
import { notify, notifyTooLarge } from '../store/notices.ts';
import { runStore } from '../store/run.ts';
import { download } from './download.ts';

/** Two bytes a character are the most that a run file has: nobody waits for a longer one to be read. */
const FILE_BYTES_MAX = 2 * RUN_FILE_CHARS_MAX;

/** @returns false when the link is damaged or of a later version; the reason is kept for the page */
export async function openLink(address: string): Promise<boolean> {
  const [link = '', query = ''] = address.split('?');
  const answer = await askHost('run.openLink', { link });
  if (answer.ok) {
    becomeOpened(answer.value);
    runStore.setState({
      sharedTitle: new URLSearchParams(query).get('title')?.slice(0, 200) ?? null,
    });
  }
  if (!answer.ok) runStore.setState({ linkError: answer.error });
  return answer.ok;
}

/** The open run goes on when the file is refused. */
export async function openRunFile(file: File): Promise<void> {
  if (file.size > FILE_BYTES_MAX)
    return notifyTooLarge('runFileTooLarge', file.name, file.size, RUN_FILE_CHARS_MAX);
  const answer = await askHost('run.openFile', { text: await readJsonFile(file) });
  if (answer.ok) becomeOpened(answer.value);
  else notifyFileError(answer.error);
}

function notifyFileError({ code, params = {}, text }: RequestError): void {
  notify(code, 'bad', params, text);
}

/** Hands the open run to the browser's downloads. */
export async function saveRunFile(): Promise<void> {
  const answer = await askHost('run.file', null);
  const { setup } = runStore.getState();
  if (!answer.ok) return notifyFileError(answer.error);
  const name = `slotscope-${setup?.scenario ?? 'run'}-${setup?.seed ?? 0}.json`;
  download(new Blob([answer.value], { type: 'application/json' }), name);
}
