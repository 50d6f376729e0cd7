/**
 * Forked children: at most one at a time. The fork freezes the main thread; the child then works beside
 * it; its end is noticed by the cron.
 *
 * Differs from Redis: a child dies with its parent, where a real one finishes its file as an orphan.
 * Source: redis 7.0.15, server.c, redisFork and checkChildrenDone; rdb.c, rdbSaveBackground.
 */
import { nextBelow, randomStream } from '../../base/random.ts';
import { diskOf, pathOf, renameFile, syncDirectory, syncFile, writeFile } from '../disk/Disk.ts';
import { EventKind } from '../kernel/EventKind.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { noteChild } from '../database/keyspaceSlice.ts';
import { configText } from '../server/config.ts';
import { markActive } from '../server/activity.ts';
import { latencyAddSampleIfNeeded } from '../server/latency.ts';
import { machineProfile } from '../server/MachineProfile.ts';
import { log, serverNowUs, type ServerState } from '../server/ServerState.ts';
import { memoryBytes } from './dataset.ts';
import { persistenceWatcher, type ForkedChild, type RdbImage } from './PersistenceState.ts';
import { captureRdb, saveWorkUs } from './rdbImage.ts';

/**
 * From a killed or finished child's last instruction to its being a zombie, µs: tearing down its memory.
 * Chosen so that a replica's first acknowledgement wins the race of rule RP22 as often as measured: 9 of
 * 12 empty data sets and 6 of 12 with 1000 keys lose it, none with 100 000.
 */
const EXIT_MIN_US = 50;
const EXIT_SPREAD_US = 2_400;

const WORD = { chunk: 'chunk', exit: 'exit' } as const;

/**
 * Forks a child that saves the dataset as it is now. The caller checked that none is running.
 *
 * @param isEmpty it leaves out every key
 */
export function forkRdbChild(
  world: World,
  server: ServerState,
  target: ForkedChild['target'],
  isEmpty = false,
): ForkedChild {
  const { persistence, stats } = server;
  const profile = machineProfile(server.machine);
  const image = captureRdb(server, isEmpty, target === 'aof');
  const megabytes = memoryBytes(server) / 1_048_576;
  const forkUs = profile.forkUs + profile.forkPerMbUs * megabytes;
  server.cpuUs += forkUs;
  stats.forks++;
  stats.latestForkUs = Math.round(forkUs);
  server.latency.forkRate = (megabytes * 1_048_576) / forkUs;
  latencyAddSampleIfNeeded(world, server, 'fork', forkUs);
  const child: ForkedChild = {
    ticket: persistence.nextTicket++,
    target,
    startedUs: serverNowUs(server),
    startedUnix: server.unixtime,
    image,
    dirtyAtFork: server.dirty,
    workUs: saveWorkUs(server, image) + (target === 'socket' ? 0 : addedSaveUs(world, server)),
    hasExited: false,
    outcome: 'ok',
  };
  persistence.child = child;
  noteChild(server, true);
  if (target === 'disk') {
    stats.saves++;
    persistence.lastBgsaveTryUnix = server.unixtime;
  }
  if (target !== 'socket') endChildAt(world, server, child.startedUs + child.workUs);
  return child;
}

/** The child will have exited at `atUs`. */
export function endChildAt(world: World, server: ServerState, atUs: number): void {
  schedule(world, server, atUs, WORD.exit);
}

/** The child will have filled its pipe at `atUs`. */
export function fillPipeAt(world: World, server: ServerState, atUs: number): void {
  schedule(world, server, atUs, WORD.chunk);
}

function schedule(world: World, server: ServerState, atUs: number, word: string): void {
  const process = world.processes[server.process] as Process;
  const ticket = server.persistence.child?.ticket ?? 0;
  const at = Math.max(Math.ceil(atUs), world.nowUs);
  world.wheel.push(at, EventKind.childDone, process.index, process.incarnation, ticket, word);
}

/** Time a child takes to disappear after its work, µs. */
export function drawExitUs(world: World, server: ServerState): number {
  const stream = randomStream(world.random, `child:${server.process}`);
  if (machineProfile(server.machine).forkUs === 0) return 1;
  return EXIT_MIN_US + nextBelow(world.random, stream, EXIT_SPREAD_US);
}

/**
 * SIGUSR1 to a child that saves: it exits soon, without a result and without counting as a failure.
 * Source: rdb.c, killRDBChild.
 */
