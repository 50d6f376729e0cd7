/**
 * Determines whether a run has had any faults so far. A run without faults gets a different
 * headline.
 */
import { FAULT_ROWS } from '../../protocol/faults/faults.table.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';

const BREAKING: ReadonlySet<string> = new Set(
  Object.entries(FAULT_ROWS).flatMap(([type, { undoneBy }]) =>
    undoneBy === undefined ? [] : [type],
  ),
);

/** Whether an input is a fault, defined as an input that another input can undo. */
export function isBreaking({ type }: Pick<WorldInput, 'type'>): boolean {
  return BREAKING.has(type);
}

/** @param given the types of the fault inputs so far */
export function faultKindIn(
  given: readonly WorldInput['type'][],
  { faults, failovers }: Pick<RunSummary, 'faults' | 'failovers'>,
): Pick<HeadlineFacts, 'wasBroken' | 'wasCut'> {
  const wasCut = given.includes('link.cut') || faults.length > 0;
  // The list of inputs is not available for a simulation that serves real clients, so active faults
  // and failovers also count as evidence that a fault occurred.
  return { wasCut, wasBroken: wasCut || given.length > 0 || failovers.length > 0 };
}
