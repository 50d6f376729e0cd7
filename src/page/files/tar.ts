/** Reads and writes tar archives, and unpacks gzip files. */
import { Inflate } from 'pako';
import { Readable } from 'streamx';
import { extract, pack, type Header } from 'tar-stream';
import { toByteArray, toBytes } from '../../model/base/utf8.ts';
import type { UploadedFile } from '../../model/protocol/WorldInput.ts';

type Bytes = Uint8Array<ArrayBuffer>;

/** Paths are binary strings, because an archive does not record their encoding. */
interface TarEntry extends Pick<Header, 'type' | 'size' | 'mode'> {
  readonly path: string;
  readonly linkPath: string;
  /** The offset in the archive at which the content ends. */
  readonly end: number;
  /** The content is skipped unless it is read before the next entry is requested. */
  readonly read: () => Promise<Bytes[]>;
}

const READ_BYTES = 2 ** 20;
/** A part of this size unpacks to at most 16 MiB. */
const PACKED_PART_BYTES = 2 ** 14;
/** The library would search any amount of padding for another entry. This exceeds what it reads ahead. */
const GAP_BYTES_MAX = 16 * 2 ** 20;
const GZIP_MARK = 0x1f;

/** Whether a file is gzipped, in which case its size does not show the size of its contents. */
export async function isPacked(file: Blob): Promise<boolean> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  return first === GZIP_MARK && second === 0x8b;
}

/**
 * Yields a file's content, which is unpacked if it is gzipped, until it exceeds the limit. Throws if it
 * is damaged.
 */
export async function* readUnpacked(file: Blob, bytesMax: () => number): AsyncGenerator<Bytes> {
  let bytes = 0;
  for await (const part of (await isPacked(file)) ? gunzip(file) : readParts(file, READ_BYTES)) {
    yield part;
    if ((bytes += part.length) > bytesMax()) return;
  }
}

async function* readParts(file: Blob, partBytes: number): AsyncGenerator<Bytes> {
  for (let start = 0; start < file.size; start += READ_BYTES) {
    const bytes = new Uint8Array(await file.slice(start, start + READ_BYTES).arrayBuffer());
    for (let at = 0; at < bytes.length; at += partBytes) yield bytes.subarray(at, at + partBytes);
  }
}

/** A browser's `DecompressionStream` rejects a file with several members, or with zeros after its end. */
async function* gunzip(file: Blob): AsyncGenerator<Bytes> {
  const unpacked: Bytes[] = [];
  let inflate: Inflate | undefined;
  for await (const part of readParts(file, PACKED_PART_BYTES)) {
    // pako continues with the next member only if that member begins in the same part.
    if (!inflate || (inflate.ended && part[0] === GZIP_MARK)) inflate = new Inflate();
    inflate.onData = (bytes) => unpacked.push(bytes);
    if (!inflate.push(part)) throw new Error(inflate.msg);
    yield* unpacked.splice(0);
  }
  if (!inflate?.ended) throw new Error('The gzip file is truncated.');
}

/** Yields the entries of a plain or gzipped archive. Throws if it is damaged. */
export async function* readTar(file: Blob): AsyncGenerator<TarEntry> {
  // The library's types omit these options. A V7 archive has no mark of its format.
  const archive = extract({ filenameEncoding: 'latin1', allowUnknownFormat: true } as object);
  let end = 0;
  Readable.from(readUnpacked(file, () => end + GAP_BYTES_MAX)).pipe(archive, () => {});
  for await (const content of archive) {
    const { name, linkname, type, size, mode } = content.header;
    end = content.offset + size;
    // The library has decoded the paths of a pax header as UTF-8.
    const pax = content.header.pax as { path?: string; linkpath?: string } | null;
    yield {
      path: pax?.path ? toBytes(name) : name,
      linkPath: pax?.linkpath ? toBytes(linkname) : linkname,
      type,
      size,
      mode,
      end,
      read: () => Array.fromAsync(content as AsyncIterable<Bytes>),
    };
    content.resume();
  }
}

/** @param files have binary strings as their texts */
export async function writeTar(files: readonly UploadedFile[]): Promise<Blob> {
  const archive = pack();
  for (const { name, text } of files) archive.entry({ name }, toByteArray(text));
  archive.finalize();
  return new Blob(await Array.fromAsync(archive as AsyncIterable<Bytes>), {
    type: 'application/x-tar',
  });
}
