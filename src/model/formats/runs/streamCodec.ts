/** Raw deflate using the browser's compression streams. */
import type { Codec, Inflated } from './Codec.ts';

/** Bytes in a non-shared buffer, because streams do not accept views on shared buffers. */
type Bytes = Uint8Array<ArrayBuffer>;

export const streamCodec: Codec = {
  deflate(bytes, done) {
    void pump(new CompressionStream('deflate-raw'), bytes, Infinity).then((packed) =>
      done(typeof packed === 'string' ? new Uint8Array() : packed),
    );
  },
  inflate(packed, bytesMax, done) {
    void pump(new DecompressionStream('deflate-raw'), packed, bytesMax).then(done);
  },
};

/** Passes bytes through a compression stream, until it has produced more than `bytesMax`. */
async function pump(
  stream: {
    readonly readable: ReadableStream<Bytes>;
    readonly writable: WritableStream<BufferSource>;
  },
  bytes: Uint8Array,
  bytesMax: number,
): Promise<Inflated> {
  const writer = stream.writable.getWriter();
  // Ignore write errors. Corrupt input also makes the reader fail, and the error is handled there.
  writer.write(Uint8Array.from(bytes)).catch(() => {});
  writer.close().catch(() => {});
  const chunks: Bytes[] = [];
  let length = 0;
  const reader = stream.readable.getReader();
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) break;
      length += value.length;
      if (length > bytesMax) {
        void reader.cancel();
        return 'tooLarge';
      }
      chunks.push(value);
    }
  } catch {
    return 'corrupt';
  }
  return joined(chunks, length);
}

function joined(chunks: readonly Bytes[], length: number): Uint8Array {
  const all = new Uint8Array(length);
  let at = 0;
  for (const chunk of chunks) {
    all.set(chunk, at);
    at += chunk.length;
  }
  return all;
}
