/** The parts of the picture that a figure's author can turn on and off. */
import type { Part, ShownParts } from '../../../model/formats/lessons/stepParts.ts';

const GROUPS = {
  slots: ['slots'],
  clients: ['clients'],
  writes: ['writes', 'lag'],
  opinions: ['opinions'],
  keys: ['keys', 'console'],
} as const satisfies Readonly<Record<string, readonly Part[]>>;

export type PartGroup = keyof typeof GROUPS;

export const PART_GROUPS = Object.keys(GROUPS) as readonly PartGroup[];

/** Whether each group is shown. A group without an entry stays as it is. */
export type PartChanges = Readonly<Partial<Record<PartGroup, boolean>>>;

export function hasGroup(shown: ShownParts, group: PartGroup): boolean {
  return GROUPS[group].some((part) => shown.includes(part));
}

export function withPartChanges(shown: ShownParts, changes: PartChanges): ShownParts {
  const partsWith = (isShown: boolean): ShownParts =>
    PART_GROUPS.flatMap((group) => (changes[group] === isShown ? GROUPS[group] : []));
  return [...new Set([...shown, ...partsWith(true)]).difference(new Set(partsWith(false)))];
}
