import type { Opening, OpeningJson, EventMessage } from '../../../protocol/Opening.ts';

const LENGTH_BYTES = 4;

/**
 * Parses the decompressed recording of the default run's first seconds. The format is described in
 * `Opening.ts`.
 */
export function readOpening(bytes: ArrayBuffer): Opening {
  let at = LENGTH_BYTES + new DataView(bytes).getUint32(0, true);
  const json = new TextDecoder().decode(bytes.slice(LENGTH_BYTES, at));
  const { messages, ...rest } = JSON.parse(json) as OpeningJson;
  const frameOf = (byteLength: number): EventMessage => {
    const buffer = bytes.slice(at, at + byteLength);
    at += byteLength;
    return { kind: 'event', name: 'frame', payload: { buffer } };
  };
  const whole = messages.map(({ atMs, message }) => ({
    atMs,
    message: typeof message === 'number' ? frameOf(message) : message,
  }));
  return { ...rest, messages: whole };
}
