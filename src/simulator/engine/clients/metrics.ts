/**
 * Metrics of the workload's clients: counters for the current second and in total, a fixed latency
 * histogram, and each shard's last result.
 */
import { withCopyLayout } from '../../../model/base/stateCopy.ts';
import { nodeAt } from '../connections/endpoints.ts';
import {
  SAMPLE_US,
  type ClientsSummary,
  type MasterPath,
  type TrafficSecond,
} from '../../../model/protocol/ClientsSummary.ts';
import { emit } from '../kernel/trace.ts';
import type { World } from '../kernel/World.ts';
import { accessOf } from './AvailabilityState.ts';
import {
  createInterruptions,
  noteFailed,
  noteServed,
  type InterruptedCommand,
  type Interruptions,
} from './interruptions.ts';
import { waitingClients } from './waitingClients.ts';
import { currentInstance, instanceCount, isInstancePaused } from './instances.ts';
import { INSTANCES_MAX } from '../../../model/protocol/limits.ts';
import { summarizeInstances } from './summarizeInstances.ts';

/** Client counters for one second of simulated time. */
export interface SecondCounts {
  ok: number;
  /** The successful requests in each `SAMPLE_US` of the second. */
  okSamples: Uint32Array;
  errors: number;
  redirects: number;
  /** Number of requests in each latency bucket (`latencyClass`). */
  latency: Uint32Array;
  requests?: RequestCounts;
  okByInstance?: number[];
}

type RequestCounter = Exclude<keyof TrafficSecond, 'latencyP99Us'>;

/** The requests of a workload with traffic. */
interface RequestCounts extends Record<RequestCounter, number> {
  readonly latency: Uint32Array;
  latencyUsMax: number;
}

export interface Metrics {
  /**
   * The second of simulated time that the counters in `now` belong to. `last` holds the counters of
   * the previous second.
   */
  second: number;
  now: SecondCounts;
  last: SecondCounts;
  ok: number;
  errors: number;
  moved: number;
  ask: number;
  timeouts: number;
  /** Writes that were reported to their callers as failed. */
  failedWrites: number;
  /**
   * For each shard: 1 if its last request succeeded, 0 if it failed, or -1 if there has been
   * none.
   */
  shardOk: Int8Array;
  /** With several instances, a bit for each instance whose last request failed, by shard. */
  failingInstances?: Uint8Array;
  /** For each shard, the time of the first failure after a success. */
  failingSinceUs: Float64Array;
  /**
   * For each endpoint and kind of redirection, the last second in which such a redirection was
   * added to the trace.
   */
  redirectsSeen: Map<number, number>;
  interruptions: Interruptions;
  requests?: RequestCounts;
}

declare module './ClientsState.ts' {
  interface ClientsState {
    metrics: Metrics;
  }
}

/** Number of latency buckets: eight per power of two, from 8 µs to 2^27 µs. */
const CLASSES = 26 * 8;
const SAMPLES = 1_000_000 / SAMPLE_US;

export function createMetrics(shards: number): Metrics {
  return {
    second: 0,
    now: emptySecond(),
    last: emptySecond(),
    ok: 0,
    errors: 0,
    moved: 0,
    ask: 0,
    timeouts: 0,
    failedWrites: 0,
    shardOk: new Int8Array(shards).fill(-1),
    failingSinceUs: new Float64Array(shards),
    redirectsSeen: new Map(),
    interruptions: createInterruptions(),
  };
}

/** @param expired a second whose arrays are reused, because allocating them costs more than a request */
function emptySecond(expired?: SecondCounts): SecondCounts {
  const okSamples = expired?.okSamples.fill(0) ?? new Uint32Array(SAMPLES);
  const latency = expired?.latency.fill(0) ?? new Uint32Array(CLASSES);
  return withCopyLayout({ ok: 0, okSamples, errors: 0, redirects: 0, latency });
}

/** The counters of the current second. */
function currentSecond(world: World): SecondCounts {
  const { metrics } = world.clients;
  const second = Math.floor(world.nowUs / 1_000_000);
  if (second !== metrics.second) {
    const { now, last } = metrics;
    metrics.last = second === metrics.second + 1 ? now : emptySecond(now);
    metrics.now = emptySecond(last);
    metrics.second = second;
  }
  return metrics.now;
}

export function noteOk(world: World, slot: number, startedUs: number, isWrite = false): void {
  addLatency(currentSecond(world).latency, world.nowUs - startedUs);
  noteSuccess(world, slot, startedUs, isWrite);
}

function addLatency(histogram: Uint32Array, latencyUs: number): void {
  const at = latencyClass(latencyUs);
  histogram[at] = (histogram[at] as number) + 1;
}

