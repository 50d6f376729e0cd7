/**
 * Predicts the clients' service: which writes stand for all slots, and which acknowledged writes could be read. Whoever
 * wants to know gives the writes to a copy of the world (`host/trials`); nothing here changes one.
 */
import { holdsData } from '../../protocol/deployment.ts';
import { SLOT_COUNT } from '../../base/slotCount.ts';
import type { NodeState } from '../../protocol/faults/FaultRow.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { KeyField } from '../checkers/LedgerKeys.ts';
import { writeHeld } from '../checkers/ledgerHooks.ts';
import { keySlotOf } from '../clients/keys.ts';
import { keyOfSlot } from '../clients/MixedClients.ts';
import { nodeAt } from '../connections/endpoints.ts';
import type { World } from '../kernel/World.ts';
import { keyCount } from '../persistence/dataset.ts';
import { isLinkUp } from '../replication/role.ts';
import type { ServerState } from '../server/ServerState.ts';
import { clusterAt, isAlive, isMasterNode, everyNode, masterNodeOf } from './identity.ts';
import { nodeState } from './liveNodes.ts';
import { openSlots } from './openSlots.ts';
import { sentinelViews } from './sentinelViews.ts';

/** Slots that share their fate: every node believes the same of all of them. */
export interface SlotFate {
  readonly slots: readonly number[];
  /** A key of one of them. */
  readonly key: string;
  /** The nodes that clients could ask first. */
  readonly entries: readonly NodeIndex[];
}

/** The fate of the newest acknowledged write of a key. */
export const WriteFate = {
  /** Nobody wrote it, or it was written anew since. */
  none: 0,
  readable: 1,
  /** A running node has it, but its slot is not served. */
  unreachable: 2,
  /** No running node has it, or the one that serves its slot has not. */
  gone: 3,
} as const;

/** The nodes that serve, and those that should copy. */
export interface Standing {
  readonly masters: readonly NodeIndex[];
  /** Replicas that run and have no link to a master. */
  readonly uncopied: readonly NodeIndex[];
  /** The state of every process. */
  readonly states: readonly NodeState[];
  /** The master that each node follows by its own belief; -1 = none. */
  readonly follows: readonly NodeIndex[];
  /** Keys that masters hold; of two masters of one shard the fuller one counts. */
  readonly keys: number;
  /** Slots that are on their way, or were left there; of very many the first. */
  readonly openSlots: readonly number[];
}

/** Clients know several nodes: a slot counts as served if one of these leads to an answer. */
const ENTRIES = 3;

export function slotFates(world: World): readonly SlotFate[] {
  const nodes = everyNode(world);
  const running = nodes.filter((node) => isAlive(world, node) && holdsData(world.processes[node]));
  const inCluster = running.filter((node) => clusterAt(world, node) !== null);
  if (inCluster.length > 0) return fatesInCluster(world, inCluster);
  return [...alike(world.clients.slotShard)].map(([shard, slots]) => ({
    slots,
    key: keyOfSlot(slots[0] ?? 0, 0),
    entries: [masterInUse(world, shard)],
  }));
}

function fatesInCluster(world: World, running: readonly NodeIndex[]): readonly SlotFate[] {
  const beliefs = new Int32Array(SLOT_COUNT);
  for (const table of new Set(running.map((node) => clusterAt(world, node)?.owner)))
    for (let slot = 0; slot < SLOT_COUNT; slot++)
      beliefs[slot] = (Math.imul(beliefs[slot] as number, 31) + (table?.[slot] ?? -1) + 7) | 0;
  const entries = [0, running.length >> 1, running.length - 1].map((at) => running[at] as number);
  return [...alike(beliefs).values()].map((slots) => ({
    slots,
    key: keyOfSlot(slots[0] ?? 0, 0),
    entries: running.length <= ENTRIES ? running : entries,
  }));
}

/** Slots by the value that they share. */
function alike(values: ArrayLike<number>): ReadonlyMap<number, readonly number[]> {
  const groups = new Map<number, number[]>();
  for (let slot = 0; slot < SLOT_COUNT; slot++) {
    const value = values[slot] ?? 0;
    const group = groups.get(value);
    if (group === undefined) groups.set(value, [slot]);
    else group.push(slot);
  }
  return groups;
}

