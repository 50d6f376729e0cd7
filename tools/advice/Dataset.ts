/** The keys that a client has written to a testbed, and the keys that it can still read. */
import { isErrorReply, type NodeReply } from '../../src/playback/host/live/readReply.ts';
import { listDatabases, listOf, listOwners, textOf } from './readState.ts';
import type { Testbed } from './Testbed.ts';

/** One hash tag for each shard of a cluster, by its slot. */
const TAGS: Readonly<Record<number, string>> = { 0: '06S', 7365: 'c', 15495: 'a' };
/** The slot of the first shard's keys. */
export const SLOT = 0;

export interface Entry {
  readonly key: string;
  readonly slot: number;
  readonly db: number;
  readonly value: string;
}

export class Dataset {
  readonly slots: readonly number[];
  readonly #bed: Testbed;
  readonly #databases: readonly number[];
  /** The latest acknowledged write of each key. */
  readonly #entries = new Map<string, Entry>();
  #writes = 0;

  constructor(bed: Testbed) {
    const { mode, config } = bed.setup;
    this.#bed = bed;
    this.slots = mode === 'cluster' ? Object.keys(TAGS).map(Number) : [SLOT];
    this.#databases = 'cluster-databases' in config ? [0, 1] : [0];
  }

  /** The keys of the first shard. */
  get keys(): readonly string[] {
    return [...this.#entries.values()].filter(({ slot }) => slot === SLOT).map(({ key }) => key);
  }

  entryOf(key: string): Entry {
    return this.#entries.get(key) as Entry;
  }

  /** Creates a key in each database of every master that accepts it. */
  writeEverywhere(label: string): readonly string[] {
    return this.slots.flatMap((slot) =>
      listOwners(this.#bed, slot).flatMap((node) => this.write(node, label, slot)),
    );
  }

  /** Creates a key in each database, and returns the keys that were acknowledged. */
  write(node: number, label: string, slot = SLOT): readonly string[] {
    return this.#databases.flatMap((db) => {
      const key = `{${TAGS[slot]}}${label}:${++this.#writes}`;
      return this.set(node, { key, slot, db, value: 'first' }) ? key : [];
    });
  }

  set(node: number, entry: Entry): boolean {
    if (this.#route(node, entry.db, `SET ${entry.key} ${entry.value}`) !== 'OK') return false;
    this.#entries.set(entry.key, entry);
    if (entry.slot === SLOT) this.#bed.note(`${this.#bed.statusOf(node).name} stores ${entry.key}`);
    return true;
  }

  /** The keys that a node holds, in all its databases. */
  listHeld(node: number): readonly string[] {
    return listDatabases(this.#bed, node).flatMap((db) =>
      listOf(this.#bed.ask(node, `SELECT ${db}`, 'KEYS *')).map(textOf),
    );
  }

  /** The keys of the first shard that a node does not hold. */
  listLacking(node: number): readonly string[] {
    const held = this.listHeld(node);
    return this.keys.filter((key) => !held.includes(key));
  }

  /** The keys whose latest value no master returns. */
  listLost(): readonly string[] {
    const owners = new Map(this.slots.map((slot) => [slot, listOwners(this.#bed, slot)]));
    const isKept = ({ key, slot, db, value }: Entry): boolean =>
      owners.get(slot)?.some((node) => this.#route(node, db, `GET ${key}`) === value) === true;
    return [...this.#entries.values()].filter((entry) => !isKept(entry)).map(({ key }) => key);
  }

  /** Sends a command as a cluster client does, which follows ASK. */
  #route(node: number, db: number, line: string): NodeReply {
    const reply = this.#bed.ask(node, `SELECT ${db}`, line);
    const [, port] = (isErrorReply(reply) && /^ASK .*:(\d+)$/.exec(reply.error)) || [];
    if (port === undefined) return reply;
    return this.#bed.ask(this.#bed.nodeAt(port), `SELECT ${db}`, 'ASKING', line);
  }
}
