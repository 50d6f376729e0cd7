/** The statement about a slot migration that is running or was left incomplete. */
import {
  findNextMove,
  type OpenSlot,
  type OperatorView,
  type SlotMove,
} from '../../protocol/SlotMigration.ts';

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
    const move = findNextMove(atWork.transfers, atWork.done);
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
