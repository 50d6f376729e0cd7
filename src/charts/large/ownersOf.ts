/**
 * Returns the Cluster masters with a valid claim to their slots. A replaced master keeps claiming
 * its slots until it learns of the failover.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { NodeField } from '../../protocol/Frame.ts';
import type { FailoverPhases } from '../../protocol/Summary.ts';
import type { NodeFields } from './NodeFields.ts';
import type { LargeCluster } from './groupLargeCluster.ts';

export function ownersOf(
  { cards }: LargeCluster,
  nodes: NodeFields,
  failovers: readonly FailoverPhases[],
): readonly number[] {
  const claiming = nodes.all.filter((node) => nodes.isMaster(node) && nodes.slots(node) > 0);
  if (claiming.reduce((sum, node) => sum + nodes.slots(node), 0) <= SLOT_COUNT) return claiming;
  const epochOf = (node: number): number => nodes.read(node, NodeField.configEpoch);
  const won = failovers.filter(({ outcome }) => outcome === 'won');
  const beaten = new Set(
    won.filter(({ master, epoch }) => epochOf(master) < epoch).map(({ master }) => master),
  );
  // Map each promoted replica to the master that it replaced, because after replica migration it
  // can be promoted in a shard other than its original one.
  const previous = new Map(won.map(({ winner, master }) => [winner, master]));
  const shardOf = (node: number): number | undefined => cards[previous.get(node) ?? node]?.shard;
  const greatest = new Map<number | undefined, number>();
  for (const node of claiming)
    greatest.set(shardOf(node), Math.max(epochOf(node), greatest.get(shardOf(node)) ?? 0));
  const isBeaten = (node: number): boolean =>
    beaten.has(node) || epochOf(node) < (greatest.get(shardOf(node)) ?? 0);
  return claiming.filter((node) => nodes.isOut(node) || !isBeaten(node));
}
