/**
 * Joins screenshots into an animated WebP file. The browser encodes each frame without loss, and
 * pixels that have not changed are transparent, which keeps the file small.
 */
import type { Page } from '@playwright/test';

export interface Shot {
  /** A PNG image in base64. */
  readonly png: string;
  readonly lastsMs: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
}

const HAS_ALPHA = 0x10;
const IS_ANIMATED = 0x02;
/** The length of `RIFF`, the file's size and `WEBP`. */
const FILE_HEADER_BYTES = 12;

/** @param page a blank page, which encodes the frames */
export async function animatedWebp(
  page: Page,
  shots: readonly Shot[],
  size: Size,
): Promise<Buffer> {
  const extent = [uint(size.width - 1, 3), uint(size.height - 1, 3)];
  const frames: Buffer[] = [];
  for (const [at, { png, lastsMs }] of shots.entries()) {
    const still = await page.evaluate(encodeChanges, [
      png,
      shots[at - 1]?.png ?? png,
      at > 0,
    ] as const);
    const image = chunkIn(Buffer.from(still, 'base64'), 'VP8L');
    // The frame is at the top left corner, and is blended with the previous one.
    frames.push(
      chunk('ANMF', uint(0, 6), ...extent, uint(Math.round(lastsMs), 3), uint(0, 1), image),
    );
  }
  const features = chunk('VP8X', uint(HAS_ALPHA | IS_ANIMATED, 4), ...extent);
  // Six zero bytes stand for a transparent background and an endless loop.
  return chunk('RIFF', Buffer.from('WEBP'), features, chunk('ANIM', uint(0, 6)), ...frames);
}

/** Runs in the page. Returns a lossless WebP image in base64. */
async function encodeChanges([png, before, isDifference]: readonly [
  string,
  string,
  boolean,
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
  const old = new Uint32Array((await pixelsOf(before)).data.buffer);
  const pixels = await pixelsOf(png);
  const now = new Uint32Array(pixels.data.buffer);
  if (isDifference) for (const [at, pixel] of now.entries()) if (pixel === old[at]) now[at] = 0;
  context.putImageData(pixels, 0, 0);
  return canvas.toDataURL('image/webp', 1).replace(/^.*,/, '');
}

function uint(value: number, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntLE(value, 0, bytes);
  return buffer;
}

/** A RIFF chunk, which is padded to an even length. */
function chunk(name: string, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([
    Buffer.from(name),
    uint(body.length, 4),
    body,
    Buffer.alloc(body.length % 2),
  ]);
}

function chunkIn(file: Buffer, name: string): Buffer {
  for (let at = FILE_HEADER_BYTES; at < file.length;) {
    const length = file.readUInt32LE(at + 4);
    const end = at + 8 + length + (length % 2);
    if (file.toString('latin1', at, at + 4) === name) return file.subarray(at, end);
    at = end;
  }
  throw new Error(`The browser's WebP image has no ${name} chunk.`);
}