export function killRdbChild(world: World, server: ServerState): void {
  const { child } = server.persistence;
  if (child === null || child.hasExited || child.target === 'aof') return;
  child.outcome = 'killed';
  endChildAt(world, server, serverNowUs(server) + drawExitUs(world, server));
}

/** Handler of `EventKind.childDone`. */
export function onChildDone(
  world: World,
  index: number,
  incarnation: number,
  ticket: number,
  word: unknown,
): void {
  const process = world.processes[index] as Process;
  const server = world.servers[index];
  if (process.incarnation !== incarnation || !server) return;
  const { child } = server.persistence;
  if (child === null || child.ticket !== ticket || child.hasExited) return;
  markActive(server);
  if (word === WORD.chunk) return persistenceWatcher().pipeReadable(world, server);
  if (child.target === 'disk' && child.outcome === 'ok') {
    if (saveImage(world, server, child.image)) logCopied(world, server);
    else child.outcome = 'error';
  }
  child.hasExited = true;
}

/** Differs from Redis: pages that parent and child write to are not counted. */
export function logCopied(world: World, server: ServerState): void {
  log(world, server, 'notice', 'Fork CoW for RDB: current 0 MB, peak 0 MB, average 0 MB');
}

/** temp file, fsync, rename, fsync of the directory: a crash leaves the old file intact. */
export function storeImage(world: World, server: ServerState, image: RdbImage): boolean {
  const { host, index } = world.processes[server.process] as Process;
  const temp = pathOf(index, `temp-${index}.rdb`);
  const path = pathOf(index, configText(server, 'dbfilename'));
  if (!writeFile(world, host, temp, image)) return false;
  syncFile(world, host, temp);
  renameFile(world, host, temp, path);
  syncDirectory(world, host);
  return true;
}

/** A C library gathers so many bytes before it writes: a smaller file fails only when it is flushed. */
const STREAM_BYTES = 4_096;

/** `rdbSave`, but for the time it takes. False when the disk is full. */
export function saveImage(world: World, server: ServerState, image: RdbImage): boolean {
  const isSaved = storeImage(world, server, image);
  if (isSaved) log(world, server, 'notice', 'DB saved on disk');
  else {
    const step = image.bytes > STREAM_BYTES ? 'rdbSaveRio' : 'fflush';
    const text = `Write error saving DB on disk(${step}): No space left on device`;
    log(world, server, 'warning', text);
  }
  return isSaved;
}

/** Time that a slow disk adds to a save, µs: the file and its folder are synced. */
export function addedSaveUs(world: World, server: ServerState): number {
  const { host } = world.processes[server.process] as Process;
  return diskOf(world, host).addedSyncUs * 2;
}

/**
 * waitpid without waiting: handles a child that saved and has exited; true when there was one.
 * Source: server.c, checkChildrenDone; rdb.c, backgroundSaveDoneHandler.
 */
export function checkChildrenDone(world: World, server: ServerState): boolean {
  const { persistence } = server;
  const { child } = persistence;
  if (child === null || !child.hasExited || child.target === 'aof') return false;
  persistence.child = null;
  noteChild(server, false);
  const isDisk = child.target === 'disk';
  logChildEnd(world, server, child);
  persistence.lastBgsaveSeconds = server.unixtime - child.startedUnix;
  if (isDisk) countSave(server, child);
  persistenceWatcher().childReaped(world, server, child);
  return true;
}

function logChildEnd(world: World, server: ServerState, { target, outcome }: ForkedChild): void {
  const what = target === 'disk' ? 'Background saving' : 'Background transfer';
  const success = target === 'disk' ? what : 'Background RDB transfer';
  if (outcome === 'ok') log(world, server, 'notice', `${success} terminated with success`);
  else if (outcome === 'error') log(world, server, 'warning', `${what} error`);
  else log(world, server, 'warning', `${what} terminated by signal 10`);
}

/** A save for replication counts like any other; of a socket transfer only its time is noted. */
function countSave(server: ServerState, child: ForkedChild): void {
  const { persistence } = server;
  if (child.outcome === 'error') persistence.lastBgsaveOk = false;
  if (child.outcome !== 'ok') return;
  persistence.lastBgsaveOk = true;
  persistence.lastSaveUnix = server.unixtime;
  persistence.saves++;
  server.dirty -= child.dirtyAtFork;
}
