/** Each instance's own knowledge of the masters and replicas, from CLUSTER SLOTS or from a Sentinel. */
import { nextBelow } from '../../base/random.ts';
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import { instanceCount, isInstancePaused } from '../clients/instances.ts';
import { connectClient } from '../clients/logins.ts';
import type { MasterSearch } from '../clients/sentinel/MasterSearch.ts';
import { readSlotRanges, type SlotRoute } from '../clients/readSlotRanges.ts';
import { findReaders } from '../clients/traffic/findReaders.ts';
import { ConnUse, type Connection } from '../connections/Connection.ts';
import { queueOn, releaseConnection, serveConnections } from '../connections/connections.ts';
import { endpointAt, nodeAt } from '../connections/endpoints.ts';
import { onTimer, TimerKind } from '../connections/timers.ts';
import { hostOf } from '../kernel/Host.ts';
import type { World } from '../kernel/World.ts';
import { asCommand } from '../server/dispatch/Command.ts';
import type { Reply } from '../server/resp/Reply.ts';
import { replicasIn, replicasQuestion } from '../clients/sentinel/answers.ts';
import { applicationOf, instanceAt, type Refusal } from './ApplicationState.ts';
import { setTimer } from './setTimer.ts';
import { isClusterWorld, isMember } from '../kernel/LabDeployment.ts';

const PERIOD_US = 1_000_000;
const AFTER_ERROR_US = 100_000;
const TIMEOUT_US = 500_000;
/** The routes grow by one for each MOVED until the next refresh, which may keep failing. */
const ROUTES_MAX = 2 * SLOT_COUNT;
const ROUTES_TAG = 0;
const REPLICAS_TAG = 1;

/** @returns the endpoint for a command, or the reason why there is none */
export function findEndpoint(
  world: World,
  instance: number,
  target: string,
  slot: number,
): number | Refusal {
  if (target.startsWith('node ')) return endpointNamed(world, target.slice('node '.length));
  const { routes } = instanceAt(world, instance);
  const isCluster = isClusterWorld(world);
  const known = isCluster || world.clients.asksSentinels ? routes : [];
  const route = known.find(({ first, last }) => first <= slot && slot <= last);
  const master = route?.master ?? firstMaster(world).written;
  if (target !== 'replica') return master;
  const replicas = isCluster ? (route?.replicas ?? []) : listReaders(world, instance, master);
  if (replicas.length === 0) return { kind: 'unavailable', text: 'No replica is available.' };
  return replicas[nextBelow(world.random, applicationOf(world).stream, replicas.length)] as number;
}

function listReaders(world: World, instance: number, master: number): readonly number[] {
  applicationOf(world).readsReplicas = true;
  return world.clients.asksSentinels
    ? instanceAt(world, instance).replicas
    : findReaders(world, master);
}

function endpointNamed(world: World, name: string): number | Refusal {
  const process = world.processes.findLast((one) => one.name === name);
  if (process === undefined) return { kind: 'command', text: `No node is named ${name}.` };
  return endpointAt(world.clients, hostOf(world, process).ip, process.port);
}

function firstMaster({ clients }: World): MasterSearch {
  return clients.searches[0] as MasterSearch;
}

export function noteMoved(world: World, index: number, slot: number, master: number): void {
  const instance = instanceAt(world, index);
  if (instance.routes.length < ROUTES_MAX)
    instance.routes = [{ first: slot, last: slot, master, replicas: [] }, ...instance.routes];
  refreshWithin(world, index);
}

export function refreshWithin(world: World, index: number, delayUs = AFTER_ERROR_US): void {
  const instance = instanceAt(world, index);
  if (instance.refreshConn >= 0 || instance.refreshUs <= world.nowUs + delayUs) return;
  instance.refreshUs = world.nowUs + delayUs;
  setTimer(world, TimerKind.applicationRoutes, instance.refreshUs, index);
}

function refresh(world: World, index: number): void {
  const instance = world.application?.instances[index];
  if (instance?.refreshUs !== world.nowUs) return;
  instance.refreshUs = Infinity;
  if (index >= instanceCount(world)) return;
  const sources = sourcesOf(world);
  const asked = sources[instance.cursor % sources.length];
  if (asked === undefined || isInstancePaused(world, index))
    return refreshWithin(world, index, PERIOD_US);
  const conn = connectClient(world, ConnUse.applicationRoutes, index, asked, index);
  instance.refreshConn = conn.index;
  const argv = isClusterWorld(world)
    ? ['CLUSTER', 'SLOTS']
    : ['SENTINEL', 'get-master-addr-by-name', firstMaster(world).name];
  if (!isClusterWorld(world) && applicationOf(world).readsReplicas)
    queueOn(conn, replicasQuestion(firstMaster(world).name), REPLICAS_TAG);
  queueOn(conn, asCommand(argv), ROUTES_TAG);
}

function sourcesOf(world: World): readonly number[] {
  const { asksSentinels, endpoints } = world.clients;
  if (!isClusterWorld(world)) return asksSentinels ? firstMaster(world).sentinels : [];
  if (world.labDeployment !== undefined)
    return [...endpoints.keys()].filter((at) => isMember(world, nodeAt(world, at)));
  return [...endpoints.keys()].filter((at) => !isSentinel(world.processes[nodeAt(world, at)]));
}

/** After a failed command, the next refresh asks another node, because this one may have an outdated view. */
export function doubtRoutes(world: World, index: number): void {
  const instance = instanceAt(world, index);
  if (instance.refreshConn < 0 && instance.refreshUs > world.nowUs + AFTER_ERROR_US)
    instance.cursor++;
  refreshWithin(world, index);
}

function readRoutes(world: World, reply: Reply, askedAt: number): readonly SlotRoute[] {
  if (!Array.isArray(reply)) return [];
  const parts = reply as readonly Reply[];
  const [ip, port] = parts;
  if (typeof ip !== 'string') return readSlotRanges(world, parts, askedAt);
  const master = endpointAt(world.clients, ip, Number(port));
  return [{ first: 0, last: SLOT_COUNT - 1, master, replicas: [] }];
}

function noteReplicas(world: World, index: number, reply: Reply): void {
  if (!Array.isArray(reply)) return;
  instanceAt(world, index).replicas = replicasIn(reply).map(({ ip, port }) =>
    endpointAt(world.clients, ip, port),
  );
}

function endRefresh(world: World, index: number, routes: readonly SlotRoute[]): void {
  const instance = instanceAt(world, index);
  instance.refreshConn = -1;
  if (routes.length === 0) return doubtRoutes(world, index);
  instance.routes = routes;
  refreshWithin(world, index, PERIOD_US);
}

export function stopRefreshing(world: World): void {
  for (const instance of applicationOf(world).instances) {
    const conn = world.clients.conns[instance.refreshConn];
    if (conn !== undefined) releaseConnection(world, world.clients, conn);
    instance.refreshConn = -1;
    instance.refreshUs = Infinity;
  }
}

serveConnections(ConnUse.applicationRoutes, {
  onReply: (world: World, conn: Connection, tag: number, reply: Reply): void => {
    if (tag === REPLICAS_TAG) return noteReplicas(world, conn.owner, reply);
    releaseConnection(world, world.clients, conn);
    endRefresh(world, conn.owner, readRoutes(world, reply, conn.endpoint));
  },
  onDown: (world, conn) => endRefresh(world, conn.owner, []),
  timeoutUs: TIMEOUT_US,
});
onTimer(TimerKind.applicationRoutes, (world, _index, instance) => refresh(world, instance));
