/**
 * Compares the outcome stored in a shared link or file with the outcome of replaying that run here.
 */
import type { RunOutcome, SharedNote } from '../../protocol/RunOutcome.ts';

export interface OutcomeChange {
  readonly what: 'masters' | 'acked' | 'lost';
  readonly told: string;
  readonly found: string;
}

export type ReplayDifference = 'none' | 'differs' | 'mayDiffer';

/**
 * Determines whether the replay of a shared run differs from the original. A link in format version
 * 1 stores no outcome, only a state hash, and that hash differs after any change to the engine.
 */
export function replayDifferenceOf(note: SharedNote, engineVersion: number): ReplayDifference {
  if (note.isSameState) return 'none';
  if (note.told === null) return note.engineVersion === engineVersion ? 'none' : 'mayDiffer';
  return JSON.stringify(note.told) === JSON.stringify(note.found) ? 'none' : 'differs';
}

/** @param nameOf returns a node's name from its index */
export function outcomeChanges(
  told: RunOutcome,
  found: RunOutcome,
  nameOf: (node: number) => string,
): readonly OutcomeChange[] {
  const changes: readonly OutcomeChange[] = [
    {
      what: 'masters',
      told: formatMasters(told, found, nameOf),
      found: formatMasters(found, told, nameOf),
    },
    { what: 'acked', told: String(told.acked), found: String(found.acked) },
    { what: 'lost', told: String(told.lost), found: String(found.lost) },
  ];
  return changes.filter((change) => change.told !== change.found);
}

/**
 * Formats the masters in outcome `one` that are not masters in outcome `other`, or that have a
 * different slot count there.
 */
function formatMasters(
  one: RunOutcome,
  other: RunOutcome,
  nameOf: (node: number) => string,
): string {
  const names = one.masters.flatMap(([node, slots]) => {
    const same = other.masters.find(([its]) => its === node);
    if (same === undefined) return [nameOf(node)];
    return same[1] === slots ? [] : [`${nameOf(node)} (${slots})`];
  });
  return names.length === 0 ? '–' : names.join(', ');
}
