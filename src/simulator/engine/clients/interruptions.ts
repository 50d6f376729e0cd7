/**
 * Records the periods in which the commands of a shard's simulated clients kept failing or got no
 * reply. The time in which a client is idle after a failure does not count, unless its commands
 * fail again and again although the shard is available.
 */
import { STALL_US } from '../../../model/protocol/Availability.ts';
import type { World } from '../kernel/World.ts';
import { keySlotOf } from '../keyspace/workloadKeys.ts';
import { accessOf, segmentOf, type OutagePeriod, type ShardRecord } from './AvailabilityState.ts';
import { keepPeriod } from './outages.ts';
import { currentInstance, instanceCount, isInstancePaused, mapInstances } from './instances.ts';

/** The last successful command of each shard. */
interface LastSuccess {
  /** Time in µs, or -1 if no command has succeeded. */
  readonly atUs: number[];
  /** The latency of the last successful command, in µs. */
  readonly latencyUs: number[];
}

export interface Interruptions {
  /**
   * The last successful command of any kind, and the last successful write. They are tracked
   * separately because a master can serve reads while writes are blocked.
   */
  readonly lastOk: LastSuccess;
  readonly lastWrite: LastSuccess;
  /** The series of failures that no success has ended yet, by shard. */
  readonly open: Map<number, Failures>;
  /** Since when the clients have been looking for their first master, or -1 if they are not. */
  discoverySinceUs: number;
  /** When the instance's last pause ended. A command's wait before that time is not an outage. */
  resumedUs?: number;
}

interface Failures {
  fromUs: number;
  /** The workload's generation. A workload that has been restarted has other clients. */
  readonly generation: number;
  lastFailureUs: number;
  /** The first word of the last error, or empty if there was no reply. */
  error: string;
  /** Whether a write failed. Successful reads then do not end the series. */
  hasFailedWrite: boolean;
  hasFailedCommand: boolean;
  /** Time of the first success since the last failure, or -1 if there is none yet. */
  firstOkUs: number;
  /**
   * The start times of the first and the latest command that failed although the shard was
   * available all the time, or -1. If they differ, the clients keep failing by themselves.
   */
  firstStaleUs: number;
  lastStaleUs: number;
}

export interface InterruptedCommand {
  readonly slot: number;
  readonly startedUs: number;
  readonly isWrite: boolean;
  /** Whether the command only lost its connection, and the client will send it again. */
  readonly isRetried?: boolean;
}

/**
 * A slow reply counts as an interruption if its latency is at least `STALL_US` and also this many
 * times the latency of the shard's previous command.
 */
const STALL_FACTOR = 4;

/** An error that has lasted this long is recorded as a phase of its own when another one follows. */
const PHASE_US_MIN = 1_000_000;

/** The time that new clients may take to find a master, which includes one retry. */
const DISCOVERY_US = 1_000_000;

export function createInterruptions(): Interruptions {
  return {
    lastOk: { atUs: [], latencyUs: [] },
    lastWrite: { atUs: [], latencyUs: [] },
    open: new Map(),
    discoverySinceUs: -1,
  };
}

export function noteServed(world: World, slot: number, startedUs: number, isWrite: boolean): void {
  const { interruptions } = world.clients.metrics;
  const { nowUs, availability } = world;
  const { shard } = segmentOf(availability.segments, slot);
  const open = interruptions.open.size === 0 ? undefined : interruptions.open.get(shard);
  if (open !== undefined && open.firstOkUs < 0)
    open.firstOkUs = wasIdle(open, startedUs) ? open.lastFailureUs : nowUs;
  if (open !== undefined && (isWrite || !awaitsWrite(world, open))) {
    interruptions.open.delete(shard);
    keepPeriod(world, periodOf(world, shard, open, open.firstOkUs));
    const okUs = open.firstOkUs > open.lastFailureUs ? open.firstOkUs : -1;
    if (world.clients.metrics.shardOk[shard] !== 0)
      world.trace.onServed?.({ shard, atUs: nowUs, fromUs: open.fromUs, okUs, ...ownerOf(world) });
  }
  if (nowUs - startedUs >= STALL_US) {
    // A series of failures already covers the wait until its first success.
    const stall = stallOf(world, shard, Math.max(startedUs, open?.firstOkUs ?? 0), isWrite);
    if (stall !== null) keepPeriod(world, { ...stall, toUs: nowUs });
  }
  noteSuccess(interruptions.lastOk, shard, startedUs, nowUs);
  if (isWrite) noteSuccess(interruptions.lastWrite, shard, startedUs, nowUs);
}

function noteSuccess(last: LastSuccess, shard: number, startedUs: number, nowUs: number): void {
  while (last.atUs.length <= shard) {
    last.atUs.push(-1);
    last.latencyUs.push(0);
  }
  last.atUs[shard] = nowUs;
  last.latencyUs[shard] = nowUs - startedUs;
}

