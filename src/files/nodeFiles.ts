/** A node's dump and append-only folder on their way to and from the person's own disk. */
import { writeTar } from '../base/tar.ts';
import { GIVEN_BYTES_MAX } from '../protocol/limits.ts';
import type { GivenFile, NodeIndex } from '../protocol/WorldInput.ts';
import { giveInput, order } from '../store/actions.ts';
import { withoutKinds } from './binaryFiles.ts';
import { isPacked, readGiven } from './givenFiles.ts';
import { notifyTooLarge } from '../store/notices.ts';
import { download } from './download.ts';

/** @returns false when there is none */
export async function downloadDump(node: NodeIndex, name: string): Promise<boolean> {
  const files = await filesOf(node);
  const dump = files.find((file) => !file.name.includes('/'));
  if (dump !== undefined) save(dump.text, `${fileName(name)}-${dump.name}`);
  return dump !== undefined;
}

/** @returns false when there is none */
export async function downloadFolder(node: NodeIndex, name: string): Promise<boolean> {
  const files = await filesOf(node);
  const folder = files.filter((file) => file.name.includes('/'));
  if (folder.length > 0) save(writeTar(folder), `${fileName(name)}-appendonlydir.tar`);
  return folder.length > 0;
}

async function filesOf(node: NodeIndex): Promise<GivenFile[]> {
  const answer = await order('inspect.node', { node, topic: 'files' });
  if (!answer.ok) return [];
  return answer.value.rows.map(([name, text]) => ({ name: String(name), text: String(text) }));
}

/** `A/1` is no name for a file. */
function fileName(name: string): string {
  return name.replaceAll('/', '-');
}

function save(text: string, name: string): void {
  const bytes = Uint8Array.from(text, (char) => char.charCodeAt(0));
  download(new Blob([bytes], { type: 'application/octet-stream' }), name);
}

/** Lets the person choose files for a node, which starts again with them. */
export function chooseFilesFor(node: NodeIndex): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.addEventListener('change', () => void giveFiles(node, [...(input.files ?? [])]));
  input.click();
}

/** Refuses files that a node cannot take before they are read to their end. @returns false when they were refused */
export async function giveFiles(node: NodeIndex, chosen: readonly File[]): Promise<boolean> {
  const known = await withoutKinds(chosen, NOT_FOR_NODES);
  const sizes = await Promise.all(
    known.map(async (file) => ((await isPacked(file)) ? 0 : file.size)),
  );
  const names = known.map(({ name }) => name).join(', ');
  const bytes = sumOf(sizes);
  if (bytes > GIVEN_BYTES_MAX) return tooLarge('givenTooLarge', names, bytes);
  const files = (await Promise.all(known.map(readGiven))).flat();
  const unpacked = sumOf(files.map(({ text }) => text.length));
  if (unpacked > GIVEN_BYTES_MAX) return tooLarge('givenUnpacksTooLarge', names, unpacked);
  return files.length > 0 && giveInput({ type: 'files.give', node, files });
}

/** A node unpacks no .zip; what else is no file of Redis, it finds out by itself. */
const NOT_FOR_NODES: ReadonlySet<string> = new Set(['zip', 'document', 'unreadable']);

function tooLarge(code: string, names: string, bytes: number): false {
  notifyTooLarge(code, names, bytes, GIVEN_BYTES_MAX);
  return false;
}

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, one) => sum + one, 0);
}
