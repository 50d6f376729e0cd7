/** Filters a long list to the names that contain every word of the query. */

export interface Matches<Row> {
  /**
   * The best matches. Whole-word matches come first, so `A` finds A before AB; otherwise the list's
   * order is kept.
   */
  readonly best: readonly Row[];
  /** Number of additional matches. */
  readonly more: number;
}

export function bestMatches<Row extends { readonly name: string }>(
  rows: readonly Row[],
  typed: string,
  max: number,
): Matches<Row> {
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const found = rows.flatMap((row) => {
    const name = row.name.toLowerCase();
    if (!words.every((word) => name.includes(word))) return [];
    const parts = name.split(/[\s:]+/);
    return [{ row, whole: words.filter((word) => parts.includes(word)).length }];
  });
  const best = found.toSorted((a, b) => b.whole - a.whole).slice(0, max);
  return { best: best.map(({ row }) => row), more: found.length - best.length };
}
