/** Looks keys up in the data files of one node, without loading the files. */
import type { TypedKey, TypedNode } from '../../../protocol/TypedData.ts';
import { writtenBack } from '../../disk/appending.ts';
import { pathOf, WRITE_BACK_US, type FileValue, type Inode } from '../../disk/Disk.ts';
import type { World } from '../../kernel/World.ts';
import { isOfRedis } from '../../persistence/aof/aofText.ts';
import type { RdbContent } from '../../persistence/PersistenceState.ts';
import type { StreamEntries } from '../../server/StreamEntries.ts';
import { keysOf, valueIn, writtenValue } from './valueText.ts';

export class SavedKeys {
  readonly file: TypedNode['file'];
  /** The RDB file, or the base file of the AOF followed by its incremental files. */
  readonly #inodes: readonly Inode[];
  readonly #writtenBackUs: number;
  readonly #hasPower: boolean;

  constructor({ disks, hosts, processes, nowUs }: World, node: number) {
    const host = processes[node]?.host ?? -1;
    const prefix = pathOf(node, '');
    const all = [...(disks[host]?.names ?? [])].filter(
      ([path, inode]) => path.startsWith(prefix) && isOfRedis(path, inode),
    );
    // The files of the AOF have a directory of their own.
    const aof = all.filter(([path]) => path.includes('/', prefix.length));
    this.file = aof.length > 0 ? 'aof' : all.length > 0 ? 'rdb' : 'none';
    this.#inodes = (aof.length > 0 ? aof : all)
      .map(([, inode]) => inode)
      .toSorted((a, b) => Number(a.tail !== null) - Number(b.tail !== null) || a.number - b.number);
    this.#writtenBackUs = nowUs - WRITE_BACK_US;
    this.#hasPower = hosts[host]?.isUp !== false;
  }

  valuesOf(key: string): Pick<TypedKey, 'cached' | 'saved'> {
    let cached: string | null = null;
    let saved: string | null = null;
    for (const inode of this.#inodes) {
      const { tail, writtenUs } = inode;
      const isOld = writtenUs <= this.#writtenBackUs;
      const items = tail?.items as StreamEntries | undefined;
      const durable = tail ? writtenBack(tail, isOld ? Infinity : this.#writtenBackUs).count : 0;
      cached = valueAfter(snapshotValue(inode.cached, key) ?? cached, items, tail?.count ?? 0, key);
      const synced = isOld ? inode.cached : inode.durable;
      saved = valueAfter(snapshotValue(synced, key) ?? saved, items, durable, key);
    }
    return { cached: this.#hasPower ? cached : null, saved };
  }
}

function snapshotValue(file: FileValue | null, key: string): string | null {
  const dataset = (file?.shared as Partial<RdbContent> | null | undefined)?.dataset;
  return dataset === undefined ? null : valueIn(dataset.shared.databases, key);
}

/** Describes a key after the first `count` commands of an AOF file, by its last write among them. */
function valueAfter(
  before: string | null,
  items: StreamEntries | undefined,
  count: number,
  key: string,
): string | null {
  for (let at = count - 1; at >= 0; at--) {
    const argv = items?.at(at)?.argv ?? [];
    if (/^flush(?:all|db)$/i.test(argv[0] ?? '')) return null;
    if (!argv.includes(key) || !keysOf(argv).includes(key)) continue;
    return /^(?:del|unlink)$/i.test(argv[0] ?? '') ? null : writtenValue(argv, key);
  }
  return before;
}
