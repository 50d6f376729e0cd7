/**
 * The reasons why replicas are not in sync, masters take no writes, nodes do not trust each other and programs are not
 * served, now. Every summary tells them.
 */
import {
  CAUSE_IDS,
  CAUSE_ROWS,
  type SyncCause,
  type WriteCause,
} from '../../protocol/causes/causes.table.ts';
import type { MasterNow } from '../../protocol/causes/CauseRow.ts';
import type { SentinelView } from '../../protocol/sentinel/SentinelView.ts';
import type { StandingCause } from '../../protocol/Summary.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { holdsData } from '../../protocol/deployment.ts';
import { rejectsClients } from '../clients/logins.ts';
import { nodeAt } from '../connections/endpoints.ts';
import { whyDown } from '../cluster/clusterStatus.ts';
import type { World } from '../kernel/World.ts';
import { isAofStuck, isMisconfigured } from '../persistence/save.ts';
import { isStillLoading, syncCause } from '../replication/linkNow.ts';
import { isMinReplicasOn } from '../replication/replicas.ts';
import { secondsSinceMasterInteraction } from '../replication/role.ts';
import { isKnown } from '../replication/syncTrouble.ts';
import { configBool, configNumber } from '../server/config.ts';
import { isPaused } from '../server/pause.ts';
import type { ServerState } from '../server/ServerState.ts';
import { trustCauses } from './answerTimes.ts';
import { hasForgottenItself } from './filesGone.ts';
import { clusterAt, isAlive, masterNodeOf, nodeCountOf, ownCell } from '../topology/identity.ts';
import { hasForgottenOwners } from './ownersForgotten.ts';
import { havePeersMoved } from './peersMoved.ts';
import { programCauses } from './programCauses.ts';
import { redirectCauses } from './redirectCauses.ts';
import { replicationLag } from './replicationLag.ts';

/** The command that a node is busy with now; undefined = it answers. */
export type CommandOf = (node: NodeIndex) => string | undefined;

/** One entry for each reason, with all whom it concerns; what explains others comes first. */
export function standingCauses(
  world: World,
  commandOf: CommandOf,
  sentinels: readonly SentinelView[] = [],
): readonly StandingCause[] {
  const found = new Map<string, StandingCause & { readonly nodes: NodeIndex[] }>();
  for (let node = 0; node < nodeCountOf(world); node++) {
    const server = world.servers[node] ?? null;
    if (server === null || !holdsData(server) || !isAlive(world, node)) continue;
    const cause =
      writeCause(world, server, commandOf(node)) ??
      (server.isReplica ? troubleOf(world, server) : null);
    if (cause === null) continue;
    const same = found.get(cause);
    if (same !== undefined) same.nodes.push(node);
    else
      found.set(cause, { id: cause, nodes: [node], ...factsOf(world, server, cause, commandOf) });
  }
  const all = [...found.values()];
  const byNodes = [...trustCauses(world, sentinels), ...all, ...redirectCauses(world, all)];
  return [...byNodes, ...programCauses(world, all)].toSorted(
    (a, b) => RANK.indexOf(a.stops) - RANK.indexOf(b.stops),
  );
}

const RANK: readonly StandingCause['stops'][] = ['trust', 'write', 'redirect', 'program', 'sync'];

/**
 * Why a replica is not in sync, once an attempt has failed; null = it is, or is on its way. When its master dies
 * the reason stays that for which it had no copy before.
 */
export function troubleOf(world: World, server: ServerState): SyncCause | null {
  const { link, trouble } = server.replication;
  if (link === 'connected') return isStalled(world, server) ? 'streamStalled' : null;
  if (trouble === null || isKnown(trouble)) return null;
  const cause = syncCause(world, server);
  return cause !== null && isKnown(cause) ? trouble : cause;
}

/** A master pings so often, and a little later is late, s. */
const LATE_SECONDS = 2;

/**
 * Its master runs and could be reached, and nothing comes: what a cut kept is sent again when TCP has waited long enough.
 */
function isStalled(world: World, server: ServerState): boolean {
  const master = masterNodeOf(world, server.process);
  const source = isAlive(world, master) ? world.servers[master] : null;
  if (!source) return false;
  const period = configNumber(source, 'repl-ping-replica-period');
  const isLate = secondsSinceMasterInteraction(server) > period + LATE_SECONDS;
  // A master that is a replica itself sends no pings of its own.
  return isLate && replicationLag(world, server).bytes > 0 && syncCause(world, server) === null;
}

function factsOf(
  world: World,
  server: ServerState,
  cause: SyncCause | WriteCause,
  commandOf: CommandOf,
): Omit<StandingCause, 'id' | 'nodes'> {
  return {
    stops: CAUSE_ROWS[cause].stops === 'write' ? 'write' : 'sync',
    master: masterNodeOf(world, server.process),
    command: commandOf(server.process) ?? '',
    have: server.replication.goodReplicas,
    need: configNumber(server, 'min-replicas-to-write'),
    error: '',
    name: '',
  };
}

function writeCause(
  world: World,
  server: ServerState,
  command: string | undefined,
): WriteCause | null {
  if (!isWrittenTo(world, server)) return null;
  const now = masterNow(world, server, command);
  const cause = CAUSE_IDS.find((id) => {
    const row = CAUSE_ROWS[id];
    return row.stops === 'write' && row.holds(now);
  });
  return (cause as WriteCause | undefined) ?? null;
}

/** Outside Cluster every master is, and whoever was one when its clients came; inside it those that own slots. */
function isWrittenTo(world: World, server: ServerState): boolean {
  const { process, isReplica } = server;
  if (isReplica) return isWrittenInVain(world, process);
  const cell = clusterAt(world, process) === null ? -1 : ownCell(world, process);
  return cell < 0 || (world.bus.numSlots[cell] as number) > 0 || hasForgottenItself(world, server);
}

/** Clients that know one address only take this replica for a master. */
function isWrittenInVain(world: World, node: NodeIndex): boolean {
  const { cache, asksSentinels, load } = world.clients;
  const { library, fixedAddress, readPercent } = load.setup;
  const hasOneAddress = !asksSentinels && (library !== undefined || fixedAddress === true);
  if (!hasOneAddress || readPercent === 100 || clusterAt(world, node) !== null) return false;
  return cache.groups.some(({ master }) => nodeAt(world, master) === node);
}

function masterNow(world: World, server: ServerState, command: string | undefined): MasterNow {
  const { replication, eviction } = server;
  const wanted = configNumber(server, 'min-replicas-to-write');
  const cluster = server.cluster === null ? 'ok' : whyDown(world, server);
  return {
    isForgetful: server.cluster !== null && hasForgottenItself(world, server),
    isReplica: server.isReplica && configBool(server, 'replica-read-only'),
    isBusy: command !== undefined,
    isLoading: isStillLoading(world, server.process),
    wantsPassword: rejectsClients(world, server) && world.clients.load.setup.clients > 0,
    cluster,
    hasForgottenOwners: cluster === 'uncovered' && hasForgottenOwners(world, server),
    havePeersMoved: cluster === 'minority' && havePeersMoved(world, server),
    isOutOfMemory: eviction.limitBytes > 0 && eviction.exceededSinceUs >= 0,
    isMisconfigured: isMisconfigured(server),
    isAofStuck: isAofStuck(server),
    lacksReplicas: isMinReplicasOn(server) && replication.goodReplicas < wanted,
    isPaused: isPaused(server),
  };
}
