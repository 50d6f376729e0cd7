/** A count as YAML has it; some people quote their numbers. */
export function wholeOf(value: unknown): number | null {
  const isWhole =
    (typeof value === 'number' || typeof value === 'string') && /^\d{1,6}$/.test(`${value}`);
  return isWhole ? Number(value) : null;
}
