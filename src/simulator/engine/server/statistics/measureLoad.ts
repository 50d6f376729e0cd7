/** Counts a server's requests and CPU time by virtual second. */
import { mix32 } from '../../../../model/base/fnv.ts';
import { ownCopy } from '../../../../model/base/ownCopy.ts';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { withCopyLayout } from '../../../../model/base/stateCopy.ts';
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import { SLOT_BUCKETS } from '../../../../model/protocol/Load.ts';
import type { World } from '../../kernel/World.ts';
import { keySlot } from '../../keyspace/keySlot.ts';
import { keySlotOf } from '../../keyspace/workloadKeys.ts';
import { simpleCommandUs } from '../MachineProfile.ts';
import type { ServerState } from '../ServerState.ts';
import { createEpisode, extendEpisode } from './RepeatEpisode.ts';
import { findHotspot, updateHotShare } from './hotspots.ts';
import type { ClosedSecond, LoadCounts, LoadMeter } from './LoadMeter.ts';

/** A share in a sample of this size has a standard error of at most 1.6 percentage points. */
const SAMPLED_KEYS = 1_024;
const SAMPLED_KEY_BYTES_MAX = 1_024;
const SLOTS_PER_BUCKET = SLOT_COUNT / SLOT_BUCKETS;
/** A server becomes busy at the first CPU share, and stays busy down to the second. */
const BUSY_SHARE = 0.95;
const STILL_BUSY_SHARE = 0.85;
/** If the commands' own fixed cost is below this in a second, other work has kept the server busy. */
const COMMANDS_US_MIN = 10_000;

const NO_SLOT_REQUESTS = Array.from({ length: SLOT_BUCKETS }, () => 0);
const NO_COUNTS: Readonly<LoadCounts> = {
  commands: 0,
  reads: 0,
  writes: 0,
  evictions: 0,
  staleReads: 0,
  slots: null,
};
const IDLE: ClosedSecond = {
  ...NO_COUNTS,
  cpuShare: 0,
  busySeconds: 0,
  hotspot: null,
  hotShare: { percent: 0, meanPercent: 0, seconds: 0 },
};

/** Returns the server's meter, with the current second open. */
export function currentMeter(world: World, server: ServerState): LoadMeter {
  const { load } = server;
  return load !== null && world.nowUs < load.open.endUs ? load : beginSecond(world, server);
}

/** Closes the open second. Its object is reused, because `withCopyLayout` is slow. */
function beginSecond(world: World, server: ServerState): LoadMeter {
  const closed = lastSecond(world, server);
  const meter = (server.load ??= createMeter());
  const { open } = meter;
  meter.closed = closed;
  open.commands = open.reads = open.writes = open.evictions = open.staleReads = 0;
  open.slots = null;
  open.endUs = (Math.floor(world.nowUs / SECOND_US) + 1) * SECOND_US;
  open.openedUs = world.nowUs;
  open.cpuBeforeUs = usedCpuUs(world, server);
  open.keys = [];
  return meter;
}

function createMeter(): LoadMeter {
  const open = { ...NO_COUNTS, endUs: 0, openedUs: 0, cpuBeforeUs: 0, keys: [] };
  return withCopyLayout<LoadMeter>({
    open: withCopyLayout(open),
    closed: IDLE,
    evictions: createEpisode(),
    rejectedWrites: createEpisode(),
    staleReads: createEpisode(),
    lastStaleRead: null,
    slowCalls: new Map(),
    stalls: [],
    droppedClients: 0,
  });
}

/** An event loop iteration is charged when it begins, so its remaining time is left out. */
function usedCpuUs({ nowUs }: World, { stats, sleptUs }: ServerState): number {
  return stats.cpuUs - Math.max(0, sleptUs - nowUs);
}

/** The share of the last full second in which the main thread was busy. Has no side effects. */
export function cpuShareOf(world: World, server: ServerState): number {
  const { load, stats } = server;
  const { nowUs } = world;
  if (world.processes[server.process]?.state === 'paused') return 0;
  if (load === null) return Math.min(1, stats.cpuLastSecondUs / SECOND_US);
  const { endUs, openedUs, cpuBeforeUs } = load.open;
  if (nowUs < endUs) return load.closed.cpuShare;
  const cpuUs = usedCpuUs(world, server) - cpuBeforeUs;
  // The time before a second was opened counts as idle, unless the server was busy until then.
  const lengthUs = Math.max(load.closed.cpuShare < BUSY_SHARE ? SECOND_US : 1, nowUs - openedUs);
  return Math.max(0, Math.min(1, cpuUs / lengthUs));
}

/** The measurements of the last full second. Has no side effects. */
export function lastSecond(world: World, server: ServerState): ClosedSecond {
  const { load } = server;
  if (load !== null && world.nowUs < load.open.endUs) return load.closed;
  const cpuShare = cpuShareOf(world, server);
  if (load === null || world.nowUs >= load.open.endUs + SECOND_US) return { ...IDLE, cpuShare };
  const { commands, reads, writes, evictions, staleReads, slots, keys } = load.open;
  const { closed } = load;
  const isBusy =
    cpuShare >= (closed.busySeconds > 0 ? STILL_BUSY_SHARE : BUSY_SHARE) &&
    commands * simpleCommandUs(server.machine) >= COMMANDS_US_MIN;
  const hotspot = findHotspot(keys, slots !== null, closed.hotspot);
  const hotShare = updateHotShare(hotspot?.share ?? 0, closed.hotShare);
  return {
    commands,
    reads,
    writes,
    evictions,
    staleReads,
    slots,
    cpuShare,
    busySeconds: isBusy ? closed.busySeconds + 1 : 0,
    hotspot,
    hotShare,
  };
}

/** @param key the command's first key, or the number of a workload key */
export function countRequest(
  world: World,
  server: ServerState,
  key: string | number,
  isWrite: boolean,
): void {
  const { open } = currentMeter(world, server);
  const earlier = open.reads + open.writes;
  open.commands++;
  if (isWrite) open.writes++;
  else open.reads++;
  // This is reservoir sampling, with a hash instead of a random stream.
  const at = earlier < SAMPLED_KEYS ? earlier : (mix32(earlier) >>> 2) % (earlier + 1);
  if (at < SAMPLED_KEYS) open.keys[at] = typeof key === 'number' ? key : sampledKey(key);
  if (server.cluster === null) return;
  const slots = (open.slots ??= NO_SLOT_REQUESTS.slice());
  const bucket = ((typeof key === 'number' ? keySlotOf(key) : keySlot(key)) / SLOTS_PER_BUCKET) | 0;
  slots[bucket] = (slots[bucket] as number) + 1;
}

/** A very long key is replaced by the empty name, which is never reported. */
function sampledKey(key: string): string {
  return key.length > SAMPLED_KEY_BYTES_MAX ? '' : ownCopy(key);
}

export function countEvent(
  world: World,
  server: ServerState,
  kind: 'evictions' | 'staleReads',
): void {
  const meter = currentMeter(world, server);
  meter.open[kind]++;
  extendEpisode(meter[kind], world.nowUs);
}