/** Like `noteOk`, without recording the latency. */
export function noteSuccess(world: World, slot: number, startedUs: number, isWrite: boolean): void {
  const { metrics, slotShard } = world.clients;
  const counts = currentSecond(world);
  counts.ok++;
  const sample = Math.floor(world.nowUs / SAMPLE_US) % SAMPLES;
  counts.okSamples[sample] = (counts.okSamples[sample] as number) + 1;
  metrics.ok++;
  if (world.clients.instances !== undefined) countForInstance(counts, currentInstance(world));
  const shard = slotShard[slot] as number;
  if (metrics.shardOk[shard] !== 1) recover(world, shard);
  noteServed(world, slot, startedUs, isWrite);
}

function countForInstance(counts: SecondCounts, instance: number): void {
  counts.okByInstance ??= Array.from({ length: INSTANCES_MAX }, () => 0);
  counts.okByInstance[instance] = (counts.okByInstance[instance] as number) + 1;
}

function emptyRequests(): RequestCounts {
  const counts = { offered: 0, served: 0, timedOut: 0, rejected: 0, failed: 0, hits: 0, misses: 0 };
  return withCopyLayout({ ...counts, latency: new Uint32Array(CLASSES), latencyUsMax: 0 });
}

export function countRequest(world: World, counter: RequestCounter): void {
  (currentSecond(world).requests ??= emptyRequests())[counter]++;
  (world.clients.metrics.requests ??= emptyRequests())[counter]++;
}

/** Records the latency of a request that `countRequest` has just counted. */
export function noteRequestLatency({ clients: { metrics } }: World, latencyUs: number): void {
  addLatency(metrics.now.latency, latencyUs);
  addRequestLatency(metrics.now.requests as RequestCounts, latencyUs);
  addRequestLatency(metrics.requests as RequestCounts, latencyUs);
}

function addRequestLatency(counts: RequestCounts, latencyUs: number): void {
  addLatency(counts.latency, latencyUs);
  if (latencyUs > counts.latencyUsMax) counts.latencyUsMax = latencyUs;
}

function summarizeRequests({ latency, latencyUsMax, ...counts }: RequestCounts): TrafficSecond {
  return { ...counts, latencyP99Us: Math.min(latencyUsMax, quantileUs(latency, 0.99)) };
}

/** Counts an error that says nothing about the availability of a shard. */
export function countError(world: World, isTimeout: boolean): void {
  const { metrics } = world.clients;
  currentSecond(world).errors++;
  metrics.errors++;
  if (isTimeout) metrics.timeouts++;
}

/** Records the current instance's last result, and returns whether any running instance is failing. */
function noteInstanceResult(world: World, shard: number, hasFailed: boolean): boolean {
  const { metrics, instances } = world.clients;
  if (instances === undefined) return hasFailed;
  const failing = (metrics.failingInstances ??= new Uint8Array(metrics.shardOk.length));
  const own = 1 << currentInstance(world);
  const bits = ((failing[shard] as number) & ~own) | (hasFailed ? own : 0);
  failing[shard] = bits;
  return instances.some(
    (_, at) =>
      (bits & (1 << at)) !== 0 && at < instanceCount(world) && !isInstancePaused(world, at),
  );
}

function recover(world: World, shard: number): void {
  const { metrics } = world.clients;
  if (noteInstanceResult(world, shard, false)) return;
  if (metrics.shardOk[shard] === 0) {
    const outageMs = Math.round((world.nowUs - (metrics.failingSinceUs[shard] as number)) / 1000);
    emit(world, -1, 'client.recovered', { shard, outageMs });
  }
  metrics.shardOk[shard] = 1;
}

/** @param error the reply's error code, or empty if there was no reply */
export function noteError(
  world: World,
  command: InterruptedCommand,
  isTimeout: boolean,
  error = '',
): void {
  const { metrics, slotShard } = world.clients;
  countError(world, isTimeout);
  const shard = slotShard[command.slot] as number;
  if (metrics.shardOk[shard] === 1) {
    emit(world, -1, 'client.failing', { shard, error });
    metrics.failingSinceUs[shard] = world.nowUs;
  }
  if (shard < metrics.shardOk.length) metrics.shardOk[shard] = 0;
  noteInstanceResult(world, shard, true);
  noteFailed(world, command, error);
}

/**
 * Counts a MOVED or ASK redirection. At most one of each kind per endpoint per second is added to
 * the trace.
 */
