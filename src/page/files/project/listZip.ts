import {
  BlobReader,
  BlobWriter,
  ZipReader,
  type Entry,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
import { fail, ok } from '../../../model/base/Result.ts';
import { toBinaryText } from '../binaryText.ts';
import { chooseNameDecoder } from './chooseNameDecoder.ts';
import {
  entryOfFile,
  isKept,
  LISTED_MAX,
  type Listing,
  type ProjectEntry,
} from './ProjectEntry.ts';

const DIRECTORY_BYTES_MAX = 64 * 2 ** 20;
const UNIX = 3;
/** `readProject` normalizes and checks the names. */
const OPTIONS = { useWebWorkers: false, strictness: 'tolerant' } as const;

/** Reads only the central directory, so the archive's size does not matter. Rejects if it is damaged. */
export async function listZip(file: File): Promise<Listing> {
  const reader = new ZipReader(new BlobReader(file), OPTIONS);
  let count = 0;
  const onprogress = (_: number, total: number): void => void (count = total);
  const listed: { readonly entry: ProjectEntry; readonly isUnicode: boolean }[] = [];
  let isFromWindows = true;
  for await (const entry of reader.getEntriesGenerator({ onprogress })) {
    if (count > LISTED_MAX || (reader.directoryLength ?? 0) > DIRECTORY_BYTES_MAX)
      return fail('sourceTooLarge');
    const isUnicode = entry.bitFlag.languageEncodingFlag || !!entry.extraFieldUnicodePath?.valid;
    isFromWindows &&= isUnicode || !isFromUnix(entry);
    const path = isUnicode ? entry.filename : toBinaryText(entry.rawFilename);
    listed.push({ entry: toProjectEntry(entry, path), isUnicode });
  }
  const unmarked = listed.flatMap(({ entry, isUnicode }) => (isUnicode ? [] : entry.path));
  const decode = await chooseNameDecoder(file.name, unmarked, isFromWindows);
  if (decode === null) return fail('cancelled');
  // `git archive` records permissions only for the files that are executable.
  const hasModes = listed.some(({ entry }) => entry.isExecutable !== null);
  return ok(
    listed.map(({ entry, isUnicode }) => {
      // Windows PowerShell 5 separates folders with backslashes.
      const path = (isUnicode ? entry.path : decode(entry.path)).replaceAll('\\', '/');
      const kind = path.endsWith('/') ? 'directory' : entry.kind;
      return { ...entry, path, kind, isExecutable: hasModes ? !!entry.isExecutable : null };
    }),
  );
}

function isFromUnix(entry: Entry): boolean {
  return entry.versionMadeBy >> 8 === UNIX;
}

/** The library's entries are large, so the result refers to one only if a project may read it. */
function toProjectEntry(entry: Entry, path: string): ProjectEntry {
  const mode = isFromUnix(entry) ? entry.externalFileAttributes >>> 16 : 0;
  const bytes = entry.uncompressedSize;
  return {
    ...entryOfFile(path),
    kind: entry.directory ? 'directory' : entry.symlink ? 'link' : 'file',
    bytes,
    isExecutable: mode === 0 ? null : (mode & 0o100) !== 0,
    ...(!entry.directory && isKept(path, bytes) && { read: () => entry.getData(new BlobWriter()) }),
  };
}
