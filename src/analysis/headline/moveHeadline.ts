/** The statement about a slot migration that is running or was left incomplete. */
import type { OpenSlot, OperatorView } from '../../protocol/SlotMigration.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';

export interface SlotMove {
  readonly source: NodeIndex;
  readonly target: NodeIndex;
  readonly slot: number;
}

export interface MoveStatement {
  readonly kind: 'moving' | 'leftOpen';
  readonly move: SlotMove;
}

/**
 * Returns the statement about a slot migration, or null if no slot is open and no migration is
 * running.
 */
export function migrationStatement(
  operators: readonly OperatorView[],
  openSlots: readonly OpenSlot[],
): MoveStatement | null {
  const atWork = operators.findLast(({ state }) => state !== 'ended');
  if (atWork !== undefined) {
    const move = nextMove(atWork);
    return move && { kind: 'moving', move };
  }
  for (const open of openSlots) {
    const move = moveOf(open);
    if (move !== null) return { kind: 'leftOpen', move };
  }
  return null;
}

/** Returns the source and target of an open slot, or null if no node records them any more. */
export function moveOf({ slot, sides }: OpenSlot): SlotMove | null {
  const side =
    sides.find(({ state, other }) => state === 'migrating' && other >= 0) ??
    sides.find(({ state, other }) => state === 'importing' && other >= 0);
  if (side === undefined) return null;
  return side.state === 'migrating'
    ? { source: side.node, target: side.other, slot }
    : { source: side.other, target: side.node, slot };
}

/** Returns the source and target of the next slot to migrate. */
function nextMove({ transfers, done }: OperatorView): SlotMove | null {
  let before = 0;
  for (const { first, last, source, target } of transfers) {
    const slot = first + done - before;
    if (slot <= last) return { source, target, slot };
    before += last - first + 1;
  }
  return null;
}
