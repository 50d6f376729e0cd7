/** The ways in which a project reaches the page: a chosen folder, a dropped folder or an archive. */
import { fail, ok } from '../../../model/base/Result.ts';
import { findToolingFolder } from '../../../model/formats/projectFiles.ts';
import {
  ARCHIVE_SUFFIX,
  ENTRIES_MAX,
  entryOfDirectory,
  entryOfFile,
  entryOfUnopened,
  isBinaryName,
  type Listing,
  type ProjectEntry,
} from './ProjectEntry.ts';
import type { ProjectRules } from './ProjectRules.ts';
import { walkEntries, type FileOpener } from './walkEntries.ts';

export interface ProjectSource {
  /** The project's name, unless one folder contains all entries. */
  readonly name: string;
  /** Rejects if the source is damaged or unreadable. */
  readonly list: (rules: ProjectRules) => Promise<Listing>;
}

const DEFAULT_NAME = 'project';

export function sourceOfFiles(files: readonly (readonly [path: string, Blob])[]): ProjectSource {
  const entries = files.map(([path, file]) => entryOfFile(path, file));
  return { name: DEFAULT_NAME, list: () => Promise.resolve(ok(entries)) };
}

export function sourceOfArchive(file: File): ProjectSource {
  const name = file.name.replace(ARCHIVE_SUFFIX, '').replace(/^\.*$/, DEFAULT_NAME);
  return { name, list: () => listArchive(file) };
}

export function sourceOfDrop(roots: readonly FileSystemEntry[]): ProjectSource {
  return { name: DEFAULT_NAME, list: (rules) => listDropped(roots, rules) };
}

async function listArchive(file: File): Promise<Listing> {
  const isZip = /^PK(?:\p{Cc}){2}$/u.test(await file.slice(0, 4).text());
  if (isZip) return (await import('./listZip.ts')).listZip(file);
  return (await import('./listTar.ts')).listTar(file);
}

/** Opening a file is slow, so the names alone decide whether a folder has too many. */
async function listDropped(
  roots: readonly FileSystemEntry[],
  { filesMax, isOptional }: ProjectRules,
): Promise<Listing> {
  const kindOf = (path: string): 'binary' | 'optional' | 'needed' =>
    isBinaryName(path) ? 'binary' : isOptional(path) ? 'optional' : 'needed';
  const found: (readonly [string, FileOpener | null])[] = [];
  const counts = { binary: 0, optional: 0, needed: 0 };
  for await (const entry of walkEntries(roots, (folder) => !findToolingFolder(folder))) {
    const [path, open] = entry;
    if (open !== null) counts[kindOf(path)]++;
    if (counts.needed > filesMax) return fail('tooLarge');
    if (found.push(entry) > ENTRIES_MAX) return fail('sourceTooLarge');
  }
  const entries = found.map(async ([path, open]): Promise<ProjectEntry> => {
    if (open === null) return entryOfDirectory(path);
    const kind = kindOf(path);
    const isSkipped = kind === 'binary' || counts[kind] > filesMax;
    return isSkipped ? entryOfUnopened(path) : entryOfFile(path, await open());
  });
  return ok(await Promise.all(entries));
}
