import { SLOT_COUNT } from '../../../model/base/slotCount.ts';
import type { OwnedRange } from '../cluster/slots/ownedRanges.ts';

export const NO_OWNER = -1;

/**
 * The owner of every slot, stored as ranges. A cluster has few ranges, so building and comparing two
 * maps costs far less than visiting 16,384 slots.
 */
export class SlotMap {
  /** The first slot of each range, ascending. Adjacent ranges have different owners. */
  private readonly firsts: number[] = [];
  private readonly owners: number[] = [];

  /** @param ranges in any order of slots. Where they overlap, the later range wins. */
  constructor(ranges: readonly OwnedRange[]) {
    const bounds = new Uint16Array(ranges.length * 2 + 1);
    ranges.forEach(({ first, last }, at) => {
      bounds[at * 2] = first;
      bounds[at * 2 + 1] = last + 1;
    });
    bounds.sort();
    const owners = new Int16Array(bounds.length).fill(NO_OWNER);
    for (const { first, last, owner } of ranges)
      for (let at = lastUpTo(bounds, first); (bounds[at] as number) <= last; at++)
        owners[at] = owner;
    bounds.forEach((first, at) => {
      const isEmpty = first === SLOT_COUNT || bounds[at + 1] === first;
      if (isEmpty || owners[at] === this.owners.at(-1)) return;
      this.firsts.push(first);
      this.owners.push(owners[at] as number);
    });
  }

  ownerOf(slot: number): number {
    return this.owners[lastUpTo(this.firsts, slot)] as number;
  }

  /** Whether all slots from `first` to `last` have the same owner. */
  hasOneOwner(first: number, last: number): boolean {
    return lastUpTo(this.firsts, first) === lastUpTo(this.firsts, last);
  }

  /** Ascending ranges that cover all slots. */
  get ranges(): readonly OwnedRange[] {
    const { firsts, owners } = this;
    return firsts.map((first, at) => ({
      first,
      last: (firsts[at + 1] ?? SLOT_COUNT) - 1,
      owner: owners[at] as number,
    }));
  }

  equals({ firsts, owners }: SlotMap): boolean {
    return (
      firsts.length === this.firsts.length &&
      firsts.every((first, at) => first === this.firsts[at] && owners[at] === this.owners[at])
    );
  }
}

/** The index of the last number that is at most `slot`, in an ascending list that begins with 0. */
function lastUpTo(list: ArrayLike<number>, slot: number): number {
  let low = 0;
  for (let high = list.length - 1; low < high;) {
    const middle = (low + high + 1) >> 1;
    if ((list[middle] as number) <= slot) low = middle;
    else high = middle - 1;
  }
  return low;
}
