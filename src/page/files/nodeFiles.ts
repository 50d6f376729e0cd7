/** Downloads and uploads a node's RDB file and append-only directory. */
import { toByteArray } from '../../model/base/utf8.ts';
import { GIVEN_BYTES_MAX } from '../../model/protocol/limits.ts';
import type { UploadedFile, NodeIndex } from '../../model/protocol/WorldInput.ts';
import { giveInput, requestOrNotify } from '../store/actions.ts';
import { withoutKinds } from './binaryFiles.ts';
import { notifyTooLarge } from '../store/notices.ts';
import { download } from './download.ts';
import type { Workspace } from '../store/session/session.ts';

export async function downloadDump(
  workspace: Workspace,
  node: NodeIndex,
  name: string,
): Promise<void> {
  const files = await filesOf(workspace, node);
  const dump = files.find((file) => !file.name.includes('/'));
  if (dump !== undefined) save(dump.text, `${fileName(name)}-${dump.name}`);
}

export async function downloadFolder(
  workspace: Workspace,
  node: NodeIndex,
  name: string,
): Promise<void> {
  const files = await filesOf(workspace, node);
  const folder = files.filter((file) => file.name.includes('/'));
  const { writeTar } = await import('./tar.ts');
  if (folder.length > 0) download(await writeTar(folder), `${fileName(name)}-appendonlydir.tar`);
}

async function filesOf(workspace: Workspace, node: NodeIndex): Promise<UploadedFile[]> {
  const answer = await requestOrNotify(workspace.session, 'inspect.node', { node, topic: 'files' });
  if (!answer.ok) return [];
  return answer.value.rows.map(([name, text]) => ({ name: String(name), text: String(text) }));
}

/**
 * Converts a node name to a file name. A name such as `A/1` contains a slash, which file names
 * cannot contain.
 */
function fileName(name: string): string {
  return name.replaceAll('/', '-');
}

function save(text: string, name: string): void {
  download(new Blob([toByteArray(text)], { type: 'application/octet-stream' }), name);
}

/** Opens a file picker and restarts the node with the chosen files. */
export function chooseFilesFor(workspace: Workspace, node: NodeIndex): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.addEventListener(
    'change',
    () => void uploadFiles(workspace, node, [...(input.files ?? [])]),
  );
  input.click();
}

/**
 * Uploads files to a node, rejecting unsuitable ones before they are fully read.
 *
 * @returns false if the files were rejected
 */
export async function uploadFiles(
  workspace: Workspace,
  node: NodeIndex,
  chosen: readonly File[],
): Promise<boolean> {
  const { isPacked } = await import('./tar.ts');
  const { readUpload } = await import('./uploadedFiles.ts');
  const known = await withoutKinds(chosen, NOT_FOR_NODES);
  const sizes = await Promise.all(
    known.map(async (file) => ((await isPacked(file)) ? 0 : file.size)),
  );
  const names = known.map(({ name }) => name).join(', ');
  const bytes = sumOf(sizes);
  if (bytes > GIVEN_BYTES_MAX) return tooLarge('givenTooLarge', names, bytes);
  const files = (await Promise.all(known.map(readUpload))).flat();
  const unpacked = sumOf(files.map(({ text }) => text.length));
  if (unpacked > GIVEN_BYTES_MAX) return tooLarge('givenUnpacksTooLarge', names, unpacked);
  return files.length > 0 && giveInput(workspace.session, { type: 'files.give', node, files });
}

/**
 * The kinds of file that cannot be uploaded to a node. Zip files are included because they cannot
 * be unpacked. Other invalid files are rejected by the node itself.
 */
const NOT_FOR_NODES: ReadonlySet<string> = new Set(['zip', 'document', 'unreadable']);

function tooLarge(code: string, names: string, bytes: number): false {
  notifyTooLarge(code, names, bytes, GIVEN_BYTES_MAX);
  return false;
}

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, one) => sum + one, 0);
}