export function noteFailed(world: World, command: InterruptedCommand, error: string): void {
  const { nowUs, availability } = world;
  const { shard } = segmentOf(availability.segments, command.slot);
  const record = availability.shards[shard] as ShardRecord;
  if (record.startupEndUs < 0) return;
  if (nowUs < record.graceEndUs && !hasSucceeded(world, shard, command.isWrite)) {
    record.startupEndUs = nowUs;
    return;
  }
  const { isWrite } = command;
  const startedUs = Math.max(command.startedUs, world.clients.metrics.interruptions.resumedUs ?? 0);
  const isStale = record.open === null && startedUs >= record.availableSinceUs;
  const open = seriesFor(world, shard, startedUs, isStale);
  if (error !== open.error && open.lastFailureUs - open.fromUs >= PHASE_US_MIN) {
    keepPeriod(world, periodOf(world, shard, open, open.lastFailureUs));
    open.fromUs = open.lastFailureUs;
  }
  open.lastFailureUs = nowUs;
  open.error = error;
  open.hasFailedWrite ||= isWrite;
  open.hasFailedCommand ||= command.isRetried !== true;
  open.firstOkUs = -1;
  if (!isStale) return;
  if (open.firstStaleUs < 0) open.firstStaleUs = startedUs;
  open.lastStaleUs = startedUs;
}

/** The series that a failed command continues, or a new one if the clients were idle before it. */
function seriesFor(world: World, shard: number, startedUs: number, isStale: boolean): Failures {
  const { availability, clients } = world;
  const { open, lastOk } = clients.metrics.interruptions;
  const { generation } = clients.load;
  const known = open.get(shard);
  if (known !== undefined) {
    const isRepeated = isStale && known.firstStaleUs >= 0 && known.generation === generation;
    if (isRepeated || !wasIdle(known, startedUs)) return known;
    keepPeriod(world, periodOf(world, shard, known, known.lastFailureUs));
  }
  const record = availability.shards[shard] as ShardRecord;
  const series = {
    fromUs: Math.max(
      affectedFromUs(record, startedUs),
      record.startupEndUs,
      lastOk.atUs[shard] ?? -1,
    ),
    generation,
    lastFailureUs: 0,
    error: '',
    hasFailedWrite: false,
    hasFailedCommand: false,
    firstOkUs: -1,
    firstStaleUs: -1,
    lastStaleUs: -1,
  };
  open.set(shard, series);
  return series;
}

/** A command that was in flight when its shard became unavailable was not affected until then. */
function affectedFromUs({ unavailableSinceUs }: ShardRecord, startedUs: number): number {
  return unavailableSinceUs - startedUs < STALL_US
    ? Math.max(startedUs, unavailableSinceUs)
    : startedUs;
}

/** Records whether the clients are waiting for their first slot map or master address. */
export function noteDiscovery(world: World, isWaiting: boolean): void {
  const { interruptions } = world.clients.metrics;
  if (isWaiting === interruptions.discoverySinceUs >= 0) return;
  for (const period of lateDiscovery(world)) keepPeriod(world, { ...period, toUs: world.nowUs });
  interruptions.discoverySinceUs = isWaiting ? world.nowUs : -1;
}

/** Clients send no command until they have found a master, so their wait counts for every shard. */
function lateDiscovery(world: World): readonly OutagePeriod[] {
  const { clients, availability, nowUs } = world;
  const { discoverySinceUs, resumedUs = 0 } = clients.metrics.interruptions;
  if (discoverySinceUs < 0 || isPaused(world)) return [];
  const shards = new Set(availability.segments.map(({ shard }) => shard));
  return [...shards].flatMap((shard): OutagePeriod[] => {
    const { startupEndUs } = availability.shards[shard] as ShardRecord;
    const fromUs = Math.max(discoverySinceUs, startupEndUs, resumedUs);
    if (startupEndUs < 0 || nowUs - fromUs < DISCOVERY_US) return [];
    return [
      {
        shard,
        fromUs,
        toUs: Infinity,
        reason: 'clientErrors',
        node: -1,
        error: '',
        ...ownerOf(world),
      },
    ];
  });
}

/** Whether the clients sent nothing to the shard for a while between a failure and this command. */
function wasIdle({ lastFailureUs }: Failures, startedUs: number): boolean {
  return startedUs - lastFailureUs > STALL_US;
}

function awaitsWrite({ clients }: World, { hasFailedWrite }: Failures): boolean {
  return hasFailedWrite && accessOf(clients.load.setup) === 'writes';
}

function hasSucceeded({ clients }: World, shard: number, isWrite: boolean): boolean {
  const { lastOk, lastWrite } = clients.metrics.interruptions;
  return ((isWrite ? lastWrite : lastOk).atUs[shard] ?? -1) >= 0;
}

