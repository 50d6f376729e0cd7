/**
 * Fills in the per-node values, such as state, role and replication lag, that the UI needs for one
 * redraw (see `NodeField`).
 */
import { holdsData, isSentinel } from '../../../../model/protocol/deployment.ts';
import { keyCount } from '../../persistence/dataset.ts';
import {
  ElectionPhase,
  NodeField,
  NodeRole,
  ProcessState,
  ReplLink,
  ProcessEnd,
} from '../../../../model/protocol/Frame.ts';
import type { World } from '../../kernel/World.ts';
import { cellOf, messagesOf, NodeFlag, Traffic } from '../../cluster/nodeTable/BusTable.ts';
import type { ClusterState } from '../../cluster/ClusterState.ts';
import { authTimeoutMs } from '../../cluster/failover/election.ts';
import { ownBlock } from '../../cluster/failover/electionPreconditions.ts';
import { quorum } from '../../cluster/failureDetection/failure.ts';
import { MessageType } from '../../cluster/bus/message.ts';
import { usedMemory } from '../../database/snapshot.ts';
import { wallMs } from '../../kernel/Host.ts';
import { wasEverInSync } from '../../replication/ReplicationState.ts';
import { replicationOffset } from '../../replication/role.ts';
import type { LinkState } from '../../replication/ReplicationState.ts';
import { Flag, has } from '../../sentinel/SentinelState.ts';
import { configNumber } from '../../server/config/config.ts';
import type { ServerState } from '../../server/ServerState.ts';
import {
  isAlive,
  isMasterNode,
  masterNodeOf,
  nodeCountOf,
  ownCell,
  virtualUs,
} from '../../topology/identity.ts';
import { replicationLag } from '../replicationLag.ts';
import { globalSlotCounts } from '../../topology/slotOwners.ts';
import { lastMasterOf } from '../../replication/lastMaster.ts';
import { cpuShareOf } from '../../server/statistics/measureLoad.ts';
import { isOwnExit, type ExitReason } from '../../../../model/protocol/causes/records.ts';
import { isPoweredOff } from '../../kernel/Machine.ts';
import { asksAtUs } from '../failover/asksAtUs.ts';

const LINKS: Readonly<Record<LinkState, number>> = {
  none: ReplLink.none,
  connect: ReplLink.connecting,
  connecting: ReplLink.connecting,
  receivePing: ReplLink.handshake,
  receiveAuth: ReplLink.handshake,
  receivePort: ReplLink.handshake,
  receiveIp: ReplLink.handshake,
  receiveCapa: ReplLink.handshake,
  receiveVersion: ReplLink.handshake,
  receiveNodeId: ReplLink.handshake,
  receivePsync: ReplLink.handshake,
  transfer: ReplLink.sync,
  connected: ReplLink.connected,
};

/**
 * Number of nodes whose data and load statistics are refreshed in each UI redraw during playback.
 * With a thousand nodes, each node is read ten times a second.
 */
const READ_IN_TURN = 160;

/**
 * The per-node values of the previous UI redraw, cached for simulations with more than
 * `READ_IN_TURN` nodes.
 */
const kept = new WeakMap<World, { readonly fields: Float64Array; readonly turn: number }>();

/**
 * Fills `fields` with `NodeField.size` numbers for each node. States, roles, slots and elections
 * are always current.
 *
 * @param isWhole whether offsets, lag, keys, memory, load and ping timeouts must be current too;
 *   otherwise they may be a few UI redraws old
 */
export function fillNodes(world: World, fields: Float64Array, isWhole = true): void {
  const turns = Math.ceil(nodeCountOf(world) / READ_IN_TURN);
  const last = kept.get(world);
  const isKnown = last?.fields.length === fields.length;
  const turn = ((last?.turn ?? 0) + 1) % turns;
  if (isKnown && !isWhole) fields.set(last.fields);
  fillEach(world, fields, (node) => isWhole || !isKnown || node % turns === turn);
  if (turns === 1) return;
  const copy = isKnown ? last.fields : new Float64Array(fields.length);
  copy.set(fields);
  kept.set(world, { fields: copy, turn });
}

