/**
 * Reports how far writes have been persisted: to a process's memory, to the kernel's page cache, or
 * to disk. For each level, it reports the time up to which the master's writes have reached that
 * level. It also reports the number of writes that each kind of failure would lose. `DEPTH_FIELDS`
 * defines the layout of each node's result.
 */
import { holdsData } from '../../protocol/deployment.ts';
import { writtenBack } from '../disk/appending.ts';
import { diskOf, pathOf, readFile, WRITE_BACK_US } from '../disk/Disk.ts';
import type { Tail } from '../disk/Tail.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import type { AofState } from '../persistence/aof/AofState.ts';
import { aofPath } from '../persistence/aof/aofFiles.ts';
import type { RdbContent } from '../persistence/PersistenceState.ts';
import type { Command } from '../server/dispatch/Command.ts';
import { configText } from '../server/config/config.ts';
import type { ServerState } from '../server/ServerState.ts';
import type { StreamEntries } from '../server/propagation/StreamEntries.ts';
import { masterNodeOf, virtualUs } from '../topology/identity.ts';
import { replicationLag } from './replicationLag.ts';

/** Commands in a replication stream that are not client writes. */
const FRAMING = new Set(['SELECT', 'MULTI', 'EXEC', 'PING', 'REPLCONF']);
/**
 * Maximum number of replication stream commands that are inspected one by one. In a longer range,
 * all commands are counted as writes, including SELECT, PING and the others in `FRAMING`.
 */
const COUNTED_MAX = 20_000;

const POLICIES = ['always', 'everysec', 'no'];

interface Depth {
  readonly hasAof: boolean;
  readonly writtenUs: number;
  readonly durableUs: number;
  readonly afterStop: number;
  readonly afterKill: number;
  readonly afterPowerCut: number;
  readonly syncsUs: readonly number[];
}

/**
 * Returns the durability values of the master of `node` (or of `node` itself if it is a master) and
 * of all its replicas.
 */
export function writeDepths(world: World, node: number): (readonly number[])[] {
  const own = masterNodeOf(world, node);
  const master = own < 0 ? node : own;
  const members = world.processes.filter(
    ({ index }) => index === master || masterNodeOf(world, index) === master,
  );
  const inOrder = members.toSorted(
    (a, b) => Number(b.index === master) - Number(a.index === master),
  );
  return inOrder.flatMap(({ index }) => {
    const server = world.servers[index] ?? null;
    if (server === null || !holdsData(server)) return [];
    return [rowOf(world, server)];
  });
}

function rowOf(world: World, server: ServerState): readonly number[] {
  const { us: lagUs, writes: missing } = replicationLag(world, server);
  const executedUs = world.nowUs - lagUs;
  const { aof } = server;
  const depth = aof?.state === 'on' ? aofDepth(world, server, aof) : dumpDepth(world, server);
  return [
    server.process,
    Number(depth.hasAof),
    executedUs,
    // Subtract the replication lag, because the writes that a replica executes now left its master
    // `lagUs` ago.
    depth.writtenUs - lagUs,
    Math.max(0, depth.durableUs - lagUs),
    missing + depth.afterStop,
    missing + depth.afterKill,
    missing + depth.afterPowerCut,
    POLICIES.indexOf(configText(server, 'appendfsync')),
    ...depth.syncsUs.map((us) => us - lagUs),
  ];
}

function writesFrom(entries: StreamEntries, from: number, to: number): number {
  if (to - from > COUNTED_MAX) return to - from;
  let count = 0;
  for (let at = Math.max(0, from); at < to; at++) if (isWrite(entries.at(at))) count++;
  return count;
}

function isWrite(command: Command | undefined): boolean {
  const word = command?.argv[0]?.toUpperCase() ?? 'SELECT';
  return !FRAMING.has(word) && !word.startsWith('#');
}

function aofDepth(world: World, server: ServerState, aof: AofState): Depth {
  const { nowUs } = world;
  const waiting = aof.buffer.filter(isWrite).length;
  const { host } = world.processes[server.process] as Process;
  const tail = diskOf(world, host).names.get(aofPath(server, aof.file ?? ''))?.tail ?? null;
  const writtenUs = waiting === 0 ? nowUs : aof.bufferedUs;
  const unsynced = tail === null ? 0 : unsyncedWrites(tail, nowUs);
  const durable = tail === null ? null : writtenBack(tail, nowUs - WRITE_BACK_US);
  return {
    hasAof: true,
    writtenUs,
    durableUs: unsynced === 0 ? writtenUs : (durable?.atUs ?? nowUs),
    afterStop: 0,
    afterKill: waiting,
    afterPowerCut: waiting + unsynced,
    syncsUs: tail?.syncs ?? [],
  };
}

function unsyncedWrites(tail: Tail, nowUs: number): number {
  const { count } = writtenBack(tail, nowUs - WRITE_BACK_US);
  return writesFrom(tail.items as StreamEntries, count, tail.count);
}

/**
 * Computes how far writes have been persisted on a server that has an RDB file but no AOF. A clean
 * shutdown writes a new RDB if there are save rules.
 */
function dumpDepth(world: World, server: ServerState): Depth {
  const { dirty, process, persistence } = server;
  const { host } = world.processes[process] as Process;
  const dump = readFile(world, host, pathOf(process, configText(server, 'dbfilename')));
  const createdUnix = (dump?.shared as Partial<RdbContent> | null | undefined)?.createdUnix;
  const savedUs = createdUnix === undefined ? 0 : virtualUs(world, process, createdUnix * 1_000);
  const durableUs = dirty === 0 ? world.nowUs : Math.max(0, savedUs);
  return {
    hasAof: false,
    writtenUs: durableUs,
    durableUs,
    afterStop: persistence.savePoints.length > 0 ? 0 : dirty,
    afterKill: dirty,
    afterPowerCut: dirty,
    syncsUs: [],
  };
}
