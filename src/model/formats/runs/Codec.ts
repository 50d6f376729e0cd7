/** The decompressed bytes, or the reason why there are none. */
export type Inflated = Uint8Array | 'corrupt' | 'tooLarge';

/**
 * A codec for raw deflate (RFC 1951). It uses callbacks because platforms provide compression only
 * asynchronously.
 */
export interface Codec {
  deflate(bytes: Uint8Array, done: (packed: Uint8Array) => void): void;
  inflate(packed: Uint8Array, bytesMax: number, done: (bytes: Inflated) => void): void;
}
