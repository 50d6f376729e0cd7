/**
 * Handles files dropped or pasted on the page: runs, lessons, and texts that describe a deployment.
 */
import { REPLAY_BYTES_MAX } from '../protocol/limits.ts';
import { withoutBinaries } from './binaryFiles.ts';
import { importTexts, readImportedText } from './importedTexts.ts';
import { isJsonFile } from '../formats/jsonFile.ts';
import { notifyTooLarge } from '../store/notices.ts';
import { openJson } from './openJson.ts';
import { decodeText } from '../formats/decodeText.ts';

/**
 * Opens files that were dropped on the page. Text files that are dropped together are treated as
 * describing one deployment.
 */
export async function dropFiles(files: readonly File[]): Promise<void> {
  const texts: File[] = [];
  for (const file of await withoutBinaries(files)) {
    if (await isJsonFile(file)) await openJson(file);
    else if (file.size > REPLAY_BYTES_MAX)
      notifyTooLarge('fileTooLarge', file.name, file.size, REPLAY_BYTES_MAX);
    else texts.push(file);
  }
  if (texts.length === 0) return;
  const read = texts.map(async (file) =>
    readImportedText(file.name, decodeText(new Uint8Array(await file.arrayBuffer()))),
  );
  await importTexts((await Promise.all(read)).flat());
}
