import type { SlotTransfer } from '../../protocol/SlotMigration.ts';
import { endpointAt, nodeAt } from '../connections/endpoints.ts';
import type { World } from '../kernel/World.ts';
import type { Member } from './Member.ts';
import type { PlannedMove } from './Program.ts';

/** Groups planned slot moves into ranges of consecutive slots, keeping their order. */
export function slotTransfers(world: World, moves: readonly PlannedMove[]): SlotTransfer[] {
  const nodeOf = ({ ip, port }: Member): number =>
    nodeAt(world, endpointAt(world.clients, ip, port));
  const transfers: SlotTransfer[] = [];
  let first = 0;
  for (const [at, { slot, source, target }] of moves.entries()) {
    const next = moves[at + 1];
    const isNeighbour = next?.slot === slot + 1 && next.source === source && next.target === target;
    if (isNeighbour) continue;
    const start = (moves[first] as PlannedMove).slot;
    transfers.push({ first: start, last: slot, source: nodeOf(source), target: nodeOf(target) });
    first = at + 1;
  }
  return transfers;
}
