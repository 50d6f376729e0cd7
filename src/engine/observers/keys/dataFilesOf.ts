import { pathOf, type Inode } from '../../disk/Disk.ts';
import type { World } from '../../kernel/World.ts';
import { isOfRedis } from '../../persistence/aof/aofText.ts';

/** A node's RDB and AOF files, without the AOF's manifest. */
export function dataFilesOf({ disks, processes }: World, node: number): readonly Inode[] {
  const files = [...(disks[processes[node]?.host ?? -1]?.names ?? [])];
  return files
    .filter(([path]) => path.startsWith(pathOf(node, '')) && !path.endsWith('.manifest'))
    .filter(([path, inode]) => isOfRedis(path, inode))
    .map(([, inode]) => inode);
}
