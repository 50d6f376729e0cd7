/**
 * Handles files dropped or pasted on the page: runs, lessons, students' results, and texts that
 * describe a deployment.
 */
import { REPLAY_BYTES_MAX } from '../protocol/limits.ts';
import { withoutBinaries } from './binaryFiles.ts';
import { takeResultFiles } from './resultFiles.ts';
import { importTexts, readImportedText } from './importedTexts.ts';
import { isJsonFile } from '../formats/jsonFile.ts';
import { notifyTooLarge } from '../store/notices.ts';
import { openJson } from './openJson.ts';
import { decodeText } from '../formats/decodeText.ts';

/** Matches JSON logs of Valkey and Docker, the output of kubectl, and Sentinel's reply to `--json`. */
const SERVER_JSON = /\{\s*"(?:pid|log|apiVersion)"\s*:|"ip"\s*:[^{}]*"runid"\s*:/;
const SAMPLE_BYTES = 512;

async function isServerJson(file: Blob): Promise<boolean> {
  const sample = await file.slice(0, SAMPLE_BYTES).arrayBuffer();
  return SERVER_JSON.test(decodeText(new Uint8Array(sample)));
}

/**
 * Opens files that were dropped on the page. Text files that are dropped together are treated as
 * describing one deployment.
 */
export async function dropFiles(files: readonly File[]): Promise<void> {
  const texts: File[] = [];
  const readable = await withoutBinaries(files);
  if (await takeResultFiles(readable)) return;
  for (const file of readable) {
    if ((await isJsonFile(file)) && !(await isServerJson(file))) await openJson(file);
    else if (file.size > REPLAY_BYTES_MAX)
      notifyTooLarge('fileTooLarge', file.name, file.size, REPLAY_BYTES_MAX);
    else texts.push(file);
  }
  if (texts.length === 0) return;
  const read = texts.map(async (file) =>
    readImportedText(sourceOf(file, texts), decodeText(new Uint8Array(await file.arrayBuffer()))),
  );
  await importTexts((await Promise.all(read)).flat());
}

/**
 * A browser does not reveal a file's folder, and a text replaces an earlier one with the same source.
 * Files with the same name therefore get numbered folders.
 */
function sourceOf(file: File, all: readonly File[]): string {
  const alike = all.filter(({ name }) => name === file.name);
  return alike.length > 1 ? `#${alike.indexOf(file) + 1}/${file.name}` : file.name;
}
