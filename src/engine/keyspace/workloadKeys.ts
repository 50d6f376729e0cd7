/**
 * The keys of the simulated workload, `key:<n>`. Building and hashing a key costs more than the rest
 * of a command, so the engine refers to such a key by its number wherever it can.
 */
import { crc16 } from '../../base/crc16.ts';
import { SLOT_COUNT } from '../../base/slotCount.ts';

/** Tables that are indexed by key number end here. Higher keys are treated like any other key. */
export const NUMBERED_KEYS = 131_072;
export const NOT_NUMBERED = -1;

const PREFIX = 'key:';
const ZERO = 48;

const texts: string[] = [];
const slots = new Uint16Array(NUMBERED_KEYS);

export function keyText(key: number): string {
  if (key >= NUMBERED_KEYS) return `${PREFIX}${key}`;
  if (key >= texts.length) cacheUpTo(key);
  return texts[key] as string;
}

/** Hash slot of `key:<n>`, which has no hash tag. */
export function keySlotOf(key: number): number {
  return key < texts.length ? (slots[key] as number) : crc16(keyText(key)) % SLOT_COUNT;
}

function cacheUpTo(key: number): void {
  for (let n = texts.length; n <= key; n++) {
    const text = `${PREFIX}${n}`;
    texts.push(text);
    slots[n] = crc16(text) % SLOT_COUNT;
  }
}

/** Length of `key:<n>`. */
export function keyLength(key: number): number {
  let length = PREFIX.length + 1;
  for (let limit = 10; key >= limit; limit *= 10) length++;
  return length;
}

/** The n of `key:<n>` if it is below `limit`, or `NOT_NUMBERED` for any other key. */
export function numberOfKey(key: string, limit = NUMBERED_KEYS): number {
  if (!key.startsWith(PREFIX)) return NOT_NUMBERED;
  let number = 0;
  for (let at = PREFIX.length; at < key.length; at++) {
    const digit = key.charCodeAt(at) - ZERO;
    number = number * 10 + digit;
    if (digit < 0 || digit > 9 || number >= limit) return NOT_NUMBERED;
  }
  // The length rules out leading zeros and a missing number.
  return key.length === keyLength(number) ? number : NOT_NUMBERED;
}
