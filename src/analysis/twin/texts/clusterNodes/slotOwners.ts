import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import type { NodeLine } from './NodeLine.ts';

/** The line that claims each slot. The index is the slot. */
export type SlotOwners = (NodeLine | undefined)[];

export function slotOwners(nodes: readonly NodeLine[]): SlotOwners {
  const owners: SlotOwners = [];
  owners.length = SLOT_COUNT;
  for (const node of nodes)
    for (const [first, last] of node.slots) owners.fill(node, first, last + 1);
  return owners;
}
