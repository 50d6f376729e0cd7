/** Describes a key for the data browser. The cost does not depend on the size of its value. */
import { shorten } from '../../../../model/base/shorten.ts';
import { SHOWN_BYTES_MAX, type ListedKey } from '../../../../model/protocol/KeyPage.ts';
import { wallMs } from '../../kernel/Host.ts';
import type { World } from '../../kernel/World.ts';
import {
  isString,
  lengthOf,
  NO_EXPIRE,
  startOf,
  typeName,
  type Entry,
  type Value,
} from '../../keyspace/Entry.ts';
import { Hash } from '../../keyspace/Hash.ts';
import { List } from '../../keyspace/List.ts';
import { DEFAULT_SAMPLES, memoryUsage } from '../../keyspace/memoryUsage.ts';
import { SetValue } from '../../keyspace/SetValue.ts';
import { SortedSet } from '../../keyspace/SortedSet.ts';
import { Stream } from '../../keyspace/stream/Stream.ts';
import { ID_MAX, ID_MIN, idText } from '../../keyspace/stream/streamId.ts';

const ELEMENTS_MAX = 20;
const ELEMENT_BYTES_MAX = 128;
/** The number of fields and values that are shown of one stream entry. */
const ENTRY_WORDS_MAX = 10;

/** The time on a node's own clock, by which its keys expire. */
export function nodeClockMs(world: World, node: number): number {
  return wallMs(world, world.processes[node]?.host ?? 0, world.nowUs);
}

export function describeKey(
  key: string,
  entry: Entry,
  nowMs: number,
  isHidden: boolean,
): ListedKey {
  const { value, seq, slot, expireMs } = entry;
  const bytesMax = isString(value) ? SHOWN_BYTES_MAX : ELEMENT_BYTES_MAX;
  return {
    seq,
    key: shorten(key, SHOWN_BYTES_MAX),
    keyBytes: key.length,
    slot,
    type: typeName(value),
    length: isString(value) ? lengthOf(value) : value.size,
    elements: firstElements(value, nowMs).map((words) =>
      words.map((word) => shorten(word, bytesMax)),
    ),
    bytes: memoryUsage(key, entry, DEFAULT_SAMPLES),
    ttlMs: expireMs === NO_EXPIRE ? null : expireMs - nowMs,
    isHidden,
  };
}

function firstElements(value: Value, nowMs: number): ListedKey['elements'] {
  if (value instanceof List) return takeFirst(value.entries()).map((element) => [element]);
  if (value instanceof SetValue)
    return takeFirst(value.table?.keys() ?? value.list()).map((member) => [member]);
  if (value instanceof Hash)
    return takeFirst(value.table?.keys() ?? value.names())
      .filter((field) => value.expiryOf(field) === NO_EXPIRE || value.expiryOf(field) >= nowMs)
      .map((field) => [field, value.get(field) ?? '']);
  if (value instanceof SortedSet) {
    const { members, scores } = value.range(0, Math.min(ELEMENTS_MAX, value.size));
    return members.map((member, at) => [member, String(scores[at]).replace('Infinity', 'inf')]);
  }
  if (value instanceof Stream)
    return value
      .range(ID_MIN, ID_MAX, ELEMENTS_MAX)
      .map(({ id, pairs }) => [
        idText(id),
        ...pairs.slice(0, ENTRY_WORDS_MAX),
        ...(pairs.length > ENTRY_WORDS_MAX ? ['…'] : []),
      ]);
  return isString(value) ? [[startOf(value, SHOWN_BYTES_MAX + 1)]] : [];
}

function takeFirst(all: Iterable<string>): readonly string[] {
  return Iterator.from(all).take(ELEMENTS_MAX).toArray();
}
