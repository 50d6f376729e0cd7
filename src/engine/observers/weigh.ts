/**
 * About how many bytes one more copy of a world costs, for keeping checkpoints within bounds.
 *
 * An estimate: tables as they are, the rest by its number of things, each as long as in a browser, whose
 * pointers are half as long as Node's. Taken as if nothing were shared with other copies but values: so it is
 * after some seconds of writes all over the key space.
 */
import { holdsData } from '../../protocol/deployment.ts';
import type { RdbContent } from '../persistence/PersistenceState.ts';
import type { World } from '../kernel/World.ts';

/** Numbers of a packed record, its value's place; numbers of the ledger. */
const BYTES_PER_KEY = 56;
/** Command of a stream, as numbers. */
const BYTES_PER_COMMAND = 20;
const BYTES_PER_SEGMENT = 200;
const BYTES_PER_SERVER = 110_000;
/** A record by itself, not packed. */
const BYTES_PER_SAVED_KEY = 200;

export interface WorldWeight {
  readonly bytes: number;
  /** Immutable files, which copies of the world have in common, with the bytes that each costs once. */
  readonly files: ReadonlyMap<unknown, number>;
}

export function weighWorld(world: World): WorldWeight {
  const tables =
    tableBytes(world.bus) +
    tableBytes(world.resting.beats) +
    tableBytes(world.net) +
    world.net.segUsed * BYTES_PER_SEGMENT;
  let keys = 0;
  let luaBytes = 0;
  let reportBytes = 0;
  let commands = appendedCommands(world);
  for (const server of world.servers) {
    if (server === null) continue;
    reportBytes += tableBytes(server.cluster?.reportLog ?? {});
    for (const { size } of server.keyspace.databases) keys += size;
    if (!holdsData(server)) continue;
    commands += server.replication.backlog?.entries.length ?? 0;
    const { evalLua, functionsLua } = server.scripting;
    luaBytes += (evalLua?.heldBytes ?? 0) + (functionsLua?.heldBytes ?? 0);
  }
  const bytes = keys * BYTES_PER_KEY + commands * BYTES_PER_COMMAND + luaBytes + reportBytes;
  const own = tables + world.servers.length * BYTES_PER_SERVER + bytes;
  return { bytes: own, files: snapshotsOf(world) };
}

/** Commands that append-only files hold. */
function appendedCommands({ disks }: World): number {
  let count = 0;
  for (const { names } of disks) for (const { tail } of names.values()) count += tail?.count ?? 0;
  return count;
}

/** Keys of former datasets that RDB files keep: nothing else may hold them any more. */
function snapshotsOf({ disks }: World): WorldWeight['files'] {
  const files = new Map<unknown, number>();
  for (const { names, durableNames } of disks)
    for (const { cached, durable } of [...names.values(), ...durableNames.values()])
      for (const value of [cached, durable]) {
        const { dataset } = (value?.shared ?? {}) as Partial<RdbContent>;
        if (dataset !== undefined) files.set(dataset, dataset.keys * BYTES_PER_SAVED_KEY);
      }
  return files;
}

function tableBytes(table: object): number {
  let bytes = 0;
  for (const column of Object.values(table))
    if (ArrayBuffer.isView(column)) bytes += column.byteLength;
  return bytes;
}
