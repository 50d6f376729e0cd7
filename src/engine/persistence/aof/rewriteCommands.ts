/**
 * Generates the commands that recreate a dataset, for an AOF base without an RDB preamble.
 *
 * Source: redis 7.0.15, aof.c, rewriteAppendOnlyFileRio, rewriteListObject and its siblings.
 */
import { unreachable } from '../../../base/assert.ts';
import { printDouble } from '../../keyspace/doubleText.ts';
import { isString, NO_EXPIRE, textOf, type Value } from '../../keyspace/Entry.ts';
import { Hash } from '../../keyspace/Hash.ts';
import { List } from '../../keyspace/List.ts';
import { SetValue } from '../../keyspace/SetValue.ts';
import { SortedSet } from '../../keyspace/SortedSet.ts';
import { Stream } from '../../keyspace/stream/Stream.ts';
import { asCommand, type Command } from '../../server/Command.ts';
import type { DatasetSnapshot } from '../dataset.ts';
import { rewriteStreamObject } from './rewriteStreamObject.ts';

/** Maximum number of a collection's elements in one command (AOF_REWRITE_ITEMS_PER_CMD). */
const ITEMS_PER_COMMAND = 64;

export function* rewriteCommands({
  libraries,
  shared,
}: DatasetSnapshot): IterableIterator<Command> {
  for (const code of libraries) yield asCommand(['FUNCTION', 'LOAD', code]);
  for (const db of shared.databases) {
    if (db.size === 0) continue;
    yield asCommand(['SELECT', String(db.index)]);
    for (const [key, { value, expireMs }] of db.keys.entries()) {
      yield* valueCommands(key, value);
      if (expireMs !== NO_EXPIRE) yield asCommand(['PEXPIREAT', key, String(expireMs)]);
    }
  }
}

function* valueCommands(key: string, value: Value): IterableIterator<Command> {
  if (isString(value)) {
    yield asCommand(['SET', key, textOf(value)]);
    return;
  }
  if (value instanceof Stream) {
    for (const argv of rewriteStreamObject(key, value)) yield asCommand(argv);
    return;
  }
  const [name, width, words] = argumentsOf(value as List | Hash | SetValue | SortedSet);
  const most = ITEMS_PER_COMMAND * width;
  for (let at = 0; at < words.length; at += most)
    yield asCommand([name, key, ...words.slice(at, at + most)]);
}

/** Returns the command name, the number of arguments for each element, and the arguments. */
function argumentsOf(
  value: List | Hash | SetValue | SortedSet,
): readonly [string, 1 | 2, readonly string[]] {
  if (value instanceof List) return ['RPUSH', 1, [...value.entries()]];
  if (value instanceof SetValue) return ['SADD', 1, value.list()];
  if (value instanceof Hash) return ['HMSET', 2, value.flat()];
  if (value instanceof SortedSet) return ['ZADD', 2, scoredWords(value)];
  return unreachable(value);
}

function scoredWords(set: SortedSet): string[] {
  const words: string[] = [];
  set.each((member, score) => words.push(printDouble(score), member));
  return words;
}
