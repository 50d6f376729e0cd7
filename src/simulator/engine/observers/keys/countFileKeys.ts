/** Counts the keys in a stopped node's data files, without loading them. */
import type { Inode } from '../../disk/Disk.ts';
import type { RdbContent } from '../../persistence/PersistenceState.ts';
import type { StreamEntries } from '../../server/propagation/StreamEntries.ts';

const KEYLESS = new Set(['SELECT', 'MULTI', 'EXEC', 'FUNCTION', 'SCRIPT']);

/** A stopped node's AOF does not change, and every summary asks for its count. */
const counts = new WeakMap<object, { readonly commands: number; readonly keys: number }>();

/**
 * The count is exact for a snapshot. For an AOF, it takes the first argument of each command for a key
 * of database 0, which is close enough for a bar chart.
 */
export function countFileKeys(files: readonly Inode[]): number {
  const snapshots = files.flatMap(
    ({ cached }) => (cached.shared as Partial<RdbContent> | null)?.dataset ?? [],
  );
  const [fullest] = snapshots.toSorted((a, b) => b.keys - a.keys);
  const tails = files.flatMap(({ tail }) => (tail?.count ? (tail.items as StreamEntries) : []));
  const last = tails.at(-1);
  if (last === undefined) return fullest?.keys ?? 0;
  const known = counts.get(last);
  if (known?.commands === last.length) return known.keys;
  const keys = replay(fullest, tails);
  counts.set(last, { commands: last.length, keys });
  return keys;
}

function replay(base: RdbContent['dataset'] | undefined, tails: readonly StreamEntries[]): number {
  const keys = new Set<string>();
  for (const database of base?.shared.databases ?? [])
    for (const [key] of database.keys.entries()) keys.add(key);
  for (const tail of tails)
    for (const { argv } of tail) {
      const [name = '', ...rest] = argv;
      const command = name.toUpperCase();
      if (command.startsWith('FLUSH')) keys.clear();
      else if (command === 'DEL' || command === 'UNLINK') for (const key of rest) keys.delete(key);
      else if (!KEYLESS.has(command) && rest[0] !== undefined) keys.add(rest[0]);
    }
  return keys.size;
}
