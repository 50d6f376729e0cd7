/**
 * Adds up the CPU time and the traffic of each hash slot, for CLUSTER SLOT-STATS. The CPU time is
 * that of the load meter and of INFO commandstats. A server that counts does not use the fast path
 * for simple commands. Source: valkey 9.1.0, cluster_slot_stats.c. Rules SU2-SU4 in cluster/SPEC.md.
 */
import { keySlot } from '../../keyspace/keySlot.ts';
import type { Client } from '../clients/Client.ts';
import { commandBytes, type Command } from '../dispatch/Command.ts';
import { channelPositions, keyPositions } from '../dispatch/commandKeys.ts';
import type { CommandSpec } from '../dispatch/CommandSpec.ts';
import type { ServerState } from '../ServerState.ts';
import { tablesOf } from '../tables.ts';

export type SlotCounter = 'cpuUs' | 'bytesIn' | 'bytesOut';

export interface SlotUsage {
  /** The enabled groups of metrics: `cpu`, `net` and `mem`. */
  groups: readonly string[];
  readonly slots: Map<number, Record<SlotCounter, number>>;
  /** The top-level command that is being handled. Its slot is -1 if it has none. */
  request: { slot: number; readonly outputBytesBefore: number } | null;
}

declare module '../ServerState.ts' {
  interface ServerSlices {
    /** Absent until cluster-slot-stats-enabled is turned on. */
    slotUsage?: SlotUsage;
  }
}

const MULTI_BYTES = 15;

export function isCountingSlots({ slotUsage }: ServerState): boolean {
  return slotUsage !== undefined && slotUsage.groups.length > 0;
}

export function addSlotUsage(
  { slotUsage }: ServerState,
  slot: number,
  counter: SlotCounter,
  amount: number,
): void {
  if (slot < 0 || slotUsage?.groups.includes(counter === 'cpuUs' ? 'cpu' : 'net') !== true) return;
  const counters = slotUsage.slots.get(slot) ?? { cpuUs: 0, bytesIn: 0, bytesOut: 0 };
  counters[counter] += amount;
  slotUsage.slots.set(slot, counters);
}

/** The slot of a command's keys or shard channels, or -1 if there is not exactly one. */
export function slotOfCommand(spec: CommandSpec, argv: readonly string[]): number {
  const positions = [...keyPositions(spec, argv), ...channelPositions(spec, argv)];
  const [first = -1, ...others] = positions.map((at) => keySlot(argv[at] ?? ''));
  return others.every((slot) => slot === first) ? first : -1;
}

export function beginSlotRequest({ slotUsage }: ServerState, client: Client, slot: number): void {
  if (slotUsage !== undefined) slotUsage.request = { slot, outputBytesBefore: client.outputBytes };
}

/** A script's request belongs to the slot that the script accesses. */
export function setRequestSlot({ slotUsage }: ServerState, slot: number): void {
  if (slotUsage?.request) slotUsage.request.slot = slot;
}

/** Counts the CPU time and the reply of the current request, which has been executed. */
export function countSlotCall(server: ServerState, client: Client, durationUs: number): void {
  const request = server.slotUsage?.request;
  if (!request || client.blocked !== null) return;
  const replyBytes = Math.max(0, client.outputBytes - request.outputBytesBefore);
  addSlotUsage(server, request.slot, 'cpuUs', durationUs);
  addSlotUsage(server, request.slot, 'bytesOut', replyBytes);
}

/** Counts the size of the current request, also if it was queued or rejected. */
export function endSlotRequest(server: ServerState, client: Client, command: Command): void {
  const { slotUsage } = server;
  if (!slotUsage?.request) return;
  const { slot } = slotUsage.request;
  slotUsage.request = null;
  if (client.blocked !== null) return;
  const bytes =
    command.isInline === true && client.kind !== 'master'
      ? command.argv.join(' ').length + 2
      : command.bytes;
  addSlotUsage(server, slot, 'bytesIn', bytes + (client.lastCommand === 'exec' ? MULTI_BYTES : 0));
}

/** Counts a blocked command whose wait ends with a reply of this size. */
export function countSlotWait(server: ServerState, { blocked }: Client, replyBytes: number): void {
  const spec = tablesOf(server).commands.get(blocked?.call?.name ?? '');
  if (!blocked?.call || spec === undefined) return;
  const { argv, us } = blocked.call;
  const slot = slotOfCommand(spec, argv);
  addSlotUsage(server, slot, 'cpuUs', us);
  addSlotUsage(server, slot, 'bytesIn', commandBytes(argv));
  addSlotUsage(server, slot, 'bytesOut', replyBytes);
}
