/** Lists the fields in which two states differ, for debugging. */

/** @returns up to `most` lines `servers.3.stats.reads: 7 | 8` */
export function stateDifferences(one: unknown, other: unknown, most: number): string[] {
  const lines: string[] = [];
  compare(one, other, '', new Set(), lines, most);
  return lines;
}

function compare(
  one: unknown,
  other: unknown,
  path: string,
  seen: Set<unknown>,
  lines: string[],
  most: number,
): void {
  if (lines.length >= most || Object.is(one, other) || seen.has(one)) return;
  const [fields, others] = [fieldsOf(one), fieldsOf(other)];
  if (fields === null || others === null) {
    lines.push(`${path}: ${textOf(one)} | ${textOf(other)}`);
    return;
  }
  seen.add(one);
  for (const key of new Set([...fields.keys(), ...others.keys()])) {
    if (key === 'trace' || key === 'shared') continue;
    const below = path === '' ? String(key) : `${path}.${String(key)}`;
    compare(fields.get(key), others.get(key), below, seen, lines, most);
  }
}

/** A container's contents by key or index, or null for a primitive value. */
function fieldsOf(value: unknown): Map<unknown, unknown> | null {
  if (typeof value !== 'object' || value === null) return null;
  if (value instanceof Map) return value;
  const { entries } = value as { entries?: unknown };
  const contents =
    !Array.isArray(value) && typeof entries === 'function'
      ? [...(value as Map<unknown, unknown>).entries()]
      : Symbol.iterator in value
        ? [...(value as Iterable<unknown>)]
        : null;
  // Some of the engine's containers list their entries without keys.
  if (contents !== null) return new Map(contents.every(isPair) ? contents : contents.entries());
  return new Map(Object.entries(value));
}

function isPair(entry: unknown): entry is [unknown, unknown] {
  return Array.isArray(entry) && entry.length === 2;
}

function textOf(value: unknown): string {
  return typeof value === 'object' && value !== null ? 'something' : (JSON.stringify(value) ?? '-');
}
