/**
 * CLUSTER subcommands that assign and unassign slots manually.
 *
 * Source: redis 7.0.15, cluster.c, clusterCommand. Rules CC1-CC4 in cluster/SPEC.md.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { commandRow } from '../server/table/commandRow.ts';
import { database } from '../database/keyspaceSlice.ts';
import { countKeysInSlot } from '../database/slotKeys.ts';
import { configBool } from '../server/config.ts';
import type { Call, CommandSpec } from '../server/CommandSpec.ts';
import { printableArgument, wrongArity } from '../server/errors.ts';
import { OK, error, type ErrorReply, type Reply } from '../server/Reply.ts';
import { emit } from '../kernel/trace.ts';
import { cellOf, NONE, NodeFlag, processOf } from './BusTable.ts';
import { clusterOf } from './ClusterState.ts';
import { guarded, knownColumn } from './commandArgs.ts';
import { bumpConfigEpochWithoutConsensus } from './epochs.ts';
import { traceOwnedSlots } from './ownSlots.ts';
import { clusterSetMaster, isMaster } from './roles.ts';
import { broadcastPong } from './send.ts';
import { addSlot, delNodeSlots, delSlot } from './slots.ts';
import { optionOf, readInteger } from '../server/table/arguments.ts';
import { log, type ServerState } from '../server/ServerState.ts';
import { kit } from '../server/kit.ts';
import type { World } from '../kernel/World.ts';

const readSlot = (word: string | undefined): number | ErrorReply =>
  readInteger(word ?? '', 0, SLOT_COUNT - 1, 'ERR Invalid or out of range slot');

/** Parses a list of slots. All slots are parsed before any of them is checked for its owner. */
function listedSlots(call: Call, isAdding: boolean): Set<number> | ErrorReply {
  const slots: number[] = [];
  for (const word of call.argv.slice(2)) {
    const slot = readSlot(word);
    if (typeof slot !== 'number') return slot;
    slots.push(slot);
  }
  const named = new Set<number>();
  for (const slot of slots) {
    const refusal = nameSlot(call.server, named, slot, isAdding);
    if (refusal !== null) return refusal;
  }
  return named;
}

/** Parses inclusive slot ranges. Each range is checked before the next is parsed. */
function rangedSlots(call: Call, isAdding: boolean): Set<number> | ErrorReply {
  const { argv } = call;
  if (argv.length % 2 === 1) return wrongArity(`cluster|${(argv[1] as string).toLowerCase()}`);
  const named = new Set<number>();
  for (let at = 2; at < argv.length; at += 2) {
    const from = readSlot(argv[at]);
    if (typeof from !== 'number') return from;
    const to = readSlot(argv[at + 1]);
    if (typeof to !== 'number') return to;
    if (from > to)
      return error(`ERR start slot number ${from} is greater than end slot number ${to}`);
    for (let slot = from; slot <= to; slot++) {
      const refusal = nameSlot(call.server, named, slot, isAdding);
      if (refusal !== null) return refusal;
    }
  }
  return named;
}

/** Adds a slot to the set, or returns why it cannot be assigned or unassigned. */
function nameSlot(
  server: ServerState,
  named: Set<number>,
  slot: number,
  isAdding: boolean,
): ErrorReply | null {
  const isBound = clusterOf(server).owner[slot] !== NONE;
  if (isAdding && isBound) return error(`ERR Slot ${slot} is already busy`);
  if (!isAdding && !isBound) return error(`ERR Slot ${slot} is already unassigned`);
  if (named.has(slot)) return error(`ERR Slot ${slot} specified multiple times`);
  named.add(slot);
  return null;
}

type SlotReader = typeof listedSlots;

/** Assigns or unassigns the slots. If any slot is invalid, nothing changes. */
function changeSlots(call: Call, read: SlotReader, isAdding: boolean): Reply {
  const { world, server } = call;
  const slots = read(call, isAdding);
  if ('error' in slots) return slots;
  const cluster = clusterOf(server);
  for (const slot of slots) {
    cluster.importingFrom.delete(slot);
    if (isAdding) addSlot(world, server, cluster.myself, slot);
    else delSlot(world, server, slot);
  }
  if (isAdding)
    traceOwnedSlots(
      world,
      server,
      [...slots].toSorted((a, b) => a - b),
      NONE,
    );
  cluster.todo.updateState = cluster.todo.saveConfig = true;
  return OK;
}

function flushSlots(call: Call): Reply {
  if (database(call.server, 0).size > 0)
    return error('ERR DB must be empty to perform CLUSTER FLUSHSLOTS.');
  const cluster = clusterOf(call.server);
  delNodeSlots(call.world, call.server, cluster.myself);
  cluster.todo.updateState = cluster.todo.saveConfig = true;
  return OK;
}

const BAD_SETSLOT = error(
  'ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP',
);

