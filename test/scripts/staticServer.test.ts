import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { compressAssets } from '../../scripts/compressAssets.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';

const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
afterAll(() => rmSync(folder, { recursive: true }));
const TEXT = 'let a = 1;\n'.repeat(1_000);
writeFileSync(join(folder, 'page.js'), TEXT);

/** Returns the raw response, which `fetch` would decompress. */
function get(url: string, accepted: string): Promise<{ encoding: unknown; body: Buffer }> {
  return new Promise((resolve, reject) => {
    request(url, { headers: { 'accept-encoding': accepted } }, (response) => {
      const pieces: Buffer[] = [];
      response.on('data', (piece: Buffer) => pieces.push(piece));
      response.on('end', () =>
        resolve({ encoding: response.headers['content-encoding'], body: Buffer.concat(pieces) }),
      );
    })
      .on('error', reject)
      .end();
  });
}

test('text is compressed with an encoding that the browser accepts', async () => {
  const server = await startStaticServer({ folder });
  const url = `${server.url}page.js`;
  const [brotli, gzip, plain] = [
    await get(url, 'gzip, deflate, br'),
    await get(url, 'gzip'),
    await get(url, 'identity'),
  ];
  await server.close();

  expect([brotli.encoding, gzip.encoding, plain.encoding]).toEqual(['br', 'gzip', undefined]);
  expect(brotliDecompressSync(brotli.body).toString()).toBe(TEXT);
  expect(gunzipSync(gzip.body).toString()).toBe(TEXT);
  expect(plain.body.toString()).toBe(TEXT);
  expect(brotli.body.length).toBeLessThan(TEXT.length / 10);
});

test.each(['packed.js', 'packed.css'])('%s is served from its Brotli copy alone', async (name) => {
  writeFileSync(join(folder, name), TEXT);
  compressAssets(folder);
  rmSync(join(folder, name));
  const server = await startStaticServer({ folder });
  const url = `${server.url}${name}`;
  const [brotli, plain] = [await get(url, 'gzip, deflate, br'), await get(url, 'gzip')];
  await server.close();

  expect([brotli.encoding, plain.encoding]).toEqual(['br', undefined]);
  expect(brotliDecompressSync(brotli.body).toString()).toBe(TEXT);
  expect(plain.body.toString()).toBe(TEXT);
});
