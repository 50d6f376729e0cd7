import { startInput } from '../../formats/setup/operationInputs.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import type { Move, Scene } from './Step.ts';

/** Returns the faults and operations of a move. Other moves have none. */
export function inputsOfMove({ nodes }: Scene, move: Move): readonly WorldInput[] {
  if (move.kind === 'kill') return move.nodes.map((node) => ({ type: 'node.kill', node }));
  if (move.kind === 'heal') return [{ type: 'link.heal', fault: 'all' }];
  if (move.kind === 'promote')
    return [startInput({ kind: 'promote', node: move.node, how: 'takeover' })];
  if (move.kind === 'demote')
    return [startInput({ kind: 'replicate', node: move.node, source: move.master })];
  if (move.kind !== 'isolate') return [];
  const to = [...nodes.keys()].filter((node) => node !== move.node);
  return [{ type: 'link.cut', from: [move.node], to, ways: 'both', clients: false }];
}
