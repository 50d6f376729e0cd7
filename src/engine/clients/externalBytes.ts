/**
 * Serializes a server's messages for an external client.
 *
 * Replies to clients are already bytes. Messages to replicas are structured values: lines, parts of
 * a dataset and commands of the replication stream. These are serialized only here, where they
 * leave the simulation. Source: redis 7.0.15, replication.c, rdbPipeReadHandler, sendBulkToSlave;
 * rdb.c, rdbSaveRioWithEOFMark.
 */
import { digestHex, sha1 } from '../../base/sha1.ts';
import type { RdbContent, RdbImage } from '../persistence/PersistenceState.ts';
import { rdbFilePieces } from '../persistence/rdbFile.ts';
import { isLastPart, type BulkPart, type BulkPayload } from '../replication/wire.ts';
import type { NewlinePayload, StreamPayload } from '../replication/wire.ts';
import type { ReplyPayload } from '../server/clients.ts';
import { createWire, putReply, type Wire } from '../server/encodeReply.ts';
import type { PiecesPayload } from '../server/ExternalBuffers.ts';
import type { Reply } from '../server/Reply.ts';

type ExternalPayload = PiecesPayload | ReplyPayload | StreamPayload | BulkPayload | NewlinePayload;

/**
 * Serializes a payload into strings whose total length equals its size on the simulated network.
 *
 * @param connection identifies the connection, which receives the parts of an RDB file in order
 */
export function externalBytes(sent: unknown, connection: object): readonly string[] {
  const payload = sent as ExternalPayload;
  if ('pieces' in payload) return payload.pieces;
  if ('replies' in payload) return encoded(payload.replies);
  if ('bulk' in payload) return bulkBytes(payload.bulk, connection);
  if ('newline' in payload) return ['\n'];
  if (payload.tail !== undefined) return [payload.tail];
  return encoded(payload.commands.map(({ argv }) => argv));
}

/** Encodes values as RESP2. A command has the same encoding as an array of strings. */
function encoded(values: readonly Reply[]): readonly string[] {
  const wire: Wire = createWire();
  for (const value of values) putReply(wire, value, 2);
  return wire.text === '' ? wire.pieces : [...wire.pieces, wire.text];
}

function bulkBytes(part: BulkPart, connection: object): readonly string[] {
  const { announced, from, bytes, shared } = part;
  const isStreamed = announced === 0;
  const mark = isStreamed ? endMark(shared.shared) : '';
  const pieces = filePart(shared, from, bytes, connection);
  if (from === 0) pieces.unshift(isStreamed ? `$EOF:${mark}\r\n` : `$${announced}\r\n`);
  if (isStreamed && isLastPart(part)) pieces.push(mark);
  return pieces;
}

/**
 * The EOF marker of a dataset of unknown length: 40 hexadecimal digits that will not occur in the
 * data. It is derived from the dataset's metadata, so that a replay produces the same marker.
 */
function endMark({ createdUnix, usedMemory, replication, dataset }: RdbContent): string {
  const { replId, replOffset } = replication ?? { replId: '', replOffset: 0 };
  return digestHex(sha1([replId, replOffset, createdUnix, usedMemory, dataset.keys].join(' ')));
}

/** The progress of a file transfer on one connection. */
interface Reading {
  readonly image: RdbImage;
  readonly pieces: IterableIterator<string>;
  at: number;
  /** Bytes that have been serialized but not yet sent. */
  rest: string;
}

/**
 * Transfers in progress. This is only a cache, because any part can be regenerated from the start
 * of the file.
 */
const readings = new WeakMap<object, Reading>();

function filePart(image: RdbImage, from: number, bytes: number, connection: object): string[] {
  const reading = readingAt(image, from, connection);
  const part = takeBytes(reading, bytes);
  if (from + bytes < image.bytes) readings.set(connection, reading);
  else readings.delete(connection);
  return part;
}

function readingAt(image: RdbImage, from: number, connection: object): Reading {
  const known = readings.get(connection);
  if (known?.image === image && known.at === from) return known;
  const reading: Reading = { image, pieces: rdbFilePieces(image.shared), at: 0, rest: '' };
  takeBytes(reading, from);
  return reading;
}

function takeBytes(reading: Reading, bytes: number): string[] {
  const taken: string[] = [];
  let left = bytes;
  while (left > 0) {
    if (reading.rest === '') reading.rest = reading.pieces.next().value as string;
    const piece = reading.rest.slice(0, left);
    reading.rest = reading.rest.slice(piece.length);
    taken.push(piece);
    left -= piece.length;
  }
  reading.at += bytes;
  return taken;
}
