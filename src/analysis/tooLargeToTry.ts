/**
 * Trials play a run again and again, each in a copy of its world, and a copy grows with the square of the nodes. Where
 * that would take minutes and gigabytes from the open run, they are not begun.
 */
import type { RequestError } from '../protocol/messages.ts';

const TRIED_NODES_MAX = 200;

/** The refusal; null = a run of so many nodes is tried. */
export function tooLargeToTry(given: number): Required<RequestError> | null {
  if (given <= TRIED_NODES_MAX) return null;
  const text = `Only runs of up to ${TRIED_NODES_MAX} nodes are tried in copies; this one has ${given}.`;
  return { code: 'tooLargeToTry', text, params: { max: TRIED_NODES_MAX, given } };
}
