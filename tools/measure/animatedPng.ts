/**
 * Joins screenshots into an animated PNG file. Pixels that have not changed since the previous frame
 * are transparent, which keeps the file small.
 */
import { crc32, deflateSync, inflateSync } from 'node:zlib';
import type { Page } from '@playwright/test';

export interface Shot {
  /** A PNG image in base64. */
  readonly png: string;
  readonly lastsMs: number;
}

const SIGNATURE = Buffer.from('\x89PNG\r\n\x1A\n', 'latin1');
/** The bytes of a chunk's length, name and checksum. */
const CHUNK_FRAME_BYTES = 12;
/** A frame stays on the screen, and the next one is drawn over it. */
const KEEP_AND_BLEND = Buffer.from([0, 1]);

/** @param page a blank page, which compares the frames */
export async function animatedPng(page: Page, shots: readonly Shot[]): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let sequence = 0;
  for (const [at, { png, lastsMs }] of shots.entries()) {
    const changes = await page.evaluate(encodeChanges, [png, shots[at - 1]?.png] as const);
    const still = Buffer.from(changes, 'base64');
    const header = contentOf(still, 'IHDR');
    // The animation repeats without end.
    if (at === 0) chunks.push(chunk('IHDR', header), chunk('acTL', uint(shots.length), uint(0)));
    const place = [header.subarray(0, 8), uint(0), uint(0)];
    const delay = [uint(Math.round(lastsMs), 2), uint(1_000, 2)];
    chunks.push(chunk('fcTL', uint(sequence++), ...place, ...delay, KEEP_AND_BLEND));
    // The browser compresses for speed, not for size.
    const pixels = deflateSync(inflateSync(contentOf(still, 'IDAT')), { level: 9 });
    chunks.push(at === 0 ? chunk('IDAT', pixels) : chunk('fdAT', uint(sequence++), pixels));
  }
  return Buffer.concat([SIGNATURE, ...chunks, chunk('IEND')]);
}

/** Runs in the page. Returns a PNG image in base64. */
async function encodeChanges([png, before]: readonly [
  string,
  string | undefined,
]): Promise<string> {
  const canvas = document.createElement('canvas');
  const context = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D;
  const pixelsOf = async (base64: string): Promise<ImageData> => {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${base64}` });
    await image.decode();
    [canvas.width, canvas.height] = [image.width, image.height];
    context.drawImage(image, 0, 0);
    return context.getImageData(0, 0, image.width, image.height);
  };
  const old = before === undefined ? [] : new Uint32Array((await pixelsOf(before)).data.buffer);
  const pixels = await pixelsOf(png);
  const now = new Uint32Array(pixels.data.buffer);
  for (const [at, pixel] of old.entries()) if (pixel === now[at]) now[at] = 0;
  context.putImageData(pixels, 0, 0);
  return canvas.toDataURL('image/png').replace(/^.*,/, '');
}

function uint(value: number, bytes = 4): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntBE(value, 0, bytes);
  return buffer;
}

function chunk(name: string, ...parts: readonly Buffer[]): Buffer {
  const named = Buffer.concat([Buffer.from(name), ...parts]);
  return Buffer.concat([uint(named.length - name.length), named, uint(crc32(named))]);
}

/** Joins the contents of all chunks that have this name. */
function contentOf(file: Buffer, name: string): Buffer {
  const parts: Buffer[] = [];
  for (let at = SIGNATURE.length; at < file.length;) {
    const length = file.readUInt32BE(at);
    if (file.toString('latin1', at + 4, at + 8) === name)
      parts.push(file.subarray(at + 8, at + 8 + length));
    at += CHUNK_FRAME_BYTES + length;
  }
  return Buffer.concat(parts);
}
