/**
 * The record of which shard each node belongs to, and of each shard's masters. A shard's ID is a number
 * that does not depend on its slots or its master: a shard can have no master, or two.
 * `observers/shards` keeps this record, and no simulated server reads it.
 */
import { FEW_NODES_MAX } from '../../../model/protocol/Frame.ts';
import type { World } from './World.ts';

/** Three facts about a node. Each is -1 for a Sentinel. */
export interface Membership {
  /**
   * The shard in which the setup placed the node. It gives the node its name and its place in the
   * picture. If the user builds the deployment from separate servers, it follows `present`.
   */
  original: number;
  /** The shard of which the node is a member. A replica joins the shard of its master. */
  present: number;
  /**
   * The shard whose data the node holds, or is going to load in its next sync. It differs from
   * `present` if a replica follows a spare server, which is not a part of the deployment.
   */
  data: number;
  /** The node from which it last replicated, or -1 if it was last a master. */
  source: number;
  /**
   * When the node became a master, or -1 if it was not one when it last ran. A cluster node counts
   * as a master only while it claims slots.
   */
  masterSinceUs: number;
}

/** A period in which a node was a master of a shard. It continues while that node is down. */
export interface MasterPeriod {
  readonly node: number;
  readonly fromUs: number;
  /** Infinity until the node becomes a replica, loses its slots, leaves the shard or is removed. */
  toUs: number;
  /** `start` is the process's first start, and `boot` is a restart as a master. */
  readonly began: 'start' | 'boot' | 'promoted';
  /** The master that its promotion replaced, or -1. */
  readonly replaced: number;
}

export interface Shards {
  readonly nodes: Membership[];
  /** For each shard, its masters in the order in which they began. */
  readonly successions: MasterPeriod[][];
}

declare module './World.ts' {
  interface World {
    shards: Shards;
  }
}

export function createMembership(shard: number): Membership {
  return { original: shard, present: shard, data: shard, source: -1, masterSinceUs: -1 };
}

export function originalShardOf({ shards }: World, node: number): number {
  return shards.nodes[node]?.original ?? -1;
}

export function presentShardOf({ shards }: World, node: number): number {
  return shards.nodes[node]?.present ?? -1;
}

export function dataShardOf({ shards }: World, node: number): number {
  return shards.nodes[node]?.data ?? -1;
}

/** Like `dataShardOf`, but a Sentinel or an unknown node stands for the first shard. */
export function followedShard(world: World, node: number): number {
  return Math.max(0, dataShardOf(world, node));
}

/** Returns a test for the nodes that observers describe: all, or in a large run those of a few shards. */
export function inFollowedShards(
  world: World,
  followed: readonly number[],
): (node: number) => boolean {
  if (world.servers.length <= FEW_NODES_MAX) return () => true;
  const shards = new Set(followed.map((node) => followedShard(world, node)));
  return (node) => shards.has(dataShardOf(world, node));
}

/**
 * The shard of which a node was a master at a past time, or had last been by then. For a node that had
 * never been a master, it is the present shard.
 */
export function shardLedAt({ nodes, successions }: Shards, node: number, atUs: number): number {
  const present = nodes[node]?.present ?? -1;
  const lastPeriodIn = (shard: number): MasterPeriod | undefined =>
    successions[shard]?.findLast((one) => one.node === node && one.fromUs <= atUs);
  if ((lastPeriodIn(present)?.toUs ?? -1) > atUs) return present;
  let [found, foundUs] = [present, -1];
  for (const shard of successions.keys()) {
    const fromUs = lastPeriodIn(shard)?.fromUs ?? -1;
    if (fromUs > foundUs) [found, foundUs] = [shard, fromUs];
  }
  return found;
}