export function noteRedirect(world: World, kind: 'moved' | 'ask', slot: number, at: number): void {
  const { metrics } = world.clients;
  currentSecond(world).redirects++;
  metrics[kind]++;
  const key = at * 2 + (kind === 'ask' ? 1 : 0);
  if (metrics.redirectsSeen.get(key) === metrics.second) return;
  metrics.redirectsSeen.set(key, metrics.second);
  emit(world, nodeAt(world, at), 'client.redirected', { kind, slot });
}

/**
 * The histogram bucket of a latency. There are eight buckets per power of two, so a bucket's
 * relative width is at most one eighth.
 */
function latencyClass(us: number): number {
  const value = us < 8 ? 8 : us > 0x7ffffff ? 0x7ffffff : us | 0;
  const exponent = 31 - Math.clz32(value);
  return (exponent - 3) * 8 + ((value >>> (exponent - 3)) & 7);
}

/** Midpoint of a latency bucket, in µs. */
function classMiddleUs(at: number): number {
  const width = 2 ** (at >>> 3);
  return (8 + (at & 7)) * width + Math.floor(width / 2);
}

/**
 * The latency at quantile `share` (between 0 and 1) of a histogram, in µs, or 0 if there were no
 * requests.
 */
function quantileUs(latency: Uint32Array, share: number): number {
  let total = 0;
  for (const count of latency) total += count;
  let rest = Math.ceil(total * share);
  if (total === 0) return 0;
  for (let at = 0; at < latency.length; at++) {
    rest -= latency[at] as number;
    if (rest <= 0) return classMiddleUs(at);
  }
  return classMiddleUs(latency.length - 1);
}

/**
 * Lists the Sentinel-monitored masters that have clients. Each entry gives the node that those
 * clients currently treat as the master.
 */
function masterPaths(world: World): readonly MasterPath[] {
  const { searches, cache, load } = world.clients;
  if (searches[0]?.name === '') return [];
  return searches.slice(0, load.conns.length).map(({ name, place, reportedBy, phase }) => ({
    name,
    node: nodeAt(world, cache.groups[place]?.master ?? -1),
    reportedBy: nodeAt(world, reportedBy),
    isSearching: phase !== 'none',
  }));
}

/** The counters of the last full second, or null if no request ended in it. */
function lastFullSecond({ clients: { metrics }, nowUs }: World): SecondCounts | null {
  const age = Math.floor(nowUs / 1_000_000) - metrics.second;
  return age === 0 ? metrics.last : age === 1 ? metrics.now : null;
}

/** The successful requests in each `SAMPLE_US` of the last full second. */
export function okSamplesOf(world: World): readonly number[] {
  return [...(lastFullSecond(world)?.okSamples ?? new Uint32Array(SAMPLES))];
}

/**
 * Returns the client metrics for the last full second of simulated time, and the totals. Has no
 * side effects.
 */
export function summarizeClients(world: World): ClientsSummary {
  const { metrics, load } = world.clients;
  const full = lastFullSecond(world);
  const isCurrent = metrics.second === Math.floor(world.nowUs / 1_000_000);
  const waiting = waitingClients(world);
  return {
    clients: load.setup.clients * instanceCount(world),
    library: load.setup.library ?? null,
    hasFixedAddress: load.setup.fixedAddress === true,
    ...(world.clients.logins.servers !== null && { logsIn: true }),
    isReadOnly: accessOf(load.setup) === 'reads',
    masters: masterPaths(world),
    okPerSecond: full?.ok ?? 0,
    errorsPerSecond: full?.errors ?? 0,
    redirectsPerSecond: full?.redirects ?? 0,
    errorsLately: (full?.errors ?? 0) + (isCurrent ? metrics.now.errors : 0),
    ok: metrics.ok,
    errors: metrics.errors,
    moved: metrics.moved,
    ask: metrics.ask,
    timeouts: metrics.timeouts,
    failedWrites: metrics.failedWrites,
    latencyP50Us: full === null ? 0 : quantileUs(full.latency, 0.5),
    latencyP99Us: full === null ? 0 : quantileUs(full.latency, 0.99),
    shardOk: [...metrics.shardOk],
    ...(waiting && { waiting }),
    ...summarizeInstances(world, full?.okByInstance ?? [full?.ok ?? 0]),
    ...(full?.requests && { traffic: summarizeRequests(full.requests) }),
    ...(metrics.requests && { trafficTotals: summarizeRequests(metrics.requests) }),
  };
}

/** Forgets each shard's last result, because a lab has a new deployment. */
export function resetShardResults(metrics: Metrics, shards: number): void {
  metrics.shardOk = new Int8Array(shards).fill(-1);
  metrics.failingSinceUs = new Float64Array(shards);
  metrics.failingInstances &&= new Uint8Array(shards);
}
