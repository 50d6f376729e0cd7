/**
 * Reads uploaded RDB and AOF files from a real server. They may be uncompressed, in a tar archive,
 * or gzipped.
 */
import { baseName } from '../../model/base/paths.ts';
import { GIVEN_BYTES_MAX } from '../../model/protocol/limits.ts';
import type { UploadedFile } from '../../model/protocol/WorldInput.ts';
import { toBinaryText } from './binaryText.ts';
import { readTar, readUnpacked } from './tar.ts';

/**
 * Returns the files in a tar archive, or the file itself if it is not an archive. An oversized file
 * is read only until it exceeds the size limit. A damaged file is left for the node to reject.
 */
export async function readUpload(file: File): Promise<readonly UploadedFile[]> {
  const parts = await Array.fromAsync(readUnpacked(file, () => GIVEN_BYTES_MAX)).catch(async () => [
    new Uint8Array(await file.slice(0, GIVEN_BYTES_MAX + 1).arrayBuffer()),
  ]);
  const text = parts.map(toBinaryText).join('');
  const files =
    text.length > GIVEN_BYTES_MAX ? [] : await listFiles(new Blob(parts)).catch(() => []);
  return files.length > 0 ? files : [{ name: file.name.replace(/\.gz$/, ''), text }];
}

async function listFiles(archive: Blob): Promise<readonly UploadedFile[]> {
  const files: UploadedFile[] = [];
  for await (const { path, type, read } of readTar(archive)) {
    const name = baseName(path);
    // macOS stores each file's extended attributes in an entry named `._name`.
    if (type === 'file' && !name.startsWith('._'))
      files.push({ name, text: (await read()).map(toBinaryText).join('') });
  }
  return files;
}