function fillEach(world: World, fields: Float64Array, isInTurn: (node: number) => boolean): void {
  const nodes = nodeCountOf(world);
  let claimed: Int32Array | null = null;
  for (let node = 0; node < nodes; node++) {
    const at = node * NodeField.size;
    const server = world.servers[node] ?? null;
    const state = stateOf(world, node);
    const role = roleOf(world, node);
    const isSame = fields[at + NodeField.state] === state && fields[at + NodeField.role] === role;
    const isRead = isInTurn(node) || !isSame || !server?.cluster;
    if (isRead) fields.fill(0, at, at + NodeField.size);
    fields[at + NodeField.state] = state;
    fields[at + NodeField.role] = role;
    fillIdentity(world, node, fields, at);
    if (server !== null && isRead) fillServer(world, server, fields, at);
    if (server?.cluster) fillCluster(world, server, server.cluster, fields, at);
    if (isAlive(world, node)) continue;
    fields[at + NodeField.end] = endOf(world.processes[node]?.exitReason ?? null);
    // A dead node is shown with the slots that it last owned, except those that another node has
    // taken over.
    claimed ??= globalSlotCounts(world);
    fields[at + NodeField.slots] = claimed[node] as number;
  }
}

function stateOf(world: World, node: number): number {
  const process = world.processes[node];
  if (process === undefined) return ProcessState.killed;
  if (process.isRemoved) return ProcessState.removed;
  if (isPoweredOff(world, process.host)) return ProcessState.powerCut;
  if (process.state === 'paused') return ProcessState.paused;
  if (process.state === 'running')
    return isLoading(world, node) ? ProcessState.loading : ProcessState.up;
  return process.incarnation === 0 ? ProcessState.starting : ProcessState.killed;
}

/**
 * A replica that keeps serving its old data while it loads a new dataset is not shown as loading.
 */
function isLoading(world: World, node: number): boolean {
  const server = world.servers[node];
  return server?.isLoading === true && server.persistence.loading?.isAsync !== true;
}

function roleOf(world: World, node: number): number {
  if (isSentinel(world.processes[node])) return NodeRole.sentinel;
  const isMaster = isMasterNode(world, node) && lastMasterOf(world, node) === undefined;
  return isMaster ? NodeRole.master : NodeRole.replica;
}

function fillIdentity(world: World, node: number, fields: Float64Array, at: number): void {
  const { bus } = world;
  const cell = ownCell(world, node);
  fields[at + NodeField.master] = lastMasterOf(world, node) ?? masterNodeOf(world, node);
  if (cell < 0) return;
  fields[at + NodeField.slots] = bus.numSlots[cell] as number;
  fields[at + NodeField.configEpoch] = bus.configEpoch[cell] as number;
}

function fillServer(world: World, server: ServerState, fields: Float64Array, at: number): void {
  if (holdsData(server)) fillData(world, server, fields, at);
  const masters = server.sentinel?.masters ?? [];
  fields[at + NodeField.pfailSeen] = masters.filter((master) => has(master, Flag.sDown)).length;
  fields[at + NodeField.opsPerSecond] = opsPerSecond(world, server);
  fields[at + NodeField.cpu] = cpuShareOf(world, server);
}

/** Fills the data and replication fields. A Sentinel has neither. */
function fillData(world: World, server: ServerState, fields: Float64Array, at: number): void {
  const lag = replicationLag(world, server);
  fields[at + NodeField.replOffset] = replicationOffset(server);
  fields[at + NodeField.lagBytes] = lag.bytes;
  fields[at + NodeField.lagUs] = lag.us;
  fields[at + NodeField.replLink] = LINKS[server.replication.link];
  fields[at + NodeField.keys] = keyCount(server);
  fields[at + NodeField.hasCopy] = server.isReplica && wasEverInSync(server) ? 1 : 0;
  fields[at + NodeField.usedMemory] = usedMemory(server);
}

