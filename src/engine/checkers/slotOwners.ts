/**
 * Checks that two masters never claim the same slot with the same config epoch once they know each
 * other's epoch. This invariant holds at all times.
 *
 * It guarantees that every slot conflict is resolved, because the greater epoch wins. Claims with
 * different epochs may overlap until the update has propagated.
 */
import { cellOf } from '../cluster/BusTable.ts';
import type { World } from '../kernel/World.ts';
import { broken, excepted, type Finding } from './Finding.ts';
import { members, nameOf, type Member } from './members.ts';

export function checkSlotOwners(world: World): Finding[] {
  const byEpoch = new Map<number, Member[]>();
  for (const member of members(world)) {
    const cell = cellOf(world.bus, member.process, member.column);
    if (member.master >= 0 || world.bus.numSlots[cell] === 0) continue;
    byEpoch.set(member.configEpoch, [...(byEpoch.get(member.configEpoch) ?? []), member]);
  }
  const findings: Finding[] = [];
  for (const [epoch, masters] of byEpoch) {
    for (let i = 0; i < masters.length; i++) {
      for (let j = i + 1; j < masters.length; j++) {
        const slot = sharedSlot(masters[i] as Member, masters[j] as Member);
        if (slot < 0) continue;
        const names = [masters[i], masters[j]].map((each) =>
          nameOf(world, (each as Member).column),
        );
        const detail = `slot ${slot}, epoch ${epoch}: ${names.join(' and ')}`;
        const knowEachOther = knowEachOthersEpoch(
          world,
          masters[i] as Member,
          masters[j] as Member,
        );
        findings.push(
          knowEachOther
            ? broken('slotOwners', detail)
            : excepted('slotOwners', 'unannouncedEpoch', detail),
        );
      }
    }
  }
  return findings;
}

/**
 * Whether either of two masters knows the other's config epoch. The separate invariant that no two
 * masters are elected in the same epoch is checked in `elections.ts`.
 */
function knowEachOthersEpoch({ bus }: World, one: Member, other: Member): boolean {
  const knows = (who: Member, whom: Member): boolean =>
    bus.configEpoch[cellOf(bus, who.process, whom.column)] === whom.configEpoch;
  return knows(one, other) || knows(other, one);
}

/** The first slot that both masters claim, or -1 if there is none. */
function sharedSlot(one: Member, other: Member): number {
  const [mine, theirs] = [one.cluster.owner, other.cluster.owner];
  for (let slot = 0; slot < mine.length; slot++) {
    if (mine[slot] === one.column && theirs[slot] === other.column) return slot;
  }
  return -1;
}
