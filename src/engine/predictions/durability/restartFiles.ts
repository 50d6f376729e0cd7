/** Finds the files that a node would load, as `loadDataFromDisk` does, without starting the node. */
import { writtenBack } from '../../disk/appending.ts';
import { diskOf, pathOf, type Inode } from '../../disk/Disk.ts';
import { survivingContent, survivingNames } from '../../disk/durable.ts';
import { serverOf } from '../../kernel/Installation.ts';
import type { Process } from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { isRaw } from '../../persistence/aof/aofFiles.ts';
import { namesOf } from '../../persistence/aof/loadAof.ts';
import { loadManifestFromFile } from '../../persistence/aof/manifest.ts';
import { fileProvenance } from '../../persistence/fileProvenance.ts';
import { configOf } from '../../server/config/configFile.ts';
import { acceptedDirectivesOf } from '../../setup/foreignConfig.ts';

export interface FileSettings {
  readonly hasAof: boolean;
  readonly dbfilename: string;
  readonly appenddirname: string;
  readonly appendfilename: string;
}

/** A crash leaves the files as the page cache has them, and a power failure as the disk has them. */
export type Medium = 'cache' | 'disk';

export interface StoredFile {
  readonly content: unknown;
  /** The file's newest entry of the write log, or 0. */
  readonly position: number;
}

/** The settings of the next start. They lack whatever CONFIG SET changed without CONFIG REWRITE. */
export function restartSettings(world: World, process: Process): FileSettings {
  const first = acceptedDirectivesOf(world, process);
  const directives = {
    ...configOf(world, process, first, serverOf(world, process.index)),
    ...world.installations?.get(process.index)?.directives,
  };
  return {
    hasAof: directives['appendonly']?.toLowerCase() === 'yes',
    dbfilename: directives['dbfilename'] ?? 'dump.rdb',
    appenddirname: directives['appenddirname'] ?? 'appendonlydir',
    appendfilename: directives['appendfilename'] ?? 'appendonly.aof',
  };
}

/** Returns the files in the order of loading, or null if the AOF's manifest does not match them. */
export function restartFiles(
  world: World,
  { host, index }: Process,
  { hasAof, dbfilename, appenddirname, appendfilename }: FileSettings,
  medium: Medium,
): readonly StoredFile[] | null {
  const names = medium === 'cache' ? diskOf(world, host).names : survivingNames(world, host);
  const read = (name: string): readonly StoredFile[] => {
    const inode = names.get(pathOf(index, name));
    return inode === undefined ? [] : [readStored(world, inode, medium)];
  };
  if (!hasAof) return read(dbfilename).filter(({ content }) => content !== null);
  const content = read(`${appenddirname}/${appendfilename}.manifest`)[0]?.content;
  if (!isRaw(content)) return read(appendfilename);
  const manifest = loadManifestFromFile(content.text);
  if ('fault' in manifest) return null;
  const files = namesOf(manifest).map((name) => read(`${appenddirname}/${name}`));
  return files.some(({ length }) => length === 0) ? null : files.flat();
}

function readStored(world: World, inode: Inode, medium: Medium): StoredFile {
  if (medium === 'cache')
    return { content: inode.cached.shared, position: fileProvenance(inode).position };
  const { value, writtenBackUs } = survivingContent(world, inode);
  const count = inode.tail === null ? 0 : writtenBack(inode.tail, writtenBackUs).count;
  const { position } = fileProvenance({ ...inode, cached: value }, count);
  return { content: value.shared, position };
}