function periodOf(world: World, shard: number, failures: Failures, toUs: number): OutagePeriod {
  const { fromUs, error, hasFailedCommand } = failures;
  const owner = ownerOf(world);
  return {
    shard,
    fromUs,
    toUs,
    reason: 'clientErrors',
    node: -1,
    error,
    hasFailedCommand,
    ...owner,
  };
}

function ownerOf(world: World): Pick<OutagePeriod, 'instance'> {
  return instanceCount(world) > 1 ? { instance: currentInstance(world) } : {};
}

/** The ongoing period in which a command has been waiting, or null if it has not waited long. */
function stallOf(
  world: World,
  shard: number,
  startedUs: number,
  isWrite: boolean,
): OutagePeriod | null {
  const { lastOk, lastWrite, resumedUs = 0 } = world.clients.metrics.interruptions;
  const { atUs, latencyUs } = isWrite ? lastWrite : lastOk;
  const record = world.availability.shards[shard] as ShardRecord;
  const fromUs = Math.max(atUs[shard] ?? -1, affectedFromUs(record, startedUs), resumedUs);
  const leastUs = Math.max(STALL_US, STALL_FACTOR * (latencyUs[shard] ?? 0));
  // Before the first success, there is no latency to compare with.
  if (!hasSucceeded(world, shard, false)) return null;
  if (record.startupEndUs < 0 || fromUs <= record.startupEndUs) return null;
  if (world.nowUs - fromUs < leastUs) return null;
  return {
    shard,
    fromUs,
    toUs: Infinity,
    reason: 'slowReplies',
    node: -1,
    error: '',
    ...ownerOf(world),
  };
}

function isPaused(world: World): boolean {
  return isInstancePaused(world, currentInstance(world));
}

/** Ends the periods of the current instance, which is about to be paused or removed. */
export function endInterruptions(world: World): void {
  for (const period of unfinishedInterruptions(world))
    keepPeriod(world, { ...period, toUs: Math.min(period.toUs, world.nowUs) });
  world.clients.metrics.interruptions.open.clear();
}

/**
 * Lists the current instance's periods that no success has ended yet. Those that are ongoing end at
 * Infinity. Has no side effects.
 */
export function unfinishedInterruptions(world: World): readonly OutagePeriod[] {
  if (isPaused(world)) return [];
  const { clients, availability, nowUs } = world;
  const { load } = clients;
  const { open } = clients.metrics.interruptions;
  const stalls = new Map<number, OutagePeriod>();
  const retrying = new Set<number>();
  for (let op = 0; op < load.startedUs.length; op++) {
    const startedUs = load.startedUs[op] as number;
    if (startedUs < 0 || (nowUs - startedUs < STALL_US && open.size === 0)) continue;
    const { shard } = segmentOf(availability.segments, keySlotOf(load.key[op] as number));
    const series = open.get(shard);
    if (series !== undefined && !wasIdle(series, startedUs)) retrying.add(shard);
    const stall = stallOf(world, shard, startedUs, load.isWrite[op] === 1);
    if (stall !== null && stall.fromUs < (stalls.get(shard)?.fromUs ?? Infinity))
      stalls.set(shard, stall);
  }
  const failures = [...open].map(([shard, series]) => {
    const isOngoing = retrying.has(shard) || keepsFailing(world, shard, series);
    const endUs = Math.max(series.lastFailureUs, series.firstOkUs);
    return periodOf(world, shard, series, isOngoing ? Infinity : endUs);
  });
  return [...failures, ...stalls.values(), ...lateDiscovery(world)];
}

/** Computes `RecoverySummary.servedSinceUs`. Has no side effects. */
export function servedSinceUs(world: World): number {
  return Math.min(
    ...mapInstances(world, () => (isPaused(world) ? Infinity : instanceServedSinceUs(world))),
  );
}

function instanceServedSinceUs({ clients: { load, metrics }, availability }: World): number {
  if (load.setup.clients === 0) return Infinity;
  const { lastOk, lastWrite } = metrics.interruptions;
  const { atUs } = accessOf(load.setup) === 'writes' ? lastWrite : lastOk;
  return availability.segments
    .map(({ shard }) => atUs[shard] ?? -1)
    .reduce((earliest, lastUs) => (lastUs < 0 ? earliest : Math.min(earliest, lastUs)), Infinity);
}

function keepsFailing(world: World, shard: number, series: Failures): boolean {
  if (series.generation !== world.clients.load.generation) return false;
  if (!wasIdle(series, world.nowUs)) return true;
  const hasSlots = world.availability.segments.some((segment) => segment.shard === shard);
  return hasSlots && series.lastStaleUs !== series.firstStaleUs;
}
