/**
 * The fields in which a record differs from another one: a run that begins like most needs few words.
 *
 * A field that is absent is written as null; no field that may be absent can be null itself.
 */
export type Fields = Readonly<Record<string, unknown>>;

export function differenceFrom(base: Fields, value: Fields): Fields {
  const isOther = (name: string): boolean =>
    JSON.stringify(value[name]) !== JSON.stringify(base[name]);
  const names = new Set([...Object.keys(base), ...Object.keys(value)]);
  return Object.fromEntries([...names].filter(isOther).map((name) => [name, value[name] ?? null]));
}

export function withDifference(base: Fields, difference: Fields): Fields {
  const isKept = ([name, value]: readonly [string, unknown]): boolean =>
    value !== null || base[name] === null;
  return Object.fromEntries(Object.entries({ ...base, ...difference }).filter(isKept));
}
