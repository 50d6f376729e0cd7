/**
 * Determines which client writes an RDB or AOF file contains, so that lost writes can be detected.
 * This also works for a file that a corruption fault has converted to raw bytes.
 */
import { diskOf, writeFile, type Inode } from '../disk/Disk.ts';
import type { World } from '../kernel/World.ts';
import { NO_PROVENANCE, type Provenance } from '../server/provenance.ts';
import type { StreamEntries } from '../server/StreamEntries.ts';
import { isRaw, type RawFile, type StampAt } from './aof/aofFiles.ts';
import type { RdbContent } from './PersistenceState.ts';

export function fileProvenance({ cached, tail }: Inode): Provenance {
  const items = tail?.items as StreamEntries | undefined;
  for (let at = (items?.length ?? 0) - 1; at >= 0; at--) {
    const position = items?.at(at)?.stamp ?? 0;
    if (position !== 0) return { position, localPositions: [] };
  }
  if (isRaw(cached.shared)) return rawProvenance(cached.shared);
  return (cached.shared as Partial<RdbContent> | null)?.dataset?.provenance ?? NO_PROVENANCE;
}

export function rawProvenance({ stamps }: RawFile): Provenance {
  return { position: stamps?.at(-1)?.stamp ?? 0, localPositions: [] };
}

/**
 * Replaces a file's content with corrupted or truncated bytes. The record of which client writes
 * the file contains is kept for the commands that end within the new length.
 */
export function overwriteWithBytes(world: World, host: number, path: string, text: string): void {
  const inode = diskOf(world, host).names.get(path);
  const stamps = inode === undefined ? [] : stampsIn(inode).filter(({ end }) => end <= text.length);
  const shared: RawFile = { text, stamps };
  writeFile(world, host, path, { bytes: text.length, shared });
}

function stampsIn(inode: Inode): readonly StampAt[] {
  const { bytes, shared } = inode.cached;
  const stamps: StampAt[] = isRaw(shared)
    ? [...(shared.stamps ?? [])]
    : [{ end: bytes, stamp: fileProvenance({ ...inode, tail: null }).position }];
  let end = bytes;
  for (const command of (inode.tail?.items as StreamEntries | undefined) ?? []) {
    end += command.bytes;
    if (command.stamp) stamps.push({ end, stamp: command.stamp });
  }
  return stamps;
}
