/** The story while slots change hands, or after a program left one half-way. */
import type { OpenSlot, OperatorView } from '../../protocol/SlotMigration.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';

export interface SlotMove {
  readonly source: NodeIndex;
  readonly target: NodeIndex;
  readonly slot: number;
}

export interface MoveTopic {
  readonly code: 'moving' | 'leftOpen';
  readonly move: SlotMove;
}

/** Null = all slots are closed, and nobody moves any. */
export function tellMove(
  operators: readonly OperatorView[],
  openSlots: readonly OpenSlot[],
): MoveTopic | null {
  const atWork = operators.findLast(({ state }) => state !== 'ended');
  if (atWork !== undefined) {
    const move = nextMove(atWork);
    return move && { code: 'moving', move };
  }
  for (const open of openSlots) {
    const move = moveOf(open);
    if (move !== null) return { code: 'leftOpen', move };
  }
  return null;
}

/** The source and the target of an open slot; null = nobody says so any more. */
export function moveOf({ slot, sides }: OpenSlot): SlotMove | null {
  const side =
    sides.find(({ state, other }) => state === 'migrating' && other >= 0) ??
    sides.find(({ state, other }) => state === 'importing' && other >= 0);
  if (side === undefined) return null;
  return side.state === 'migrating'
    ? { source: side.node, target: side.other, slot }
    : { source: side.other, target: side.node, slot };
}

/** Between whom the first slot that is still to go will move. */
function nextMove({ transfers, done }: OperatorView): SlotMove | null {
  let before = 0;
  for (const { first, last, source, target } of transfers) {
    const slot = first + done - before;
    if (slot <= last) return { source, target, slot };
    before += last - first + 1;
  }
  return null;
}
