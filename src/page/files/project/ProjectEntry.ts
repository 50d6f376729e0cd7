import type { Result } from '../../../model/base/Result.ts';
import { findToolingFolder } from '../../../model/formats/projectFiles.ts';
import { REPLAY_BYTES_MAX } from '../../../model/protocol/limits.ts';

/** An entry of a folder or an archive. Its content is read only if the project keeps it. */
export interface ProjectEntry {
  readonly path: string;
  readonly kind: 'file' | 'directory' | 'link';
  readonly bytes: number;
  /** Null if the folder or the archive has no permissions. */
  readonly isExecutable: boolean | null;
  /** Rejects if the content is damaged or unreadable. */
  readonly read: () => Promise<Blob>;
}

/** Each of these except `cancelled` is also the end of a notice's key. */
export type ProjectRefusal = 'tooLarge' | 'sourceTooLarge' | 'unreadable' | 'empty' | 'cancelled';

export const ARCHIVE_SUFFIX = /\.(?:zip|tar|tar\.gz|tgz)$/i;

export type Listing = Result<readonly ProjectEntry[], ProjectRefusal>;

/** The limit on the entries outside the folders of tools and dependencies. */
export const ENTRIES_MAX = 20_000;
/** The limit on all entries of an archive, which bounds the memory for their names. */
export const LISTED_MAX = 250_000;
/** A tar archive has no index, so all of it is unpacked, and the files that may be text stay in memory. */
export const TAR_BYTES_MAX = 2 ** 30;
export const TAR_KEPT_BYTES_MAX = 64 * 2 ** 20;

/** The files that macOS and Windows add without the user's knowledge. They are not reported. */
export const METADATA = /(?:^|\/)(?:__MACOSX(?:\/|$)|(?:\._[^/]*|\.DS_Store|Thumbs\.db)$)/;
const BINARY =
  /\.(?:png|jpe?g|gif|webp|avif|svg|ico|bmp|pdf|mp[34]|woff2?|ttf|eot|zip|gz|tgz|tar|[jw]ar|class|pyc|exe|dll|so|o|rdb|aof|aof\.manifest)$/i;

export function isBinaryName(path: string): boolean {
  return BINARY.test(path) || METADATA.test(path);
}

/** Whether a project may read this file of an archive. Only the ASCII parts of the undecoded path matter. */
export function isKept(path: string, bytes: number): boolean {
  return bytes <= REPLAY_BYTES_MAX && !isBinaryName(path) && !findToolingFolder(path);
}

const EMPTY = new Blob();

export function entryOfFile(path: string, file = EMPTY): ProjectEntry {
  const read = (): Promise<Blob> => Promise.resolve(file);
  return { path, kind: 'file', bytes: file.size, isExecutable: null, read };
}

/** A file that counts as too large, so that it is skipped without being opened. */
export function entryOfUnopened(path: string): ProjectEntry {
  return { ...entryOfFile(path), bytes: Infinity };
}

export function entryOfDirectory(path: string): ProjectEntry {
  return { ...entryOfFile(path), kind: 'directory' };
}
