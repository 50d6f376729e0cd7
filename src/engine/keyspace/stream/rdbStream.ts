/**
 * A stream in an RDB file: its nodes as listpacks, its counters and its groups.
 *
 * Redis 5 and 6 wrote fewer counters, so the missing ones are derived where possible. Source: redis
 * 7.0.15, rdb.c, rdbSaveObject, rdbLoadObject. Rule XS16 in streams/SPEC.md.
 */
import { decodeListpack } from '../listpack.ts';
import type { RdbReader } from '../RdbReader.ts';
import { rdbLength, rdbString } from '../rdbString.ts';
import type { RdbWriter } from '../RdbWriter.ts';
import { ConsumerGroup } from './ConsumerGroup.ts';
import { counterOf } from './Counter.ts';
import { streamEstimateDistanceFromFirstEverEntry } from './lag.ts';
import { loadDeliveries, putGroup, readEach } from './rdbGroup.ts';
import { readRdbId, readWideLength } from './rdbNumbers.ts';
import { Stream } from './Stream.ts';
import { ID_BYTES, ID_MAX } from './streamId.ts';
import { StreamNode } from './StreamNode.ts';

export function putStream(out: RdbWriter, stream: Stream, isCompressed: boolean): void {
  out.put(rdbLength(stream.nodes.size));
  stream.nodes.each((node, masterId) => {
    out.put(rdbString(masterId, isCompressed));
    out.put(rdbString(node.listpack(), isCompressed));
  });
  out.put(stream.rdbCounters() + rdbLength(stream.groups.size));
  stream.groups.each((group, name) => {
    out.put(rdbString(name, isCompressed));
    putGroup(out, group, isCompressed);
  });
}

/**
 * @param isOld whether the format is that of Redis 5 and 6
 * @returns null if the bytes are not a valid stream
 */
export function loadStream(reader: RdbReader, isOld: boolean): Stream | null {
  const stream = new Stream();
  const isRead =
    readEach(reader, () => loadNode(reader, stream)) &&
    loadCounters(reader, stream, isOld) &&
    readEach(reader, () => loadGroup(reader, stream, isOld));
  return isRead ? stream : null;
}

function loadNode(reader: RdbReader, stream: Stream): boolean {
  const masterId = reader.string();
  if (masterId?.length !== ID_BYTES || stream.nodes.get(masterId) !== undefined) return false;
  const elements = decodeListpack(reader.string() ?? '');
  const node = elements === null ? null : StreamNode.of(masterId, elements);
  if (node !== null) stream.addNode(node);
  return node !== null;
}

function loadCounters(reader: RdbReader, stream: Stream, isOld: boolean): boolean {
  if (reader.length() !== stream.size) return false;
  const lastId = readRdbId(reader);
  const firstId = isOld ? (stream.edgeId('first') ?? ID_MAX) : readRdbId(reader);
  const maxDeletedId = isOld ? stream.maxDeletedId : readRdbId(reader);
  const added = isOld ? stream.size : readWideLength(reader);
  if (lastId === null || firstId === null || maxDeletedId === null || added === null) return false;
  Object.assign(stream, { lastId, firstId, maxDeletedId, entriesAdded: counterOf(added) });
  return true;
}

function loadGroup(reader: RdbReader, stream: Stream, isOld: boolean): boolean {
  const name = reader.string();
  const lastId = readRdbId(reader);
  if (name === null || lastId === null || stream.groups.get(name) !== undefined) return false;
  const read = isOld
    ? BigInt(streamEstimateDistanceFromFirstEverEntry(stream, lastId))
    : readWideLength(reader);
  if (read === null) return false;
  const group = new ConsumerGroup(lastId, counterOf(read));
  if (!loadDeliveries(reader, group)) return false;
  stream.addGroup(name, group);
  return true;
}
