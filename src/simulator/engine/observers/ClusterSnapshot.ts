/**
 * A snapshot of which nodes are running, which can vote, which master each replicates from, and
 * which can reach each other. It is computed once for each status update that is sent to the UI.
 * After a site failure this information is needed for hundreds of masters, and each lookup would
 * otherwise scan all pairs of nodes.
 */
import { isSentinel } from '../../../model/protocol/deployment.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { Electorate } from '../../../model/protocol/failover/Electorate.ts';
import type { ElectionFacts } from '../../../model/protocol/failover/judgeElection.ts';
import type { ClusterState } from '../cluster/ClusterState.ts';
import { quorum } from '../cluster/failureDetection/failure.ts';
import type { World } from '../kernel/World.ts';
import { clusterAt, everyNode, isAlive, isVoter, masterNodeOf } from '../topology/identity.ts';
import { slotOwners } from '../topology/slotOwners.ts';
import { reachabilityOf } from './reachability.ts';

export class ClusterSnapshot implements ElectionFacts {
  readonly world: World;
  /** The running nodes that can detect failures, vote or take over. */
  readonly running: readonly NodeIndex[];
  readonly voters: ReadonlySet<NodeIndex>;
  readonly electorate: Electorate;
  /** Each node's cluster state, or null if it is not in a cluster or has exited. */
  readonly clusters: readonly (ClusterState | null)[];
  /** For each node timeout in ms, the number of running nodes that use it. */
  readonly timeoutsMs = new Map<number, number>();
  /** Running nodes that flag some node as PFAIL or FAIL. */
  readonly suspicious: readonly NodeIndex[];
  /**
   * Running nodes, grouped by the master that they are configured to replicate from (-1 for none).
   */
  readonly followers: ReadonlyMap<NodeIndex, readonly NodeIndex[]>;
  private knownOwners: ReadonlySet<NodeIndex> | undefined;

  constructor(world: World) {
    this.world = world;
    this.running = everyNode(world).filter(
      (node) => isAlive(world, node) && !isSentinel(world.processes[node]),
    );
    this.voters = new Set(this.running.filter((node) => isVoter(world, node)));
    this.electorate = new Electorate(reachabilityOf(world), 'bus', this.voters);
    this.clusters = everyNode(world).map((node) => clusterAt(world, node));
    this.suspicious = this.running.filter((node) => {
      const cluster = this.clusters[node];
      return cluster && cluster.pfailFlags + cluster.failTimeMs.size > 0;
    });
    for (const cluster of this.clusters)
      if (cluster !== null) countUp(this.timeoutsMs, cluster.nodeTimeoutMs);
    this.followers = Map.groupBy(this.running, (node) => masterNodeOf(world, node));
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

  isRunning(node: NodeIndex): boolean {
    return isAlive(this.world, node);
  }

  votesNeededBy(candidate: NodeIndex): number {
    return quorum(this.clusters[candidate]?.size ?? 1);
  }
}

function countUp(counts: Map<number, number>, key: number): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
