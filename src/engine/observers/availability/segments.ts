/** Divides the slots into segments, in each of which the same nodes claim every slot. */
import { SLOT_COUNT } from '../../../base/slotCount.ts';
import { segmentOf, type Segment } from '../../clients/AvailabilityState.ts';
import { NONE } from '../../cluster/nodeTable/BusTable.ts';
import type { ClusterState } from '../../cluster/ClusterState.ts';
import { rangesOfSet } from '../../cluster/slots/slotSets.ts';
import type { World } from '../../kernel/World.ts';
import { ownCell } from '../../topology/identity.ts';

/** A node's own slots, as pairs of the first slot and the slot after the last. */
export function claimsOf(world: World, cluster: ClusterState, slotSet: number): readonly number[] {
  if (slotSet !== NONE) return rangesOfSet(world.bus.sets, slotSet);
  const { owner, myself } = cluster;
  const claims: number[] = [];
  for (let slot = owner.indexOf(myself); slot >= 0; slot = owner.indexOf(myself, slot)) {
    claims.push(slot);
    while (slot < SLOT_COUNT && owner[slot] === myself) slot++;
    claims.push(slot);
  }
  return claims;
}

/** Builds the segments for the nodes' current claims. Each slot stays in its shard. */
export function rebuildSegments(world: World): readonly Segment[] {
  const { segments, nodes } = world.availability;
  const epochOf = (node: number): number => world.bus.configEpoch[ownCell(world, node)] ?? 0;
  const owners = [...nodes.keys()].filter((node) => nodes[node]?.claims.length !== 0);
  const starts = new Set(segments.map(({ first }) => first));
  for (const node of owners) for (const slot of nodes[node]?.claims ?? []) starts.add(slot);
  const bounds = Int32Array.from(starts.add(SLOT_COUNT)).toSorted();
  const pieces = Array.from(bounds.subarray(0, -1), (first, at) => ({
    first,
    last: (bounds[at + 1] as number) - 1,
    shard: segmentOf(segments, first).shard,
    nodes: [] as number[],
  }));
  for (const node of owners) {
    const claims = nodes[node]?.claims ?? [];
    for (let at = 0; at < claims.length; at += 2)
      for (let slot = claims[at] as number; slot < (claims[at + 1] as number);) {
        const piece = segmentOf(pieces, slot) as (typeof pieces)[number];
        piece.nodes.push(node);
        slot = piece.last + 1;
      }
  }
  for (const piece of pieces) piece.nodes.sort((a, b) => epochOf(b) - epochOf(a));
  return joinEqual(pieces);
}

function joinEqual(pieces: readonly Segment[]): readonly Segment[] {
  const joined: Segment[] = [];
  for (const piece of pieces) {
    const last = joined.at(-1);
    if (last?.shard === piece.shard && last.nodes.join() === piece.nodes.join())
      joined[joined.length - 1] = { ...last, last: piece.last };
    else joined.push(piece);
  }
  return joined;
}
