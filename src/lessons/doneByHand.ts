/** Recognises a step's deed when it is done by other means than its button: by a key, in a menu, at a console. */
import type { WorldInput } from '../protocol/WorldInput.ts';
import type { Act } from '../formats/lessons/Lesson.ts';
import { readDeeds, type Names, type Sites } from '../formats/faults/readDeeds.ts';

/**
 * @param deeds what was done, in any order
 * @returns the act that they come to; `begun` when they are part of one; null when nobody proposed them
 */
export function doneByHand(
  acts: readonly Act[],
  deeds: readonly WorldInput[],
  names: Names,
  sites: Sites = [],
): Act | 'begun' | null {
  const done = deeds.map(textOf);
  const proposed = acts.map(({ does = [] }) =>
    does.flatMap((line) => {
      const read = readDeeds(line, names, sites);
      return typeof read === 'string' ? [] : read.map(textOf);
    }),
  );
  const matches = acts.filter((_, at) => done.every((deed) => proposed[at]?.includes(deed)));
  const whole = matches.find(
    (act) => proposed[acts.indexOf(act)]?.every((deed) => done.includes(deed)) === true,
  );
  return whole ?? (matches.length > 0 ? 'begun' : null);
}

/** The order of its fields means nothing. */
function textOf(input: WorldInput): string {
  return JSON.stringify(Object.entries(input).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
