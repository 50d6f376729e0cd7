/** Checks that a fault's node is in a state that the fault applies to. */
import { FAULT_ROWS } from '../../protocol/faults/faults.table.ts';
import { NEEDS, type Need, type NodeState } from '../../protocol/faults/FaultRow.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';

/** @returns the node's state and what to do about it; null = the fault can be applied */
export function stateError(
  input: WorldInput,
  nodes: readonly { readonly port: number; readonly state: NodeState }[],
): string | null {
  const needs = Object.entries(FAULT_ROWS).find(([type]) => type === input.type)?.[1].needs;
  const node = 'node' in input ? nodes[input.node] : undefined;
  if (needs === undefined || node === undefined) return null;
  const states: readonly NodeState[] = NEEDS[needs];
  if (states.includes(node.state)) return null;
  return `node ${node.port} is ${node.state}; ${adviceOn(node.state, needs)}`;
}

/** The way to the state that is needed from the one that it is in. */
function adviceOn(state: NodeState, needs: Need): string {
  if (needs === 'unpowered')
    return state === 'dead' ? 'it has power, and RESTART starts it' : 'it has power';
  if (state === 'off') return 'POWERON gives the power back';
  if (state === 'dead') return 'RESTART starts a dead node, POWERON one without power';
  if (needs === 'dead') return 'only files of a dead node can be damaged, so KILL it first';
  return needs === 'paused' ? 'only a paused node can be resumed' : 'RESUME lets it go on';
}
