/**
 * The keys among a command's words, and what it would do with them.
 *
 * Source: redis 7.0.15, db.c, getKeysFromCommandWithSpecs, setGetKeys, bitfieldGetKeys, sortGetKeys, georadiusGetKeys.
 */
import { keyPositions } from '../commandKeys.ts';
import type { CommandSpec } from '../CommandSpec.ts';
import { isOption } from './arguments.ts';
import { commandFacts } from './commandFacts.table.ts';
import { keysBySpecs, type SpecKey } from './movableKeys.ts';

const READ = ['RO', 'access'];
const CHANGE = ['RW', 'access', 'update'];
const OVERWRITE = ['OW', 'update'];

/** Flags of keys that are not found by specs, by the key's place among them. */
const FLAGS: Readonly<Record<string, (words: readonly string[], place: number) => string[]>> = {
  set: (words) => (words.slice(3).some((word) => isOption(word, 'get')) ? CHANGE : OVERWRITE),
  bitfield: (words) =>
    words.some((word) => isOption(word, 'set') || isOption(word, 'incrby')) ? CHANGE : READ,
  migrate: () => ['RW', 'access', 'delete'],
  sort: (_words, place) => (place === 0 ? READ : OVERWRITE),
  georadius: (_words, place) => (place === 0 ? READ : OVERWRITE),
  georadiusbymember: (_words, place) => (place === 0 ? READ : OVERWRITE),
};

/** Channels that hash like keys are none. */
export function hasKeys({ keys, movableKeys, shardChannels }: CommandSpec): boolean {
  return (keys[0] !== 0 || movableKeys !== undefined) && shardChannels === undefined;
}

/** By its key specs; when those do not fit the words, or do not tell the use, as routing finds them. */
export function keyUses(spec: CommandSpec, words: readonly string[]): readonly SpecKey[] {
  const facts = commandFacts(spec.name);
  const isVariable = spec.name === 'set' || spec.name === 'bitfield';
  const bySpecs = facts === undefined || isVariable ? null : keysBySpecs(facts, words);
  if (bySpecs !== null) return bySpecs;
  return keyPositions(spec, words).map((at, place) => ({
    at,
    flags: FLAGS[spec.name]?.(words, place) ?? [],
  }));
}