function fillCluster(
  world: World,
  server: ServerState,
  cluster: ClusterState,
  fields: Float64Array,
  at: number,
): void {
  fields[at + NodeField.clusterOk] = cluster.state === 'ok' ? 1 : 0;
  fields[at + NodeField.currentEpoch] = cluster.currentEpoch;
  fields[at + NodeField.votesNeeded] = quorum(cluster.size);
  fields[at + NodeField.isBarred] = server.isReplica && ownBlock(server) !== 'none' ? 1 : 0;
  fields[at + NodeField.isRemoved] = isRemoved(world, server, cluster) ? 1 : 0;
  fields[at + NodeField.pfailSeen] = cluster.pfailFlags;
  fields[at + NodeField.failSeen] = cluster.failTimeMs.size;
  // Clear the node's election fields, because they may still hold values from an earlier UI redraw.
  // They are adjacent, so one `fill` covers them.
  if (fields[at + NodeField.election] !== ElectionPhase.none)
    fields.fill(0, at + NodeField.election, at + NodeField.votes + 1);
  fillElection(world, server, cluster, fields, at);
}

/**
 * Whether a node is in the state that `redis-cli --cluster del-node` leaves: it has no slots and
 * knows no other node, but it still has the epoch of its former cluster.
 */
function isRemoved({ bus }: World, { process }: ServerState, cluster: ClusterState): boolean {
  const { known, handshakes, currentEpoch, myself } = cluster;
  if (known.length > 1 || handshakes.length > 0 || currentEpoch === 0) return false;
  const cell = cellOf(bus, process, myself);
  // `redis-cli --cluster create` also gives a new node an epoch, just before the node joins.
  const wasMember =
    currentEpoch > (bus.configEpoch[cell] as number) ||
    messagesOf(bus, process, MessageType.pong, Traffic.received) > 0;
  return wasMember && bus.numSlots[cell] === 0;
}

/**
 * Fills the election fields of a candidate: a replica of a failed master whose attempt has not
 * expired.
 */
function fillElection(
  world: World,
  server: ServerState,
  cluster: ClusterState,
  fields: Float64Array,
  at: number,
): void {
  const node = server.process;
  const { authTimeMs } = cluster.election;
  const { bus } = world;
  const master = bus.slaveOf[cellOf(bus, node, cluster.myself)] as number;
  if (master < 0 || authTimeMs === 0) return;
  const isFailed = ((bus.flags[cellOf(bus, node, master)] as number) & NodeFlag.fail) !== 0;
  const ageMs = wallMs(world, world.processes[node]?.host ?? 0, world.nowUs) - authTimeMs;
  const timeoutMs = authTimeoutMs(configNumber(server, 'cluster-node-timeout'));
  if (!isFailed || ageMs > timeoutMs) return;
  const { authSent, authCount, scheduledMs } = cluster.election;
  fields[at + NodeField.election] = authSent ? ElectionPhase.votes : ElectionPhase.delay;
  fields[at + NodeField.electionScheduledAtUs] = virtualUs(world, node, scheduledMs);
  fields[at + NodeField.electionStartsAtUs] = authSent
    ? virtualUs(world, node, authTimeMs)
    : asksAtUs(world, server);
  fields[at + NodeField.votes] = authSent ? authCount : 0;
}

function opsPerSecond(world: World, server: ServerState): number {
  const { opsSecond, opsThisSecond, opsLastSecond } = server.stats;
  const second = Math.floor(world.nowUs / 1_000_000);
  if (opsSecond === second) return opsLastSecond;
  return opsSecond === second - 1 ? opsThisSecond : 0;
}

function endOf(reason: ExitReason | null): number {
  if (reason === 'powerCut') return ProcessEnd.lostPower;
  return isOwnExit(reason) ? ProcessEnd.exited : ProcessEnd.killed;
}
