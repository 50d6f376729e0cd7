/**
 * Checks that two masters never claim the same slot with the same config epoch once the one that
 * resolves the collision knows of it. This invariant holds at all times.
 *
 * It guarantees that every slot conflict is resolved, because the greater epoch wins. Claims with
 * different epochs may overlap until the update has propagated.
 */
import { cellOf, nodeId } from '../cluster/nodeTable/BusTable.ts';
import type { World } from '../kernel/World.ts';
import { broken, excepted, type Finding } from './Finding.ts';
import { members, nameOf, type CheckedMember } from './members.ts';

export function checkSlotOwners(world: World): Finding[] {
  const owners = members(world).filter(
    ({ master, process, column }) =>
      master < 0 && world.bus.numSlots[cellOf(world.bus, process, column)] !== 0,
  );
  const byEpoch = Map.groupBy(owners, ({ configEpoch }) => configEpoch);
  const findings: Finding[] = [];
  for (const [epoch, masters] of byEpoch) {
    for (let i = 0; i < masters.length; i++) {
      for (let j = i + 1; j < masters.length; j++) {
        const slot = sharedSlot(masters[i] as CheckedMember, masters[j] as CheckedMember);
        if (slot < 0) continue;
        const names = [masters[i], masters[j]].map((each) =>
          nameOf(world, (each as CheckedMember).column),
        );
        const detail = `slot ${slot}, epoch ${epoch}: ${names.join(' and ')}`;
        findings.push(
          isCollisionKnown(world, masters[i] as CheckedMember, masters[j] as CheckedMember)
            ? broken('slotOwners', detail)
            : excepted('slotOwners', 'unannouncedEpoch', detail),
        );
      }
    }
  }
  return findings;
}

/**
 * Whether the master with the smaller node ID knows the other's config epoch. Only that master takes
 * a new epoch in a collision. The separate invariant that no two masters are elected in the same
 * epoch is checked in `elections.ts`.
 */
function isCollisionKnown(world: World, one: CheckedMember, other: CheckedMember): boolean {
  const isFirst = nodeId(world, one.column) < nodeId(world, other.column);
  const [smaller, greater] = isFirst ? [one, other] : [other, one];
  const cell = cellOf(world.bus, smaller.process, greater.column);
  return world.bus.configEpoch[cell] === greater.configEpoch;
}

/** The first slot that both masters claim, or -1 if there is none. */
function sharedSlot(one: CheckedMember, other: CheckedMember): number {
  const mine = one.cluster.owner;
  const theirs = other.cluster.owner;
  for (let slot = 0; slot < mine.length; slot++) {
    if (mine[slot] === one.column && theirs[slot] === other.column) return slot;
  }
  return -1;
}
