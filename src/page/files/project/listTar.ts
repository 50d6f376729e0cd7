/** Lists the entries of a tar archive as it is unpacked, and keeps only the contents that a project can use. */
import { fail, ok } from '../../../model/base/Result.ts';
import { readTar } from '../tar.ts';
import { chooseNameDecoder } from './chooseNameDecoder.ts';
import {
  entryOfFile,
  isKept,
  LISTED_MAX,
  TAR_BYTES_MAX,
  TAR_KEPT_BYTES_MAX,
  type Listing,
  type ProjectEntry,
} from './ProjectEntry.ts';

/** Rejects if the archive is damaged. */
export async function listTar(file: File): Promise<Listing> {
  const entries = new Map<string, ProjectEntry>();
  let count = 0;
  let keptBytes = 0;
  for await (const entry of readTar(file)) {
    const { path, type, size, linkPath, mode } = entry;
    const isRead = type === 'file' && isKept(path, size);
    keptBytes += path.length + (isRead ? size : 0);
    if (++count > LISTED_MAX || entry.end > TAR_BYTES_MAX || keptBytes > TAR_KEPT_BYTES_MAX)
      return fail('sourceTooLarge');
    // A hard link is another name of an earlier file, unless that file's content was not kept.
    const target = type === 'link' ? entries.get(linkPath) : undefined;
    if (target && isKept(target.path, target.bytes)) entries.set(path, { ...target, path });
    else
      entries.set(path, {
        ...entryOfFile(path, isRead ? new Blob(await entry.read()) : undefined),
        kind: type === 'file' || type === 'directory' ? type : 'link',
        bytes: size,
        isExecutable: (mode & 0o100) !== 0,
      });
  }
  if (count === 0) return fail('unreadable');
  const decode = await chooseNameDecoder(file.name, [...entries.keys()]);
  if (decode === null) return fail('cancelled');
  return ok([...entries.values()].map((entry) => ({ ...entry, path: decode(entry.path) })));
}
