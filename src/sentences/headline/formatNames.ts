import type { T } from '../../i18n/translate.ts';

const NAMES_MAX = 3;

/** Returns the names of a few nodes, as in `A, B and C`, or the number of many. */
export function formatNames(
  nodes: readonly number[],
  nameOf: (node: number) => string,
  t: T,
): string {
  if (nodes.length > NAMES_MAX) return t('headline.nodes', { count: nodes.length });
  const names = nodes.map(nameOf);
  const last = names.pop() ?? '';
  return names.length === 0 ? last : t('headline.and', { first: names.join(', '), last });
}
