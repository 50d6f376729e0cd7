/**
 * Emits trace events for the slots that a node acquires, with their previous owner. Other nodes
 * emit `slots.taken` when they learn of the change.
 */
import { emit } from '../../kernel/trace.ts';
import type { World } from '../../kernel/World.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { processOf } from '../nodeTable/BusTable.ts';

/**
 * Emits a trace event for slots that this node has acquired.
 *
 * @param slots the slots, in ascending order
 * @param from node-table index of the previous owner, or `NONE` if the slots were unassigned
 * @param command the command that took the slots regardless of the previous owner's keys
 */
export function traceOwnedSlots(
  world: World,
  server: ServerState,
  slots: readonly number[],
  from: number,
  command?: 'CLUSTER SETSLOT',
): void {
  if (slots.length === 0) return;
  const facts = { from: processOf(world, from), slots: slots.length, ranges: rangesText(slots) };
  emit(world, server.process, 'slots.owned', { ...facts, ...(command && { command }) });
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
