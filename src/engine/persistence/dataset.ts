/**
 * The keyspace as persistence and replication use it: a frozen copy with its sizes, loading one back,
 * emptying.
 */
import { loadSnapshot, mergeSnapshot, snapshotKeyspace, usedMemory } from '../database/snapshot.ts';
import type { KeyspaceSnapshot } from '../database/snapshot.ts';
import { flushAll } from '../database/lookup.ts';
import type { World } from '../kernel/World.ts';
import {
  flushLibraries,
  libraryCodes,
  rdbLibraries,
  restoreLibraries,
} from '../scripting/libraries.ts';
import { serverMs } from '../server/clock.ts';
import type { ServerState } from '../server/ServerState.ts';
import {
  NO_PROVENANCE,
  provenanceOf,
  replaceProvenance,
  type Provenance,
} from '../server/provenance.ts';

/** An immutable copy of every database, and of the libraries. */
export interface DatasetSnapshot {
  readonly keys: number;
  /** The code of each library of functions. */
  readonly libraries: readonly string[];
  /** Bytes of the libraries, keys and values as an RDB holds them, without its header and trailer. */
  readonly rdbBytes: number;
  /** The writes that it holds. Absent in files from outside. */
  readonly provenance?: Provenance;
  /** The keyspace's own copy; nobody writes to it. */
  readonly shared: KeyspaceSnapshot;
}

/** A key found expired while loading. */
export interface ExpiredKey {
  readonly db: number;
  readonly key: string;
}

/** @param isEmpty a copy without any key, whatever there is */
export function takeSnapshot(server: ServerState, isEmpty = false): DatasetSnapshot {
  const dataset = datasetOf(snapshotKeyspace(server, isEmpty), libraryCodes(server));
  return isEmpty ? dataset : { ...dataset, provenance: provenanceOf(server) };
}

export function datasetOf(shared: KeyspaceSnapshot, libraries: readonly string[]): DatasetSnapshot {
  const rdbBytes = rdbLibraries(libraries, shared.options.isCompressed).length + shared.bytes;
  return { keys: shared.keys, libraries, rdbBytes, shared };
}

export function loadDataset(server: ServerState, snapshot: DatasetSnapshot): void {
  loadSnapshot(server, snapshot.shared);
  restoreLibraries(server, snapshot.libraries, 'flush');
  replaceProvenance(server, snapshot.provenance ?? NO_PROVENANCE);
}

/** Loads a copy beside what is there; a key that is in both becomes the copy's. */
export function mergeDataset(server: ServerState, snapshot: DatasetSnapshot): void {
  mergeSnapshot(server, snapshot.shared);
  restoreLibraries(server, snapshot.libraries, 'replace');
}

/** Why an RDB cannot be loaded beside what is there: a key that is in both; null = there is none. */
export function firstInBoth(server: ServerState, { shared }: DatasetSnapshot): string | null {
  for (const { index, keys } of shared.databases) {
    const database = server.keyspace.databases[index];
    for (const [key] of keys.entries())
      if (database?.get(key) !== undefined) return duplicatedKey(key, index);
  }
  return null;
}

export function duplicatedKey(key: string, db: number): string {
  return `RDB has duplicated key '${key}' in DB ${db}`;
}

/** A master leaves out what had expired before it loaded it (rule PS10). */
export function dropExpired(world: World, server: ServerState): ExpiredKey[] {
  const nowMs = serverMs(world, server);
  const found: ExpiredKey[] = [];
  for (const database of server.keyspace.databases) {
    for (const [key, expireMs] of database.expires.entries())
      if (expireMs < nowMs) found.push({ db: database.index, key });
  }
  for (const { db, key } of found) server.keyspace.databases[db]?.delete(key);
  return found;
}

export function clearDataset(server: ServerState): void {
  flushAll(server);
  flushLibraries(server);
  replaceProvenance(server, NO_PROVENANCE);
}

export function keyCount(server: ServerState): number {
  let keys = 0;
  for (const database of server.keyspace.databases) keys += database.size;
  return keys;
}

/** The same number as INFO used_memory, bytes. */
export function memoryBytes(server: ServerState): number {
  return usedMemory(server);
}
