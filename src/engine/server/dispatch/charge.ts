/**
 * Adds the variable part of a command's simulated CPU time, which grows with the data that the
 * command touches.
 *
 * Costs are multiples of the cost of a small command, which is about 1 µs. They were measured on
 * Redis 7.0.15 with a million keys and with collections of 200,000 elements. KEYS takes 0.15 µs per
 * key and 0.3 µs per match, SCAN 0.7 µs per key, and FLUSHALL 0.4 µs per key. DEL takes 0.17 µs per
 * element for a set, 0.1 µs for a sorted set, 0.27 µs for a hash and almost nothing for a list.
 */
import type { Value } from '../../keyspace/Entry.ts';
import { Hash } from '../../keyspace/Hash.ts';
import { SetValue } from '../../keyspace/SetValue.ts';
import { SortedSet } from '../../keyspace/SortedSet.ts';
import { Stream } from '../../keyspace/stream/Stream.ts';
import { machineProfile } from '../MachineProfile.ts';
import type { ServerState } from '../ServerState.ts';

/**
 * Charges the server simulated CPU time for reading or writing this many bytes. The rate is the
 * same as for the bytes of a command.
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
 * Charges the server simulated CPU time for visiting `count` elements, fields or members, on top of
 * the command's fixed cost.
 */
export function chargeElements(server: ServerState, count: number): void {
  server.cpuUs += count * ELEMENT_COST * machineProfile(server.machine).commandUs;
}

/** Adds simulated CPU time to the server, given as a multiple of the cost of one small command. */
export function charge(server: ServerState, commands: number): void {
  server.cpuUs += commands * machineProfile(server.machine).commandUs;
}

const FREED_ELEMENT_COST = 0.17;

/**
 * Charges the server simulated CPU time for freeing a value in the main thread. Only hash tables
 * and streams take measurable time, because they are freed piece by piece.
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
