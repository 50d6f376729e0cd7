/**
 * Emits trace events for the slots that a node acquires, with their previous owner. Other nodes
 * emit `slots.taken` when they learn of the change.
 */
import { emit } from '../../kernel/trace.ts';
import type { World } from '../../kernel/World.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { processOf } from '../nodeTable/BusTable.ts';
import type { TransferReason } from '../../../protocol/causes/records.ts';
import { recordTransfer } from './transfers.ts';

/**
 * Records and traces slots that this node has acquired.
 *
 * @param slots the slots, in ascending order
 * @param from node-table index of the previous owner, or `NONE` if the slots were unassigned
 */
export function traceOwnedSlots(
  world: World,
  server: ServerState,
  slots: readonly number[],
  from: number,
  reason: TransferReason,
): void {
  if (slots.length === 0) return;
  const facts = { from: processOf(world, from), slots: slots.length, ranges: rangesText(slots) };
  const command = reason === 'setslot' && { command: 'CLUSTER SETSLOT' };
  recordTransfer(world, facts.from, server.process, reason);
  emit(world, server.process, 'slots.owned', { ...facts, reason, ...command });
}

/** Formats slots as comma-separated ranges, as redis-cli and nodes.conf do: `0-5460,7000`. */
function rangesText(slots: readonly number[]): string {
  const ranges: string[] = [];
  for (let at = 0; at < slots.length; at++) {
    const from = slots[at] as number;
    while (slots[at + 1] === (slots[at] as number) + 1) at++;
    const to = slots[at] as number;
    ranges.push(from === to ? String(from) : `${from}-${to}`);
  }
  return ranges.join(',');
}
