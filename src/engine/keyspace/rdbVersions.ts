/**
 * The RDB format of each server: the version that it writes, and the versions and value types that
 * it reads. Redis and Valkey share the format up to version 11, and cannot read each other's later
 * versions.
 *
 * Source: rdb.h of each server; valkey 9.1, rdb.c, rdbIsVersionAccepted. Rule PS30 in
 * persistence/SPEC.md.
 */
import type { Rules } from '../../protocol/servers/profiles.ts';

/** The value types of all servers. */
export const RdbType = {
  string: 0,
  list: 1,
  set: 2,
  zset: 3,
  hash: 4,
  zset2: 5,
  hashZipmap: 9,
  listZiplist: 10,
  setIntset: 11,
  zsetZiplist: 12,
  hashZiplist: 13,
  listQuicklist: 14,
  streamListpacks: 15,
  hashListpack: 16,
  zsetListpack: 17,
  listQuicklist2: 18,
  streamListpacks2: 19,
  setListpack: 20,
  streamListpacks3: 21,
  /** Valkey's hash with field expiry. */
  hash2: 22,
  /** Redis's hashes with field expiry. */
  hashMetadata: 24,
  hashListpackEx: 25,
  streamListpacks4: 26,
  streamListpacks5: 27,
} as const;

export interface RdbVersion {
  /** The number in a file's signature and in a DUMP payload. */
  readonly number: number;
  /** The first nine bytes of a file. */
  readonly signature: string;
  /** The header field that holds the version of the server that wrote the file. */
  readonly versionField: string;
  /** The newest version that the server reads under the signature `REDIS`. */
  readonly redisVersionMax: number;
  /** The type with which streams are written. */
  readonly streamType: number;
  /** The value types after `streamListpacks2` that the server reads. */
  readonly newerTypes: readonly number[];
}

const VERSION_10: RdbVersion = {
  number: 10,
  signature: 'REDIS0010',
  versionField: 'redis-ver',
  redisVersionMax: 10,
  streamType: RdbType.streamListpacks2,
  newerTypes: [],
};

const VERSION_11_TYPES = [RdbType.setListpack, RdbType.streamListpacks3];

const VERSION_14: RdbVersion = {
  number: 14,
  signature: 'REDIS0014',
  versionField: 'redis-ver',
  redisVersionMax: 14,
  streamType: RdbType.streamListpacks5,
  newerTypes: [
    ...VERSION_11_TYPES,
    RdbType.hashMetadata,
    RdbType.hashListpackEx,
    RdbType.streamListpacks4,
    RdbType.streamListpacks5,
  ],
};

const VERSION_80: RdbVersion = {
  number: 80,
  signature: 'VALKEY080',
  versionField: 'valkey-ver',
  redisVersionMax: 11,
  streamType: RdbType.streamListpacks3,
  newerTypes: [...VERSION_11_TYPES, RdbType.hash2],
};

/** Valkey sends this format to a replica that is not Valkey 9. */
export const VERSION_11: RdbVersion = {
  ...VERSION_80,
  number: 11,
  signature: 'REDIS0011',
  newerTypes: VERSION_11_TYPES,
};

/** From this number on, each product has its own value types. */
const FIRST_FOREIGN_TYPE = 22;

export function isForeignType(type: number): boolean {
  return type >= FIRST_FOREIGN_TYPE;
}

export function rdbVersionOf({ rdbVersion14, rdbVersion80 }: Rules): RdbVersion {
  return rdbVersion14 ? VERSION_14 : rdbVersion80 ? VERSION_80 : VERSION_10;
}

export function canReadVersion(own: RdbVersion, version: number): boolean {
  return version <= own.redisVersionMax || version === own.number;
}

/** Describes a value type that Redis 8 has without extra modules, and that is not simulated. */
export function newerUnsimulatedType(type: number, { rdbVersion14 }: Rules): string | undefined {
  if (!rdbVersion14) return undefined;
  return { 7: 'a vector set or another value of a module', 28: 'an array' }[type];
}

/** Whether a file begins as an RDB of any server does. */
export function hasRdbSignature(text: string): boolean {
  return text.startsWith('REDIS') || text.startsWith('VALKEY');
}