function setSlot(call: Call): Reply {
  const { world, server, argv } = call;
  const cluster = clusterOf(server);
  if (!isMaster(world, server, cluster.myself))
    return error('ERR Please use SETSLOT only with masters.');
  const slot = readSlot(argv[2]);
  if (typeof slot !== 'number') return slot;
  const action = optionOf(argv[3] as string);
  if ((action === 'migrating' || action === 'importing') && argv.length === 5) {
    const refusal = openSlot(call, slot, action, argv[4] as string);
    if (refusal !== null) return refusal;
  } else if (action === 'stable' && argv.length === 4) {
    cluster.migratingTo.delete(slot);
    cluster.importingFrom.delete(slot);
  } else if (action === 'node' && argv.length === 5) {
    const refusal = assignSlot(call, slot, argv[4] as string);
    if (refusal !== null) return refusal;
  } else return BAD_SETSLOT;
  cluster.todo.saveConfig = cluster.todo.updateState = true;
  return OK;
}

/** SETSLOT MIGRATING and IMPORTING: opens a slot for migration between two nodes. */
function openSlot(
  call: Call,
  slot: number,
  action: 'migrating' | 'importing',
  id: string,
): ErrorReply | null {
  const { world, server } = call;
  const { owner, myself, migratingTo, importingFrom } = clusterOf(server);
  const isMine = owner[slot] === myself;
  if (action === 'migrating' && !isMine) return error(`ERR I'm not the owner of hash slot ${slot}`);
  if (action === 'importing' && isMine)
    return error(`ERR I'm already the owner of hash slot ${slot}`);
  const other = knownColumn(world, server, id);
  if (other === NONE) return error(`ERR I don't know about node ${printableArgument(id)}`);
  if (!isMaster(world, server, other)) return error('ERR Target node is not a master');
  const open = action === 'migrating' ? migratingTo : importingFrom;
  open.set(slot, other);
  emit(world, server.process, `slot.${action}`, { slot, other: processOf(world, other) });
  return null;
}

/** SETSLOT NODE: reassigns a slot in this node's table only. */
function assignSlot(call: Call, slot: number, id: string): ErrorReply | null {
  const { world, server } = call;
  const cluster = clusterOf(server);
  const column = knownColumn(world, server, id);
  if (column === NONE) return error(`ERR Unknown node ${printableArgument(id)}`);
  if (
    ((world.bus.flags[cellOf(world.bus, server.process, column)] as number) & NodeFlag.slave) !==
    0
  ) {
    return error('ERR Target node is not a master');
  }
  const previous = cluster.owner[slot] as number;
  const wasMine = previous === cluster.myself;
  const keys = countKeysInSlot(server, slot);
  if (wasMine && column !== cluster.myself && keys > 0) {
    return error(
      `ERR Can't assign hashslot ${slot} to a different node while I still hold keys for this hash slot.`,
    );
  }
  if (column !== previous) reportRelease(world, server, slot, previous);
  if (keys === 0) cluster.migratingTo.delete(slot);
  delSlot(world, server, slot);
  addSlot(world, server, column, slot);
  if (column === cluster.myself && !wasMine) traceOwnedSlots(world, server, [slot], previous);
  const isEmptied = world.bus.numSlots[cellOf(world.bus, server.process, cluster.myself)] === 0;
  if (
    wasMine &&
    column !== cluster.myself &&
    isEmptied &&
    configBool(server, 'cluster-allow-replica-migration')
  ) {
    const text = `Configuration change detected. Reconfiguring myself as a replica of ${id}`;
    log(world, server, 'warning', text);
    clusterSetMaster(world, server, column);
    cluster.todo.fsync = true;
  }
  if (column === cluster.myself && cluster.importingFrom.delete(slot)) {
    if (bumpConfigEpochWithoutConsensus(world, server))
      log(world, server, 'warning', `configEpoch updated after importing slot ${slot}`);
    broadcastPong(world, server, 'all');
  }
  return null;
}

/**
 * Emits the trace event for the end of a slot's migration. The event comes from the source or the
 * target node, whichever receives SETSLOT NODE first.
 */
function reportRelease(world: World, server: ServerState, slot: number, previous: number): void {
  const { myself, importingFrom } = clusterOf(server);
  if (previous === NONE || (previous !== myself && !importingFrom.has(slot))) return;
  const source = world.servers[processOf(world, previous)];
  if (source && !source.isReplica) kit.dataListener.onSlotReleased(world, source, slot);
}

export const slotCommands: readonly CommandSpec[] = [
  commandRow(
    'cluster|addslots',
    guarded((call) => changeSlots(call, listedSlots, true)),
  ),
  commandRow(
    'cluster|addslotsrange',
    guarded((call) => changeSlots(call, rangedSlots, true)),
  ),
  commandRow(
    'cluster|delslots',
    guarded((call) => changeSlots(call, listedSlots, false)),
  ),
  commandRow(
    'cluster|delslotsrange',
    guarded((call) => changeSlots(call, rangedSlots, false)),
  ),
  commandRow('cluster|flushslots', guarded(flushSlots)),
  commandRow('cluster|setslot', guarded(setSlot)),
];
