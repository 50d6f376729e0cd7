/**
 * The cost of a command beyond its fixed cost: work that grows with the data it touches.
 *
 * The unit is the cost of a small command, about 1 µs. Measured on 7.0.15 with a million keys and
 * 200,000 elements: KEYS takes 0.15 µs per key and 0.3 per match, SCAN 0.7 and FLUSHALL 0.4. DEL
 * takes 0.17 per element for a set, 0.1 for a sorted set, 0.27 for a hash and almost nothing for a
 * list.
 */
import type { Value } from '../keyspace/Entry.ts';
import { Hash } from '../keyspace/Hash.ts';
import { SetValue } from '../keyspace/SetValue.ts';
import { SortedSet } from '../keyspace/SortedSet.ts';
import { Stream } from '../keyspace/stream/Stream.ts';
import { machineProfile } from './MachineProfile.ts';
import type { ServerState } from './ServerState.ts';

/**
 * Charges CPU time for bytes that are read or written once, at the same rate as the bytes of a
 * command.
 */
export function chargeBytes(server: ServerState, bytes: number): void {
  server.cpuUs += (bytes * machineProfile(server.machine).perKilobyteUs) / 1024;
}

/**
 * The cost of visiting or returning one element, as a fraction of a command's cost. LRANGE of 600
 * elements takes about ten times as long as GET.
 */
const ELEMENT_COST = 0.015;

/**
 * Charges CPU time for the elements, fields or members that a command visits beyond the first few.
 */
export function chargeElements(server: ServerState, count: number): void {
  server.cpuUs += count * ELEMENT_COST * machineProfile(server.machine).commandUs;
}

/** Charges the CPU time of the given number of small commands. */
export function charge(server: ServerState, commands: number): void {
  server.cpuUs += commands * machineProfile(server.machine).commandUs;
}

const FREED_ELEMENT_COST = 0.17;

/**
 * Charges CPU time for freeing a value in the main thread. A hash table is freed element by
 * element.
 */
export function chargeFreeing(server: ServerState, value: Value): void {
  const isTable =
    (value instanceof Hash || value instanceof SetValue || value instanceof SortedSet) &&
    value.table !== null;
  if (isTable) charge(server, value.size * FREED_ELEMENT_COST);
  if (!(value instanceof Stream)) return;
  charge(server, value.nodes.size * FREED_ELEMENT_COST);
  value.groups.each(({ pending }) => charge(server, pending.size * FREED_ELEMENT_COST));
}
