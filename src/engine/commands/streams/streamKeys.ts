/** Streams and their groups at keys: looking them up, making and changing them, and how they stand in replies. */
import { changeInPlace } from '../../database/collections.ts';
import { selected } from '../../database/keyspaceSlice.ts';
import { lookupKeyRead, lookupKeyWrite, setKey } from '../../database/lookup.ts';
import { notifyKeyspaceEvent, NotifyClass } from '../../database/notify.ts';
import { NO_EXPIRE, type Entry } from '../../keyspace/Entry.ts';
import type { ConsumerGroup } from '../../keyspace/stream/ConsumerGroup.ts';
import type { Counter } from '../../keyspace/stream/Counter.ts';
import { Stream, type StreamEntry } from '../../keyspace/stream/Stream.ts';
import { idText } from '../../keyspace/stream/streamId.ts';
import { charge } from '../../server/charge.ts';
import type { Call } from '../../server/CommandSpec.ts';
import { Errors, shownWord } from '../../server/errors.ts';
import { error, type ErrorReply, type Reply } from '../../server/Reply.ts';

/** To look at only; undefined = no such key. */
export type Found = Stream | undefined | ErrorReply;

function streamOf(entry: Entry | undefined): Found {
  if (entry === undefined) return undefined;
  return entry.value instanceof Stream ? entry.value : Errors.wrongType;
}

/** Counted as a hit or miss. */
export function readStream(call: Call, key: string): Found {
  return streamOf(lookupKeyRead(call, key));
}

export function findStream(call: Call, key: string): Found {
  return streamOf(lookupKeyWrite(call, key));
}

/** An empty stream at a key that is free. Unlike other collections it stays when it is empty. */
export function createStream(call: Call, key: string): Stream {
  const stream = new Stream();
  setKey(call, key, undefined, stream, NO_EXPIRE);
  selected(call).own(stream);
  return stream;
}

/** Changes the stream that was found at a key. */
export function changeStream<T>(call: Call, key: string, change: (stream: Stream) => T): T {
  return changeInPlace(call, key, selected(call).get(key) as Entry, change);
}

/** Changes a group that was found. */
export function changeGroup<T>(
  call: Call,
  key: string,
  name: string,
  change: (group: ConsumerGroup, stream: Stream) => T,
): T {
  return changeStream(call, key, (stream) =>
    stream.changeGroup(name, (group) => change(group, stream)),
  );
}

/** The group of that name in what was found, or the refusal, which ends in `more`. */
export function groupIn(
  found: Found,
  key: string,
  name: string,
  more = '',
): ConsumerGroup | ErrorReply {
  if (found !== undefined && 'error' in found) return found;
  return (
    found?.groups.get(name) ??
    error(`NOGROUP No such key '${shownWord(key)}' or consumer group '${shownWord(name)}'${more}`)
  );
}

/** The refusal of XGROUP and XINFO, which know that the key is there. */
export function noSuchGroup(key: string, name: string): ErrorReply {
  return error(
    `NOGROUP No such consumer group '${shownWord(name)}' for key name '${shownWord(key)}'`,
  );
}

export function notifyStream(call: Call, event: string, key: string): void {
  notifyKeyspaceEvent(call.world, call.server, NotifyClass.stream, event, call.client.db, key);
}

/** Costs in small commands, measured on 7.0.15: an entry in a reply, and each of its words. */
const ENTRY_COST = 0.25;
const WORD_COST = 0.05;

/** An entry as clients get it; the server pays for unpacking it. */
export function entryReply({ server }: Call, { id, pairs }: StreamEntry): Reply {
  charge(server, ENTRY_COST + pairs.length * WORD_COST);
  return [idText(id), pairs];
}

export function entriesReply(call: Call, entries: readonly StreamEntry[]): Reply {
  return entries.map((entry) => entryReply(call, entry));
}

export function counterReply(counter: Counter | null): Reply {
  return typeof counter === 'string' ? { integer: counter } : counter;
}
