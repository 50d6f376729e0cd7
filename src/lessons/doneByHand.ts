/** Recognizes a step's act when the learner does it without its button: by a key, in a menu or at a console. */
import type { RunSetup } from '../protocol/RunSetup.ts';
import type { WorldInput } from '../protocol/WorldInput.ts';
import { NodeDirectory, type NodeEntry } from '../formats/faults/NodeDirectory.ts';
import { readAction } from '../formats/faults/readFaults.ts';
import { reading } from '../formats/InputError.ts';
import type { Act } from '../formats/lessons/Lesson.ts';

/**
 * @param inputs what the learner did, in any order
 * @param nodes the nodes that the run has now
 * @returns the act that the inputs complete; `begun` if they are part of one; null if they belong to none
 */
export function doneByHand(
  acts: readonly Act[],
  inputs: readonly WorldInput[],
  setup: RunSetup,
  nodes: readonly Pick<NodeEntry, 'name' | 'port'>[] = setup.processes,
): Act | 'begun' | null {
  const done = inputs.map(textOf);
  const proposed = acts.map(({ does = [] }) =>
    does.flatMap((line) => {
      const read = reading(() => readAction(line, new NodeDirectory(setup, nodes)));
      return read.ok ? read.value.map(({ input }) => textOf(input)) : [];
    }),
  );
  const matches = acts.filter((_, at) => done.every((input) => proposed[at]?.includes(input)));
  const complete = matches.find(
    (act) => proposed[acts.indexOf(act)]?.every((input) => done.includes(input)) === true,
  );
  return complete ?? (matches.length > 0 ? 'begun' : null);
}

/** The order of its fields means nothing. */
function textOf(input: WorldInput): string {
  return JSON.stringify(Object.entries(input).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
