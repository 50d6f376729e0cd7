/** The outcome of an operator's program, in a copy of the world that only it was run in. */
import type { Foresight } from '../../protocol/messages.ts';
import type { SlotTransfer } from '../../protocol/SlotMigration.ts';
import { dumpPayload } from '../commands/dump/dump.ts';
import { countKeysInSlot, keysInSlot } from '../database/slotKeys.ts';
import { database } from '../database/keyspaceSlice.ts';
import type { World } from '../kernel/World.ts';
import type { ServerState } from '../server/ServerState.ts';
import { slotSides } from './openSlots.ts';
import { operatorViews } from './operatorViews.ts';

/** Values that are weighed; of more, these stand for all. */
const WEIGHED_MAX = 2_000;

/**
 * To be asked of such a copy only: weighing values takes time of the servers that hold them.
 *
 * @param slots of which it tells who has them now
 */
export function operatorFate(
  world: World,
  console: number,
  slots: readonly number[],
): Omit<Foresight, 'text' | 'lastsUs' | 'isOver'> {
  const view = operatorViews(world).findLast((one) => one.console === console);
  const transfers = view?.transfers ?? [];
  return {
    transfers,
    ...weigh(world, transfers),
    answers: view?.answers ?? null,
    slots: slots.map((slot) => ({ slot, sides: slotSides(world, slot) })),
  };
}

/** Keys of the slots that moved, and what their values are as MIGRATE sends them. */
function weigh(
  world: World,
  transfers: readonly SlotTransfer[],
): { readonly keys: number; readonly bytes: number } {
  let keys = 0;
  let weighed = 0;
  let bytes = 0;
  for (const { first, last, source, target } of transfers) {
    for (let slot = first; slot <= last; slot++) {
      for (const node of [source, target]) {
        const server = world.servers[node];
        if (!server) continue;
        keys += countKeysInSlot(server, slot);
        const some = keysInSlot(server, slot, WEIGHED_MAX - weighed);
        weighed += some.length;
        for (const key of some) bytes += bytesOf(server, key);
      }
    }
  }
  return { keys, bytes: weighed === 0 ? 0 : Math.round((bytes / weighed) * keys) };
}

function bytesOf(server: ServerState, key: string): number {
  const entry = database(server, 0).get(key);
  return entry === undefined ? 0 : key.length + (dumpPayload(server, entry.value)?.length ?? 0);
}
