const NAMED_MAX = 8;

/** Lists the first few distinct names as a parameter of a fact. */
export function shortList(names: readonly string[]): string {
  const distinct = [...new Set(names)];
  return [...distinct.slice(0, NAMED_MAX), ...(distinct.length > NAMED_MAX ? ['…'] : [])].join(
    ', ',
  );
}
