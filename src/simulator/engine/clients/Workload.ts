/**
 * The state of the configured workload, and functions to start, change and stop it.
 *
 * The state of each request is stored in parallel arrays, at index `client * pipeline +
 * position`. Each batch of pipelined commands reuses the same indexes. With traffic, the arrays grow
 * with the number of unfinished requests.
 */
import { applicationRuntime } from './applicationRuntime.ts';
import { nextBelow, randomStream } from '../../../model/base/random.ts';
import { NO_WORKLOAD, type WorkloadSetup } from '../../../model/protocol/RunSetup.ts';
import { EventKind } from '../kernel/EventKind.ts';
import type { World } from '../kernel/World.ts';
import { armTick, flushConnections, releaseConnection } from '../connections/connections.ts';
import { noteDiscovery, endInterruptions } from './interruptions.ts';
import { startReplay } from './Replay.ts';
import { askReplicas } from './sentinel/search.ts';
import { stopDiscovery } from './sentinel/routing.ts';
import { forgetSlots, learnConfiguredMasters, onSlotsLearnt, requestRefresh } from './slotCache.ts';
import { timerSlot, TimerKind } from '../connections/timers.ts';
import { waitingOp } from './waitTags.ts';
import { writeObserver } from './writeObserver.ts';
import { createTraffic, scheduleArrivals, type TrafficState } from './traffic/TrafficState.ts';
import { addInstance } from './addInstance.ts';
import { forEveryInstance, currentInstance, onInstanceTick } from './instances.ts';
import { resumeInstance } from './pauses.ts';

/**
 * How often clients that read from replicas look for new replicas, in µs (ioredis:
 * slotsRefreshInterval 5000).
 */
const REPLICAS_PERIOD_US = 5_000_000;
/** The same for traffic, which should relieve a master soon after a replica is added. */
const TRAFFIC_REPLICAS_PERIOD_US = 1_000_000;

export interface Workload {
  setup: WorkloadSetup;
  /** Random stream for choosing keys and request types. */
  readonly stream: number;
  /** Counts restarts of the workload. Timers from an earlier generation are ignored. */
  generation: number;
  /** True once the first slot map has arrived and the clients have started. */
  isStarted: boolean;
  /** Interval between a client's batches at the target rate, in µs; 0 for no delay. */
  intervalUs: number;
  // The key number of each request. This array and the following ones are indexed by request.
  key: Int32Array;
  isWrite: Uint8Array;
  tries: Uint8Array;
  /**
   * For a write, its sequence number. For a read, the sequence number of the write that it expects
   * to see.
   */
  write: Int32Array;
  /** Start time, or -1 if the request is not in progress. */
  startedUs: Float64Array;
  /**
   * For a write that is waiting for the reply to its WAIT command, the index of the write's
   * connection plus one; otherwise 0.
   */
  waited: Int32Array;
  // The number of unfinished requests in each client's current batch. This array and the
  // following ones are indexed by client.
  left: Int32Array;
  dueUs: Float64Array;
  /** For each client, the requests that are waiting to be retried. */
  waiting: number[][];
  /**
   * For each client, its connection to each endpoint, by endpoint index; -1 or missing if there is
   * none.
   */
  conns: number[][];
  traffic?: TrafficState | undefined;
  /** The number of fields that traffic has written to the large key. */
  largeKeyFields?: number;
}

declare module './ClientsState.ts' {
  interface ClientsState {
    load: Workload;
  }
}

/** Creates an idle workload, which `setWorkload` starts. */
export function createWorkload(world: World, setup: WorkloadSetup): Workload {
  return {
    setup,
    stream: randomStream(world.random, 'workload'),
    generation: 0,
    isStarted: false,
    intervalUs: 0,
    key: new Int32Array(0),
    isWrite: new Uint8Array(0),
    tries: new Uint8Array(0),
    write: new Int32Array(0),
    startedUs: new Float64Array(0),
    waited: new Int32Array(0),
    left: new Int32Array(0),
    dueUs: new Float64Array(0),
    waiting: [],
    conns: [],
  };
}

