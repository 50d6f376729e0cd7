/**
 * Predicts whether one node would serve a new connection from the simulated clients, without sending
 * anything. The checks follow the order of the node's own pre-command checks (`GateOrder`).
 */
import {
  STALL_US,
  type Access,
  type UnavailableReason,
} from '../../../../model/protocol/Availability.ts';
import { isSentinel } from '../../../../model/protocol/deployment.ts';
import { defaultUser } from '../../acl/AclState.ts';
import type { AclUser } from '../../acl/AclUser.ts';
import { checkAllUserCommandPerm } from '../../acl/permissions.ts';
import { loginAt } from '../../clients/logins.ts';
import { isRejectedByProtectedMode } from '../../commands/connection/locality.ts';
import { isOutOfMemory } from '../../database/evict.ts';
import { IN_CALL, type Process, CLIENTS, processAt } from '../../kernel/Process.ts';
import type { World } from '../../kernel/World.ts';
import { passesBothWays } from '../../network/faults.ts';
import { isAofStuck, isMisconfigured } from '../../persistence/save.ts';
import { lacksGoodReplicas } from '../../replication/replicas.ts';
import type { CommandSpec } from '../../server/dispatch/CommandSpec.ts';
import { configBool } from '../../server/config/config.ts';
import { refusesConnections } from '../../server/clients/refusesConnections.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { tablesOf } from '../../server/tables.ts';
import { hostOfInstance, instanceCount, isInstancePoweredOff } from '../../clients/instances.ts';
import { isAlive } from '../../topology/identity.ts';
import { hostOf } from '../../kernel/Host.ts';
import { isBoundTo, isTrustedCaller } from '../../network/listeners.ts';

/** The reasons for which a node answers no command at all, not even a query for the master's address. */
const SILENCING: ReadonlySet<UnavailableReason | null> = new Set<UnavailableReason>([
  'down',
  'frozen',
  'unreachable',
  'busy',
  'maxClients',
  'notBound',
  'protectedMode',
  'noAuth',
]);

export function isAnswering(refusal: UnavailableReason | null): boolean {
  return !SILENCING.has(refusal);
}

/** Why the node would not serve a command for a key that it holds, or null if it would. */
export function refusalOf(
  world: World,
  node: number,
  access: Access,
  atUs: number,
): UnavailableReason | null {
  const isCut = world.net.faults.length > 0 && isAlive(world, node) && !isReached(world, node);
  return isCut ? 'unreachable' : nodeRefusal(world, node, access, atUs);
}

/** Like `refusalOf`, for a client that reaches the node. */
export function nodeRefusal(
  world: World,
  node: number,
  access: Access = 'writes',
  atUs = world.nowUs,
): UnavailableReason | null {
  const process = world.processes[node] as Process;
  const server = world.servers[node] ?? null;
  if (server === null) return 'down';
  if (process.state === 'paused') return 'frozen';
  if (server.isLoading && server.persistence.loading?.isAsync !== true) return 'loading';
  // A small file is loaded in one step, which blocks the node before its first cron tick.
  if (!server.isLoading && isBlocked(world, process, atUs))
    return server.cronLoops === 0 ? 'loading' : 'busy';
  const refusal = connectionRefusal(world, server, access);
  if (refusal !== null || isSentinel(server)) return refusal;
  return access === 'writes' ? writeRefusal(world, server) : readRefusal(server);
}

export function isReachedBy(world: World, instance: number, node: number): boolean {
  const { host } = world.processes[node] as Process;
  return passesBothWays(world, hostOfInstance(world, instance), host, 'data');
}

/** Whether any instance of the clients reaches a node. If none has power, redis-cli takes their place. */
export function isReached(world: World, node: number): boolean {
  let hasPower = false;
  for (let instance = instanceCount(world) - 1; instance >= 0; instance--) {
    if (isReachedBy(world, instance, node)) return true;
    hasPower ||= !isInstancePoweredOff(world, instance);
  }
  const { host } = world.processes[node] as Process;
  return !hasPower && passesBothWays(world, world.net.clientHost, host, 'data');
}

/** Work of unknown length, such as a script, counts once it has lasted for `STALL_US`. */
function isBlocked({ availability }: World, process: Process, atUs: number): boolean {
  const { blockedSinceUs } = availability;
  const sinceUs = blockedSinceUs.size === 0 ? undefined : blockedSinceUs.get(process.index);
  return sinceUs !== undefined && (process.busyUntilUs !== IN_CALL || atUs - sinceUs >= STALL_US);
}

const COMMANDS = { writes: ['SET', 'key:0', 'x'], reads: ['GET', 'key:0'] } as const;

function connectionRefusal(
  world: World,
  server: ServerState,
  access: Access,
): UnavailableReason | null {
  if (refusesConnections(world, server)) return 'maxClients';
  // The credentials and addresses of real clients are not known.
  if (world.outside !== null) return null;
  const process = world.processes[server.process] as Process;
  if (!isTrustedCaller(world, processAt(world, CLIENTS) as Process, process)) {
    const { ip } = hostOf(world, process);
    if (!isBoundTo(world, process.index, ip)) return 'notBound';
    if (isRejectedByProtectedMode(world, server, world.net.clientHost, ip)) return 'protectedMode';
  }
  if (server.acl.isFree && !server.needsLogin) return null;
  const user = loginAt(world, server) ?? (server.needsLogin ? null : defaultUser(server));
  if (user === null) return 'noAuth';
  if (server.acl.isFree || isSentinel(server)) return null;
  const argv = COMMANDS[access];
  const spec = tablesOf(server).commands.get(access === 'writes' ? 'set' : 'get') as CommandSpec;
  // An application may use only some keys, so a denied key counts only if every key is denied.
  const isDenied = checkAllUserCommandPerm(server, user, spec, argv)?.reason === 'command';
  return isDenied || !mayUseSomeKey(user, access) ? 'noPermission' : null;
}

function mayUseSomeKey({ selectors }: AclUser, access: Access): boolean {
  const right = access === 'writes' ? 'mayWrite' : 'mayRead';
  return selectors.some(({ keys }) => keys === null || keys.some((pattern) => pattern[right]));
}

/** Why a node would reject the write of a client that is connected and logged in. */
export function writeRefusal(world: World, server: ServerState): UnavailableReason | null {
  // A writable replica acknowledges a write, but the write is not part of the shard's data.
  if (server.isReplica) return 'notMaster';
  if (server.cluster !== null && server.cluster.state !== 'ok') return 'clusterDown';
  if (isOutOfMemory(world, server)) return 'outOfMemory';
  if (isMisconfigured(server) || isAofStuck(server)) return 'diskError';
  if (lacksGoodReplicas(server)) return 'tooFewReplicas';
  return server.pauseKind === 'none' ? null : 'clientsPaused';
}

function readRefusal(server: ServerState): UnavailableReason | null {
  const isDown = server.cluster !== null && server.cluster.state !== 'ok';
  if (isDown && !configBool(server, 'cluster-allow-reads-when-down')) return 'clusterDown';
  const isStale = server.isReplica && server.replication.link !== 'connected';
  if (isStale && !configBool(server, 'replica-serve-stale-data')) return 'masterLinkDown';
  return server.pauseKind === 'all' ? 'clientsPaused' : null;
}
