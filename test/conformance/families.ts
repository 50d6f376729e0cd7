/**
 * Loads the command families from the files in the folder, in order of file name.
 *
 * A file with several families exports them as one array. Vitest and the bundler list a module's
 * exports in different orders, so separate exports would make a seed generate different commands in
 * a test and on the command line.
 */
import type { Family } from './Family.ts';

const files = import.meta.glob<Record<string, unknown>>('./families/*.ts', { eager: true });

function isFamily(value: unknown): value is Family {
  return typeof value === 'object' && value !== null && 'name' in value && 'next' in value;
}

export const FAMILIES: readonly Family[] = Object.values(files)
  .flatMap((file) => Object.values(file).flat())
  .filter(isFamily);

/** Families by name; an unknown name is an error that lists the known ones. */
export function familiesNamed(names: readonly string[]): readonly Family[] {
  return names.map((name) => {
    const family = FAMILIES.find((each) => each.name === name);
    if (family !== undefined) return family;
    throw new Error(`no family ${name}; known: ${FAMILIES.map((each) => each.name).join(' ')}`);
  });
}
