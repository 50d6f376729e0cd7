/** Compares the outcome of a shared run where it was shared with its outcome here. */
import type { RunOutcome, SharedNote } from '../../protocol/RunOutcome.ts';

export interface OutcomeChange {
  readonly what: 'masters' | 'acked' | 'lost';
  readonly told: string;
  readonly found: string;
}

export type SharedNews = 'none' | 'differs' | 'mayDiffer';

/** A link of the first format has nothing to compare but its hash, which any change of the engine changes. */
export function newsOf(note: SharedNote, engineVersion: number): SharedNews {
  if (note.isSameState) return 'none';
  if (note.told === null) return note.engineVersion === engineVersion ? 'none' : 'mayDiffer';
  return JSON.stringify(note.told) === JSON.stringify(note.found) ? 'none' : 'differs';
}

/** @param nameOf a node's name by its number */
export function outcomeChanges(
  told: RunOutcome,
  found: RunOutcome,
  nameOf: (node: number) => string,
): readonly OutcomeChange[] {
  const changes: readonly OutcomeChange[] = [
    {
      what: 'masters',
      told: sayMasters(told, found, nameOf),
      found: sayMasters(found, told, nameOf),
    },
    { what: 'acked', told: String(told.acked), found: String(found.acked) },
    { what: 'lost', told: String(told.lost), found: String(found.lost) },
  ];
  return changes.filter((change) => change.told !== change.found);
}

/** Masters that the other one has not, or not with as many slots. */
function sayMasters(one: RunOutcome, other: RunOutcome, nameOf: (node: number) => string): string {
  const names = one.masters.flatMap(([node, slots]) => {
    const same = other.masters.find(([its]) => its === node);
    if (same === undefined) return [nameOf(node)];
    return same[1] === slots ? [] : [`${nameOf(node)} (${slots})`];
  });
  return names.length === 0 ? '–' : names.join(', ');
}
