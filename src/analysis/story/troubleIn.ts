/** The trouble that somebody has made in a run so far: a story begins differently where nobody has touched anything. */
import { FAULT_ROWS } from '../../protocol/faults/faults.table.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import type { StoryFacts } from './story.ts';

const BREAKING: ReadonlySet<string> = new Set(
  Object.entries(FAULT_ROWS).flatMap(([type, { undoneBy }]) =>
    undoneBy === undefined ? [] : [type],
  ),
);

/** Whether it breaks something: there is another input that undoes it. */
export function isBreaking({ type }: Pick<WorldInput, 'type'>): boolean {
  return BREAKING.has(type);
}

/** @param given types of the breaking inputs up to now */
export function troubleIn(
  given: readonly WorldInput['type'][],
  { faults, failovers }: Pick<RunSummary, 'faults' | 'failovers'>,
): Pick<StoryFacts, 'wasBroken' | 'wasCut'> {
  const wasCut = given.includes('link.cut') || faults.length > 0;
  // A live world tells of no inputs: what is out or failed over says enough.
  return { wasCut, wasBroken: wasCut || given.length > 0 || failovers.length > 0 };
}