const preparations: ((world: World, next: WorkloadSetup) => void)[] = [];

/** Registers a function that runs before each change of the workload. */
export function beforeWorkloadChange(prepare: (typeof preparations)[number]): void {
  preparations.push(prepare);
}

/**
 * Starts, changes or (with no clients) stops the workload. The outcome of writes in flight becomes
 * unknown.
 */
export function setWorkload(world: World, setup: WorkloadSetup): void {
  const { clients } = world;
  for (const prepare of preparations) prepare(world, setup);
  const { instances: count = 1 } = setup;
  const { asksSentinels } = clients;
  while ((clients.instances?.length ?? 1) < count)
    addInstance(world, createWorkload(world, NO_WORKLOAD));
  forEveryInstance(world, (instance) => {
    // Each instance stops its clients according to the previous setting.
    clients.asksSentinels = asksSentinels;
    if (instance >= count) endInterruptions(world);
    const own = instance < count ? setup : { ...setup, clients: 0 };
    setInstanceWorkload(world, own);
    if (instance >= count) resumeInstance(world, instance);
  });
  applicationRuntime.set(world, setup.application);
}

export function hasRequests({ clients, application, replay }: WorkloadSetup): boolean {
  return clients > 0 || application !== undefined || replay !== null;
}

/** Discards what the current instance knows, and the requests that it has not finished. */
export function resetInstanceWorkload(world: World): void {
  const { load, searches, cache, asksSentinels } = world.clients;
  stopClients(world);
  prepareClients(load, searches.length);
  // Without Cluster and Sentinel, the master's address is part of the instance's configuration.
  if (asksSentinels || !cache.isStandalone) forgetSlots(world);
}

/** Starts, changes or stops the workload of the current instance. */
export function setInstanceWorkload(world: World, setup: WorkloadSetup): void {
  const { clients } = world;
  const { load, searches } = clients;
  const isSameReads = setup.readFromReplicas === load.setup.readFromReplicas;
  const isSameShape =
    load.isStarted &&
    setup.clients === load.setup.clients &&
    setup.pipeline === load.setup.pipeline &&
    (setup.traffic === undefined) === (load.traffic === undefined) &&
    (isSameReads || setup.traffic !== undefined) &&
    setup.library === load.setup.library &&
    setup.fixedAddress === load.setup.fixedAddress &&
    setup.waitMs === load.setup.waitMs;
  if (!isSameShape) stopClients(world);
  const isFixed = load.setup.fixedAddress === true;
  load.setup = setup;
  if ((setup.fixedAddress === true) !== isFixed) forgetSlots(world);
  clients.asksSentinels = searches[0]?.name !== '' && setup.fixedAddress !== true;
  load.intervalUs = batchIntervalUs(setup);
  if (!isSameShape) prepareClients(load, searches.length);
  else if (load.traffic !== undefined) scheduleArrivals(world, load.traffic);
  if (currentInstance(world) === 0 && setup.replay !== clients.replay.shared.commands)
    startReplay(world, setup.replay ?? []);
  noteDiscovery(world, setup.clients > 0 && !load.isStarted);
  if (setup.clients === 0) return;
  armTick(world, clients);
  const { isLoaded } = clients.cache;
  if (isLoaded) startClients(world);
  // Also refresh for clients that read from replicas, because a slot map that was loaded before the
  // replicas were in sync does not list them.
  if (!isLoaded || (discoversReplicas(world) && !(isSameShape && isSameReads)))
    requestRefresh(world, -1);
  flushConnections(world);
}

/** Reconnects the clients of a deployment without Cluster, after `configure` has changed their addresses. */
export function restartClients(world: World, configure: () => void): void {
  const { setup } = world.clients.load;
  setWorkload(world, { ...setup, clients: 0 });
  forEveryInstance(world, configure);
  forEveryInstance(world, () => learnConfiguredMasters(world));
  setWorkload(world, setup);
}

