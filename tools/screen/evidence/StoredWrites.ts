/**
 * Finds each acknowledged write of the workload in the nodes' memory and files, and derives the
 * statuses that the page may report for it. docs/outcomes.md defines safe, at risk and lost.
 */
import { keySlotOf, type World } from '../../../src/simulator/engine/index.ts';
import { segmentOf } from '../../../src/simulator/engine/clients/AvailabilityState.ts';
import { writeOf } from '../../../src/simulator/engine/keyspace/workloadValues.ts';
import type { ServerState } from '../../../src/simulator/engine/server/ServerState.ts';
import type { WriteStatus } from '../../../src/model/protocol/Writes.ts';
import { allDataSets, hasTrace } from '../../writes/findWrites.ts';
import type { Deployment } from './Deployment.ts';
import { replyUs } from './replyUs.ts';
import { currentInstance } from '../../../src/simulator/engine/clients/instances.ts';
import { mayBeRetransmitted } from '../../writes/mayBeRetransmitted.ts';

export interface Acknowledgement {
  readonly atUs: number;
  /** The sequence number in the written value. */
  readonly write: number;
  readonly key: number;
  /** The master that had the write when its reply arrived, or -1 if that master had just exited. */
  readonly node: number;
  readonly shard: number;
  /** The shard of `node`, which differs from the slot's shard after an ASK redirect. */
  readonly acceptedIn: number;
  /** The instance of the clients that got the reply. */
  readonly instance: number;
  /** The number of commands that had failed by then. */
  readonly errors: number;
}

/** The stored keys leave some statuses open, so they bound a count instead of determining it. */
export interface Bounds {
  readonly least: number;
  readonly most: number;
}

export function acknowledgement(world: World, write: number, key: number): Acknowledgement {
  const node = world.servers.findIndex((one) => !one?.isReplica && holds(one, { write, key }));
  const { segments } = world.availability;
  const { shard, nodes } = segmentOf(segments, keySlotOf(key));
  const target = nodes.includes(node)
    ? undefined
    : segments.find((one) => one.nodes.includes(node));
  const { errors } = world.clients.metrics;
  const acceptedIn = target?.shard ?? shard;
  const instance = currentInstance(world);
  return { atUs: world.nowUs, write, key, node, shard, acceptedIn, instance, errors };
}

/** A later write to the same key counts too, because an overwritten write is not lost. */
export function holds(
  server: ServerState | null | undefined,
  { write, key }: Pick<Acknowledgement, 'write' | 'key'>,
): boolean {
  const isIn = (value: unknown): boolean => typeof value === 'string' && writeOf(value) >= write;
  return hasTrace(server, { db: 0, key: `key:${key}`, isIn });
}

export class StoredWrites {
  readonly all: readonly Acknowledgement[];
  private readonly copyWorld: () => World;
  private readonly repeated: ReadonlySet<number>;
  private readonly now: Deployment;
  private readonly statuses = new Map<Acknowledgement, readonly WriteStatus[]>();
  private readonly serving = new Map<number, readonly (readonly number[])[]>();
  private readonly lostAtUs: Map<Acknowledgement, number>;
  private dataSets: readonly (ServerState | null)[] | null = null;

  /**
   * @param copyWorld returns a copy of the same instant that can be run, to load the files
   * @param lostAtUs when each write was found in no memory and no file, which saves loading them again
   */
  constructor(
    copyWorld: () => World,
    now: Deployment,
    acknowledged: readonly Acknowledgement[],
    lostAtUs: Map<Acknowledgement, number>,
  ) {
    this.lostAtUs = lostAtUs;
    const seen = new Set<number>();
    this.repeated = new Set(
      acknowledged.map(({ key }) => key).filter((key) => seen.size === seen.add(key).size),
    );
    this.copyWorld = copyWorld;
    this.now = now;
    this.all = acknowledged;
  }

  /** Whether a write's key was written twice, so that its value shows only one of the writes. */
  isOverwritten({ key }: Acknowledgement): boolean {
    return this.repeated.has(key);
  }

  /** Whether a slot migration has moved a write's key, so that its value does not show which nodes applied it. */
  hasMigrated(write: Acknowledgement): boolean {
    const { now } = this;
    const slot = keySlotOf(write.key);
    const isOpen = (node: number): boolean =>
      now.targetOf(node, slot) >= 0 ||
      (now.world.servers[node]?.slotMigration?.jobs ?? []).some(({ ranges }) =>
        ranges.some(([first, last]) => first <= slot && slot <= last),
      );
    return now.isCluster && (now.shardOfSlot(slot) !== write.shard || now.dataNodes.some(isOpen));
  }

  isOn(node: number, write: Acknowledgement): boolean {
    return holds(this.now.world.servers[node], write);
  }

  statusesOf(write: Acknowledgement): readonly WriteStatus[] {
    const known = this.statuses.get(write) ?? this.classify(write);
    this.statuses.set(write, known);
    return known;
  }

  count(status: WriteStatus, writes = this.all): Bounds {
    const possible = writes
      .map((one) => this.statusesOf(one))
      .filter((one) => one.includes(status));
    return { least: possible.filter(({ length }) => length === 1).length, most: possible.length };
  }

