/**
 * Structural sharing: returns the new value, reusing the previous value's objects wherever they are
 * deeply equal.
 *
 * Summaries arrive from the worker as fresh copies ten times per second. Without sharing, each one
 * would re-render every component, although names, shards and faults rarely change. Supports plain
 * data only.
 */
export function shareUnchanged<T>(former: T, next: T): T {
  return share(former, next) as T;
}

function share(former: unknown, next: unknown): unknown {
  if (Object.is(former, next)) return former;
  if (Array.isArray(former) && Array.isArray(next)) return shareArray(former, next);
  if (isRecord(former) && isRecord(next)) return shareRecord(former, next);
  return next;
}

function shareArray(former: readonly unknown[], next: readonly unknown[]): unknown {
  const shared = next.map((item, at) => share(former[at], item));
  const isSame = former.length === next.length && shared.every((item, at) => item === former[at]);
  return isSame ? former : shared;
}

type PlainRecord = Readonly<Record<string, unknown>>;

function shareRecord(former: PlainRecord, next: PlainRecord): unknown {
  const entries = Object.entries(next).map(
    ([key, value]) => [key, share(ownOf(former, key), value)] as const,
  );
  const isSame =
    entries.length === Object.keys(former).length &&
    entries.every(([key, value]) => Object.hasOwn(former, key) && Object.is(value, former[key]));
  // `fromEntries` defines own properties, so a key named __proto__ does not change the prototype.
  return isSame ? former : Object.fromEntries(entries);
}

function ownOf(record: PlainRecord, key: string): unknown {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}

function isRecord(value: unknown): value is PlainRecord {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
