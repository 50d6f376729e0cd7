/**
 * A stream's counters are signed integers of 64 bits that clients may set to anything: entries added and read,
 * deliveries. One is a number, or its digits where a double does not hold it; so equal counters are `===`.
 */
export type Counter = number | string;

/** Wraps around, as C does. */
export function counterOf(value: number | bigint): Counter {
  if (typeof value === 'number') return value;
  const wrapped = BigInt.asIntN(64, value);
  return Number.isSafeInteger(Number(wrapped)) ? Number(wrapped) : String(wrapped);
}

export function plus(a: Counter, b: number): Counter {
  if (typeof a === 'number' && Number.isSafeInteger(a + b)) return a + b;
  return counterOf(BigInt(a) + BigInt(b));
}

export function minus(a: Counter, b: Counter): Counter {
  return typeof b === 'number' ? plus(a, -b) : counterOf(BigInt(a) - BigInt(b));
}
