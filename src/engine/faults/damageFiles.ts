/**
 * Damage to the files of a node that does not run: a torn tail, as a power cut leaves where a disk lies about fsync, or a
 * few bytes that are overwritten.
 */
import { diskOf, type Inode } from '../disk/Disk.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { fileText, isOfRedis } from '../persistence/aof/aofText.ts';
import { overwriteWithBytes } from '../persistence/fileProvenance.ts';

const GARBAGE = 'XXXX';

/** Path of its newest increment, or of its dump; null = it has none. */
function fileOf(world: World, { host, index }: Process, kind: 'aof' | 'rdb'): string | null {
  const prefix = `${index}/`;
  const isWanted = kind === 'aof' ? /\/.*\.(\d+)\.incr\.aof$/ : /^\d+\/[^/]+$/;
  const paths = [...diskOf(world, host).names.keys()].filter(
    (path) => path.startsWith(prefix) && isWanted.test(path),
  );
  const { names } = diskOf(world, host);
  if (kind === 'rdb')
    return paths.find((path) => isOfRedis(path, names.get(path) as Inode)) ?? null;
  const numberIn = (path: string): number => Number(isWanted.exec(path)?.[1]);
  return paths.toSorted((a, b) => numberIn(b) - numberIn(a))[0] ?? null;
}

const NAMES = { aof: 'append-only file', rdb: 'dump' } as const;

/** Why there is nothing to damage; null = there is. */
export function lacksFile(world: World, process: Process, kind: 'aof' | 'rdb'): string | null {
  const isThere = fileOf(world, process, kind) !== null;
  return isThere ? null : `node ${process.name} has no ${NAMES[kind]}`;
}

/** Replaces the file's bytes by what `damage` makes of them. */
function change(
  world: World,
  process: Process,
  kind: 'aof' | 'rdb',
  damage: (text: string) => string,
): void {
  const path = fileOf(world, process, kind);
  if (path === null) return;
  const text = damage(fileText(world, process.host, path) ?? '');
  overwriteWithBytes(world, process.host, path, text);
}

/** Cuts bytes off the end of the newest increment. */
export function tearFile(world: World, process: Process, bytes: number): void {
  change(world, process, 'aof', (text) => text.slice(0, -bytes));
}

/** Overwrites four bytes in the middle. */
export function spoilFile(world: World, process: Process, kind: 'aof' | 'rdb'): void {
  change(world, process, kind, (text) => {
    const at = Math.floor(text.length / 2);
    return text.slice(0, at) + GARBAGE + text.slice(at + GARBAGE.length);
  });
}
