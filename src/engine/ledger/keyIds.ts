/**
 * The write log stores keys as integers. A workload key `key:<n>` in database 0 is stored as n, and
 * any other key as a negative hash.
 */
import { fnv1a } from '../../base/fnv.ts';

const WORKLOAD_KEY = /^key:(?:0|[1-9]\d{0,8})$/;
const PREFIX_LENGTH = 'key:'.length;
const SIGN_BIT = 1 << 31;

export const NO_KEY = -1;

export function keyId(db: number, key: string): number {
  if (db === 0 && WORKLOAD_KEY.test(key)) return Number(key.slice(PREFIX_LENGTH));
  return fnv1a(key, db + 1) | SIGN_BIT;
}
