import { deflateRawSync } from 'node:zlib';
import type { Opening, OpeningJson } from '../../src/protocol/Opening.ts';

/**
 * Serializes the recording of the default run's first seconds, in the file format described in
 * `Opening.ts`.
 */
export function packOpening(opening: Opening): Uint8Array {
  const frames: Uint8Array[] = [];
  const messages = opening.messages.map(({ atMs, message }) => {
    if (message.name !== 'frame') return { atMs, message };
    frames.push(new Uint8Array(message.payload.buffer));
    return { atMs, message: message.payload.buffer.byteLength };
  });
  const json = Buffer.from(JSON.stringify({ ...opening, messages } satisfies OpeningJson));
  const length = Buffer.alloc(4);
  length.writeUInt32LE(json.length);
  return deflateRawSync(Buffer.concat([length, json, ...frames]), { level: 9 });
}
