/**
 * Decides which masters are current, and what has become of the others. In a cluster, the claim with the
 * greatest config epoch decides. Under Sentinel, the newest configuration does. Otherwise, the running
 * master that was promoted last is current.
 */
import { holdsData } from '../../../../model/protocol/deployment.ts';
import type { Standing } from '../../../../model/protocol/Ownership.ts';
import { CLUSTER_GROUP, deploymentGroupOf } from '../../kernel/Deployment.ts';
import type { World } from '../../kernel/World.ts';
import { nodeAt } from '../../sentinel/addresses.ts';
import { everyNode, isAlive, ownCell } from '../../topology/identity.ts';
import type { SlotMap } from '../../topology/SlotMap.ts';
import { isRecognised, slotClaims, strongestClaims } from '../../topology/slotOwners.ts';
import { latestTerm, promotedTerm } from '../roleTerms.ts';
import { listNamedMasters } from './namedMasters.ts';
import { newestSavedMasters, unannouncedMasters } from './unannouncedMasters.ts';
import { dataShardOf, presentShardOf } from '../../kernel/Shards.ts';

/** The ownership at one point in time. It must not be used after the simulation state changes. */
export class Ownership {
  /** The cluster nodes that claim slots, or did when they stopped. */
  readonly slotClaimants: readonly number[];
  /** For each slot, the node whose claim takes precedence. Outside a cluster, no slot has an owner. */
  readonly owners: SlotMap;
  /** The nodes that the Sentinels name as masters. They may have stopped or become replicas since. */
  readonly named: readonly number[];
  /** The masters that only stopped processes name. */
  readonly unannounced: readonly number[];
  private readonly world: World;
  private known: ReadonlyMap<number, Standing> | undefined;

  /** @param successors masters that prevail, although no running process knows of them */
  constructor(world: World, successors: readonly number[] = []) {
    this.world = world;
    const claims = slotClaims(world);
    this.slotClaimants = claims.map(({ node }) => node);
    this.owners = strongestClaims(
      world,
      claims,
      (claim) => successors.includes(claim.node) || isRecognised(world, claim),
    );
    const saved = newestSavedMasters(world);
    const succeeded = new Set(successors.map((node) => dataShardOf(world, node)));
    this.named = [
      ...listNamedMasters(world, saved).filter((node) => !succeeded.has(dataShardOf(world, node))),
      ...successors.filter((node) => ownCell(world, node) < 0),
    ];
    this.unannounced = successors.length > 0 ? [] : unannouncedMasters(world, saved);
  }

  /** The standing of each node that acts as a master, or did when it stopped. */
  get standings(): ReadonlyMap<number, Standing> {
    return (this.known ??= new Map([...this.rankSlotClaimants(), ...this.rankStandalone()]));
  }

  isCurrent(node: number): boolean {
    return this.named.includes(node) || this.standings.get(node) === 'current';
  }

  /** The node that the Sentinels name as the master of a shard, or -1. */
  namedIn(shard: number): number {
    return this.named.findLast((node) => dataShardOf(this.world, node) === shard) ?? -1;
  }

  private rankSlotClaimants(): readonly (readonly [number, Standing])[] {
    const { world } = this;
    const current = new Set(this.owners.ranges.map(({ owner }) => owner));
    const taken = new Set([...current].map((node) => presentShardOf(world, node)));
    return this.slotClaimants.map((node) => {
      if (current.has(node)) return [node, 'current'];
      if (this.unannounced.includes(node)) return [node, 'unannounced'];
      return [node, taken.has(presentShardOf(world, node)) ? 'replaced' : 'rival'];
    });
  }

  private rankStandalone(): readonly (readonly [number, Standing])[] {
    const { world } = this;
    const standalone = everyNode(world).filter((node) => {
      const process = world.processes[node];
      if (!holdsData(process) || process?.isRemoved || ownCell(world, node) >= 0) return false;
      // A cluster node that has lost its nodes.conf has no ID until its next start.
      return deploymentGroupOf(world, node) !== CLUSTER_GROUP && latestTerm(world, node)?.isMaster;
    });
    const byShard = Map.groupBy(standalone, (node) => presentShardOf(world, node));
    return [...byShard].flatMap(([shard, masters]) =>
      this.namedIn(shard) < 0
        ? rankUnmonitored(world, masters)
        : masters.map((node) => [node, this.standingUnderSentinel(node)] as const),
    );
  }

  private standingUnderSentinel(node: number): Standing {
    const { world } = this;
    if (this.named.includes(node)) return 'current';
    if (this.unannounced.includes(node)) return 'unannounced';
    const isBeingPromoted = world.servers.some((server) =>
      server?.sentinel?.masters.some(
        ({ promoted }) => promoted && nodeAt(world, promoted) === node,
      ),
    );
    if (isBeingPromoted) return 'promoted';
    const last = [...world.ledger.terms.known.values()].findLast(
      ({ process, promotion }) => promotion && (process === node || promotion.replaced === node),
    );
    return last?.promotion?.replaced === node ? 'replaced' : 'unnamed';
  }
}

/** A master that is down gives way to any running one. */
function rankUnmonitored(
  world: World,
  masters: readonly number[],
): readonly (readonly [number, Standing])[] {
  const running = masters.filter((node) => isAlive(world, node));
  const [promoted] = running
    .flatMap((node) => promotedTerm(world, node) ?? [])
    .toSorted((a, b) => b.number - a.number);
  return masters.map((node) => {
    if (world.servers[node] === null) return [node, running.length > 0 ? 'replaced' : 'current'];
    return [node, promoted === undefined || promoted.process === node ? 'current' : 'rival'];
  });
}
