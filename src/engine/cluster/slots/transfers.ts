/**
 * Records why each master got slots from each other node. A heartbeat carries only the claim and its
 * epoch, so the trace of a node that loses a slot takes the reason from here.
 */
import type { SlotTransferRecord, TransferReason } from '../../../protocol/causes/records.ts';
import type { World } from '../../kernel/World.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { cellOf, NodeFlag, NONE, processOf } from '../nodeTable/BusTable.ts';
import { ownedRanges, type OwnedRange } from './ownedRanges.ts';

export function recordTransfer(
  world: World,
  from: number,
  to: number,
  reason: TransferReason,
): void {
  world.slotTransfers.set(`${from} ${to}`, { reason, atUs: world.nowUs });
}

/** Without a record, the two masters got their slots independently, and only the epochs decide. */
export function transferBetween(world: World, from: number, to: number): SlotTransferRecord {
  return world.slotTransfers.get(`${from} ${to}`) ?? { reason: 'newerEpoch', atUs: world.nowUs };
}

/**
 * Records a merge if two nodes that are meeting assign a slot to different masters, and neither knows
 * the other's master.
 */
export function recordMeeting(world: World, server: ServerState, sender: number): void {
  const peer = world.servers[processOf(world, sender)];
  if (!peer?.cluster) return;
  const knows = ({ process }: ServerState, column: number): boolean =>
    ((world.bus.flags[cellOf(world.bus, process, column)] as number) & NodeFlag.known) !== 0;
  const assigned = (node: ServerState, other: ServerState): readonly OwnedRange[] =>
    ownedRanges(world, node).filter(({ owner }) => owner !== NONE && !knows(other, owner));
  const theirs = assigned(peer, server);
  for (const ours of assigned(server, peer))
    for (const { first, last, owner } of theirs) {
      const [one, other] = [processOf(world, ours.owner), processOf(world, owner)];
      if (first > ours.last || last < ours.first) continue;
      if (transferBetween(world, one, other).reason === 'merge') continue;
      recordTransfer(world, one, other, 'merge');
      recordTransfer(world, other, one, 'merge');
    }
}