/**
 * The master that clients of a shard without Cluster write to: the one that they found, else the one that Sentinels
 * name, else the first that runs.
 */
function masterInUse(world: World, shard: number): NodeIndex {
  const { cache, load } = world.clients;
  const found = load.setup.clients > 0 ? nodeAt(world, cache.groups[shard]?.master ?? -1) : -1;
  // Clients of our own ask anew at the first READONLY.
  const isLeft =
    load.setup.library === undefined &&
    load.setup.fixedAddress !== true &&
    world.servers[found]?.isReplica === true;
  if (found >= 0 && !isLeft) return found;
  const isOfShard = (node: number): boolean => world.shared.processes[node]?.shard === shard;
  const named = sentinelViews(world).find(({ master }) => isOfShard(master));
  const own = everyNode(world).filter(isOfShard);
  const running = own.find((node) => isAlive(world, node) && isMasterNode(world, node));
  return named?.master ?? running ?? own[0] ?? 0;
}

/** Keys that one look can go through: beyond them a sample tells as much. */
const KEYS_MAX = 65_536;

/** Room for the newest acknowledged write of each key; the ledger forgets it once it is judged. */
export function emptyAcks(world: World): Int32Array {
  return new Int32Array(Math.min(KEYS_MAX, world.clients.load.setup.keySpace));
}

export function noteAcks(world: World, newest: Int32Array): void {
  const { keys } = world.ledger;
  for (let key = 0; key < newest.length; key++) {
    const acked = keys.get(key, KeyField.acked);
    if (acked > (newest[key] as number)) newest[key] = acked;
  }
}

/** A newer write that was executed and not yet acknowledged may stand there, with a lower number. */
const IN_FLIGHT_MIN = 16;

/**
 * `WriteFate` of each key.
 *
 * @param newest as `noteAcks` noted it
 * @param servers who answered for each slot; -1 = nobody
 */
export function writeFates(world: World, newest: Int32Array, servers: Int16Array): Uint8Array {
  const running = world.servers.flatMap((server, node) =>
    server !== null && isAlive(world, node) ? [server] : [],
  );
  const { clients, pipeline } = world.clients.load.setup;
  const inFlight = Math.max(IN_FLIGHT_MIN, clients * pipeline);
  const latest = newest.reduce((most, write) => Math.max(most, write), 0) + inFlight;
  return Uint8Array.from(newest, (acked, key) => {
    if (acked === 0) return WriteFate.none;
    const server = world.servers[servers[keySlotOf(key)] ?? -1] ?? null;
    const asked = server === null ? running : [server];
    const writes = asked.map((one) => writeHeld(world, one, key));
    const held = Math.max(0, ...writes);
    // Somebody else's value has taken its place.
    if (held > latest || writes.includes(-1)) return WriteFate.none;
    if (held < acked - inFlight) return WriteFate.gone;
    return server === null ? WriteFate.unreachable : WriteFate.readable;
  });
}

export function standingOf(world: World): Standing {
  const nodes = everyNode(world);
  const servers = nodes.filter((node) => isAlive(world, node) && holdsData(world.processes[node]));
  const masters = servers.filter((node) => isMasterNode(world, node) && holdsSlots(world, node));
  return {
    states: nodes.map((node) => nodeState(world, node)),
    follows: nodes.map((node) => masterNodeOf(world, node)),
    keys: keysOfShards(world, masters),
    openSlots: openSlots(world).map(({ slot }) => slot),
    masters,
    uncopied: servers.filter((node) => {
      const server = world.servers[node];
      return server?.isReplica === true && !isLinkUp(server);
    }),
  };
}

function keysOfShards(world: World, masters: readonly NodeIndex[]): number {
  const fullest = new Map<number, number>();
  for (const node of masters) {
    const shard = world.shared.processes[node]?.shard ?? -1;
    const keys = keyCount(world.servers[node] as ServerState);
    fullest.set(shard, Math.max(keys, fullest.get(shard) ?? 0));
  }
  return [...fullest.values()].reduce((sum, keys) => sum + keys, 0);
}

/** Outside a cluster every master has all of them. */
function holdsSlots(world: World, node: NodeIndex): boolean {
  const cluster = clusterAt(world, node);
  return cluster === null || cluster.owner.includes(cluster.myself);
}
