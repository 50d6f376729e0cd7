/**
 * A snapshot of which nodes are running, which can vote, which master each replicates from, and
 * which can reach each other. It is computed once for each status update that is sent to the UI.
 * After a site failure this information is needed for hundreds of masters, and each lookup would
 * otherwise scan all pairs of nodes.
 */
import { isSentinel } from '../../protocol/deployment.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import type { ClusterState } from '../cluster/ClusterState.ts';
import type { World } from '../kernel/World.ts';
import { passesBothWays } from '../network/faults.ts';
import { clusterAt, everyNode, isAlive, isVoter, masterNodeOf } from '../topology/identity.ts';
import { slotOwners } from '../topology/slotOwners.ts';

export class ClusterSnapshot {
  readonly world: World;
  /** The running nodes that can detect failures, vote or take over. */
  readonly running: readonly NodeIndex[];
  readonly voters: ReadonlySet<NodeIndex>;
  /** Each node's cluster state, or null if it is not in a cluster or has exited. */
  readonly clusters: readonly (ClusterState | null)[];
  /** For each node timeout in ms, the number of running nodes that use it. */
  readonly timeoutsMs = new Map<number, number>();
  /** Running nodes that flag some node as PFAIL or FAIL. */
  readonly suspicious: readonly NodeIndex[];
  /**
   * Running nodes, grouped by the master that they are configured to replicate from (-1 for none).
   */
  readonly followers = new Map<NodeIndex, NodeIndex[]>();
  /**
   * The side of the network partition that each node is on. Two nodes are on the same side if every
   * active partition affects them in the same way. A side is identified by the index of its first
   * node.
   */
  private readonly sideOf: readonly NodeIndex[];
  private readonly votersOfSide = new Map<NodeIndex, number>();
  private readonly reached = new Map<NodeIndex, number>();
  private readonly talks = new Map<number, boolean>();
  private knownOwners: ReadonlySet<NodeIndex> | undefined;

  constructor(world: World) {
    this.world = world;
    this.running = everyNode(world).filter(
      (node) => isAlive(world, node) && !isSentinel(world.processes[node]),
    );
    this.voters = new Set(this.running.filter((node) => isVoter(world, node)));
    this.sideOf = sidesOf(world);
    this.clusters = everyNode(world).map((node) => clusterAt(world, node));
    this.suspicious = this.running.filter((node) => {
      const cluster = this.clusters[node];
      return cluster && cluster.pfailFlags + cluster.failTimeMs.size > 0;
    });
    for (const cluster of this.clusters)
      if (cluster !== null) countUp(this.timeoutsMs, cluster.nodeTimeoutMs);
    for (const node of this.running) {
      const master = masterNodeOf(world, node);
      if (this.followers.get(master)?.push(node) === undefined) this.followers.set(master, [node]);
    }
    for (const voter of this.voters) countUp(this.votersOfSide, this.sideOf[voter] as number);
  }

  /**
   * The nodes that own slots, and `NO_OWNER` if a slot has none. Unlike `voters`, this leaves out a
   * master that has not yet learned that it was replaced.
   */
  get owners(): ReadonlySet<NodeIndex> {
    return (this.knownOwners ??= new Set(
      slotOwners(this.world, -1).ranges.map((one) => one.owner),
    ));
  }

  /** Whether the cluster bus works in both directions between two nodes. */
  canTalk(a: NodeIndex, b: NodeIndex): boolean {
    const { world, sideOf, talks } = this;
    const [one, other] = [sideOf[a] as number, sideOf[b] as number];
    const pair = one * sideOf.length + other;
    let isOpen = talks.get(pair);
    if (isOpen === undefined) {
      const [from, to] = [hostOf(world, one), hostOf(world, other)];
      isOpen = passesBothWays(world, from, to, 'bus');
      talks.set(pair, isOpen);
    }
    return isOpen;
  }

  /**
   * Number of masters with slots that a running node can reach, including itself but excluding
   * `without`.
   */
  votersSeenBy(from: NodeIndex, without: NodeIndex): number {
    const own = this.sideOf[from] as number;
    let count = this.reached.get(own);
    if (count === undefined) {
      count = 0;
      for (const [side, voters] of this.votersOfSide) if (this.canTalk(own, side)) count += voters;
      this.reached.set(own, count);
    }
    return count - (this.voters.has(without) && this.canTalk(from, without) ? 1 : 0);
  }
}

function countUp(counts: Map<number, number>, key: number): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

function hostOf({ processes }: World, node: NodeIndex): number {
  return processes[node]?.host ?? -1;
}

function sidesOf(world: World): readonly NodeIndex[] {
  const cuts = world.net.faults
    .filter(({ kind }) => kind === 'cut')
    .map(({ fromHosts, toHosts }) => [new Set(fromHosts), new Set(toHosts)] as const);
  const firsts = new Map<string, NodeIndex>();
  return everyNode(world).map((node) => {
    const host = hostOf(world, node);
    let key = world.hosts[host]?.isUp === false ? 'down' : '';
    for (const [from, to] of cuts) {
      // A host can be listed on both sides of a partition. It is then cut off from every other such
      // host, although it can still reach itself, so it must be put in a group of its own.
      if (from.has(host) && to.has(host)) key += `(${host})`;
      else key += from.has(host) ? 'f' : to.has(host) ? 't' : '-';
    }
    if (!firsts.has(key)) firsts.set(key, node);
    return firsts.get(key) as number;
  });
}
