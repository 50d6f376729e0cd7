/** Returns the names and numbers to interpolate into sentences about an active cause. */
import type { StandingCause } from '../protocol/Summary.ts';
import { patienceMs } from '../analysis/story/patienceMs.ts';
import type { CauseFacts } from './sayWhy.ts';

export function factsOfCause(
  { nodes, master, command, have, need, error, name }: StandingCause,
  nameOf: (node: number) => string,
): CauseFacts {
  return {
    node: nameOf(nodes[0] ?? -1),
    master: nameOf(master),
    command,
    have,
    need,
    error,
    name,
    enough: patienceMs(have),
  };
}