/** Whether reads from replicas go to `TrafficState.readers`. */
export function usesReaderEndpoint({ clients: { load, cache, asksSentinels } }: World): boolean {
  return load.traffic !== undefined && cache.isStandalone && !asksSentinels;
}

function discoversReplicas(world: World): boolean {
  return world.clients.load.setup.readFromReplicas && !usesReaderEndpoint(world);
}

function batchIntervalUs(setup: WorkloadSetup): number {
  if (setup.ratePerSecond === 0) return 0;
  return (
    (setup.clients * (setup.instances ?? 1) * setup.pipeline * 1_000_000) / setup.ratePerSecond
  );
}

function prepareClients(load: Workload, masters: number): void {
  const isTraffic = load.setup.traffic !== undefined;
  const clients = load.setup.clients * (isTraffic ? masters : 1);
  const ops = isTraffic ? 0 : clients * load.setup.pipeline;
  if (isTraffic) load.traffic = createTraffic();
  else load.traffic &&= undefined;
  load.key = new Int32Array(ops);
  load.isWrite = new Uint8Array(ops);
  load.tries = new Uint8Array(ops);
  load.write = new Int32Array(ops);
  load.startedUs = new Float64Array(ops).fill(-1);
  load.waited = new Int32Array(ops);
  load.left = new Int32Array(clients);
  load.dueUs = new Float64Array(clients);
  load.waiting = Array.from({ length: clients }, () => []);
  load.conns = Array.from({ length: clients }, () => []);
}

/** Closes every connection and abandons pending requests. */
function stopClients(world: World): void {
  const { load, conns, asksSentinels } = world.clients;
  load.generation++;
  load.isStarted = false;
  for (const places of load.conns) {
    for (const index of places) {
      const conn = conns[index];
      if (conn === undefined) continue;
      for (const tag of conn.expect.slice(conn.head)) {
        const op = tag >= 0 ? tag : waitingOp(load.waited, conn, tag);
        if (op >= 0) abandonOp(world, op);
      }
      releaseConnection(world, world.clients, conn);
    }
  }
  for (const ops of load.waiting) for (const op of ops) abandonOp(world, op);
  if (load.traffic !== undefined) for (const op of load.key.keys()) abandonOp(world, op);
  if (asksSentinels) for (const op of stopDiscovery(world)) abandonOp(world, op);
}

function abandonOp(world: World, op: number): void {
  const { load } = world.clients;
  if (load.isWrite[op] === 1) writeObserver.current.abandoned(world, load.write[op] as number);
}

/**
 * Starts the clients once the first slot map has arrived. Their start times are staggered over one
 * interval between batches.
 */
function startClients(world: World): void {
  const { load, process } = world.clients;
  if (load.isStarted || load.setup.clients === 0) return;
  load.isStarted = true;
  noteDiscovery(world, false);
  if (load.traffic !== undefined) return scheduleArrivals(world, load.traffic);
  const spreadUs = Math.max(1, Math.min(1_000_000, Math.floor(load.intervalUs || 1000)));
  for (let client = 0; client < load.setup.clients; client++) {
    const at = world.nowUs + nextBelow(world.random, load.stream, spreadUs);
    load.dueUs[client] = at;
    const slot = timerSlot(TimerKind.batch, client);
    world.wheel.push(at, EventKind.clientTimer, process, slot, load.generation);
  }
}

onSlotsLearnt(startClients);
onInstanceTick((world) => {
  const { load, cache, searches, asksSentinels } = world.clients;
  const periodUs = load.traffic === undefined ? REPLICAS_PERIOD_US : TRAFFIC_REPLICAS_PERIOD_US;
  const isOld = world.nowUs - cache.startedUs >= periodUs;
  if (load.isStarted && discoversReplicas(world) && isOld) {
    if (!asksSentinels) requestRefresh(world, -1);
    else {
      cache.startedUs = world.nowUs;
      for (const search of searches) askReplicas(world, search);
    }
  }
  const isWaiting = load.setup.clients > 0 && !load.isStarted;
  if (isWaiting && !cache.isRefreshing) requestRefresh(world, -1);
  return isWaiting;
});