  /** The greatest possible number of writes that only a master has. */
  countUnreplicated(): number {
    const { now } = this;
    const isOnlyOnMaster = (write: Acknowledgement): boolean => {
      const holders = now.dataNodes.filter((node) => this.isOn(node, write));
      return holders.length === 1 && holders.every((node) => now.isMaster(node));
    };
    return this.all.filter(
      (write) => this.isOverwritten(write) || this.hasMigrated(write) || isOnlyOnMaster(write),
    ).length;
  }

  private classify(write: Acknowledgement): readonly WriteStatus[] {
    const { now } = this;
    const shard = this.shardOf(write);
    if (this.isOverwritten(write)) return ['safe', 'atRisk', 'lost'];
    // While a slot is open, its owner redirects to the target (ASK) for a key that it does not have.
    const targetsOf = (node: number): readonly number[] => {
      const target = now.isCluster ? now.targetOf(node, keySlotOf(write.key)) : -1;
      return target < 0 ? [] : this.standIns(target, 0);
    };
    const hasWrite = (node: number): boolean => this.isOn(node, write);
    const isServed = (nodes: readonly number[]): boolean =>
      nodes.some(hasWrite) || nodes.flatMap(targetsOf).some(hasWrite);
    if (this.servingNodes(shard).every(isServed))
      // With two current masters, the servers' replies do not say which of them will be kept.
      return now.currentMasters(shard).length > 1 ? ['safe', 'atRisk'] : ['safe'];
    const holders = now.dataNodes.filter((node) => this.isOn(node, write));
    // If no node claims the slot, a replica of its last owner may still be elected.
    const isOrphan =
      now.currentMasters(shard).length === 0 && holders.some((node) => now.isRunning(node));
    // In a lab, a master that has left the shard serves the write once the shard's own has stopped.
    const isTakenOver =
      now.setup.lab === true &&
      !now.isCluster &&
      !now.currentMasters(shard).some((node) => now.isRunning(node)) &&
      holders.some((node) => now.isRunning(node) && now.isMaster(node));
    if (holders.length > 0) return isOrphan || isTakenOver ? ['safe', 'atRisk'] : ['atRisk'];
    if ((this.lostAtUs.get(write) ?? Infinity) <= now.nowUs) return ['lost'];
    this.dataSets ??= allDataSets(this.copyWorld());
    const keepers = this.dataSets.filter((server) => holds(server, write));
    // An unacknowledged write to the same key does not show whether the node had this one.
    const later = { ...write, write: write.write + 1 };
    if (keepers.length > 0)
      return keepers.every((server) => holds(server, later)) ? ['atRisk', 'lost'] : ['atRisk'];
    if (this.mayBeInFlight(write) || mayBeRetransmitted(now.world, `key:${write.key}`))
      return ['atRisk', 'lost'];
    this.lostAtUs.set(write, now.nowUs);
    return ['lost'];
  }

  /**
   * A lab's traffic moves to another server if that one gets a replica. The earlier writes stay in the shard
   * of the master that acknowledged them, unless that node has left the shard by becoming a master again.
   */
  private shardOf({ key, node, atUs }: Acknowledgement): number {
    const { now } = this;
    const masterSinceUs = now.world.shards.nodes[node]?.masterSinceUs ?? Infinity;
    const followsWriter = now.setup.lab === true && !now.isCluster && masterSinceUs <= atUs;
    return followsWriter ? now.homeOf(node) : now.shardOfSlot(keySlotOf(key));
  }

  /** A write is at risk until the last packets of the node that had it can have arrived. */
  private mayBeInFlight(write: Acknowledgement): boolean {
    const { now } = this;
    return now.dataNodes.some((node) => {
      const then = now.beforeLastExit(node);
      return (
        then !== null &&
        now.nowUs - then.nowUs <= replyUs(now) &&
        holds(then.world.servers[node], write)
      );
    });
  }

  /** The groups of nodes that must each have a safe write. A disputed shard has two. */
  private servingNodes(shard: number): readonly (readonly number[])[] {
    const { now } = this;
    const known =
      this.serving.get(shard) ??
      [
        now.currentMasters(shard),
        ...(now.isDisputed(shard) ? [now.announcedMasters(shard)] : []),
      ].map((masters) =>
        masters
          .filter((node) => !this.followsOtherMaster(node))
          .flatMap((node) => this.standIns(node, 0)),
      );
    this.serving.set(shard, known);
    return known;
  }

  /** The node or, if it is not running, its running replicas. */
  private standIns(node: number, depth: number): readonly number[] {
    const { now } = this;
    if (now.isRunning(node) || depth > now.all.length) return [node];
    return now.dataNodes
      .filter((one) => now.latest(one).masterOf(one) === node)
      .flatMap((one) => this.standIns(one, depth + 1));
  }

  /** The Sentinels may name a node that has restarted as a replica of the master that it replaced. */
  private followsOtherMaster(node: number): boolean {
    const { now } = this;
    const chain = [node];
    if (now.isDead(node)) return false;
    for (let at = node; !now.wasMaster(at); chain.push(at)) {
      at = now.latest(at).masterOf(at);
      if (at < 0 || chain.includes(at)) return false;
    }
    return chain.length > 1;
  }
}
