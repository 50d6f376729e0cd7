import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { request, type IncomingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { startStaticServer } from '../../bin/staticServer.mjs';

const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
const TEXT = 'let a = 1;\n'.repeat(1_000);
for (const name of ['page.js', 'font.woff2']) writeFileSync(join(folder, name), TEXT);
const server = await startStaticServer({ folder });
afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

const DECODERS = { br: brotliDecompressSync, gzip: gunzipSync, identity: (body: Buffer) => body };

/** Returns the raw response, which `fetch` would decompress. */
function get(
  name: string,
  accepted: string,
): Promise<{ headers: IncomingHttpHeaders; body: Buffer }> {
  return new Promise((resolve, reject) => {
    request(server.url + name, { headers: { 'accept-encoding': accepted } }, (response) => {
      const pieces: Buffer[] = [];
      response.on('data', (piece: Buffer) => pieces.push(piece));
      response.on('end', () => resolve({ headers: response.headers, body: Buffer.concat(pieces) }));
    })
      .on('error', reject)
      .end();
  });
}

test.each([
  ['gzip, deflate, br, zstd', 'br'],
  // A browser sends this header over plain HTTP.
  ['gzip, deflate', 'gzip'],
  ['GZIP', 'gzip'],
  ['br;q=0, gzip', 'gzip'],
  ['br ; q=0.5, gzip;q=0.8', 'gzip'],
  ['*', 'br'],
  ['br;q=0.000, *', 'gzip'],
  ['gzip;q=0', 'identity'],
  ['gzip;q=0.5, identity', 'identity'],
  ['gzip;q=much', 'identity'],
  ['*;q=0, identity', 'identity'],
  ['zstd', 'identity'],
  ['', 'identity'],
] as const)(
  'a script requested with Accept-Encoding "%s" is sent as %s',
  async (accepted, sent) => {
    const { headers, body } = await get('page.js', accepted);

    expect(headers['content-encoding'] ?? 'identity').toBe(sent);
    expect(headers.vary).toBe('Accept-Encoding');
    expect(DECODERS[sent](body).toString()).toBe(TEXT);
    expect(body.length < TEXT.length / 10).toBe(sent !== 'identity');
  },
);

test('a font has its content type, and is not compressed again', async () => {
  const { headers, body } = await get('font.woff2', 'gzip, br');

  expect(headers['content-type']).toBe('font/woff2');
  expect(headers['content-encoding']).toBeUndefined();
  expect(body.toString()).toBe(TEXT);
});

test('a page is sent again after an upgrade that keeps its size and modification time', async () => {
  const install = (text: string): void => {
    writeFileSync(join(folder, 'index.html'), text);
    utimesSync(join(folder, 'index.html'), 1, 1);
  };
  install('release 1');
  const etag = (await get('', '')).headers.etag ?? '';
  // Without its own Cache-Control header, `fetch` would forbid the answer 304.
  const headers = { 'if-none-match': etag, 'cache-control': 'max-age=0' };

  const unchanged = await fetch(server.url, { headers });
  install('release 2');
  const upgraded = await fetch(server.url, { headers });

  expect([unchanged.status, upgraded.status]).toEqual([304, 200]);
  expect(await upgraded.text()).toBe('release 2');
});

test('the request for a file that is still being built waits for it, and other requests do not', async () => {
  const requested = Promise.withResolvers<void>();
  const built = Promise.withResolvers<void>();
  const building = await startStaticServer({
    folder,
    waitFor(path) {
      if (path !== '/later.txt') return undefined;
      requested.resolve();
      return built.promise;
    },
  });
  onTestFinished(building.close);

  const later = fetch(`${building.url}later.txt?query`);
  await requested.promise;
  expect(await (await fetch(`${building.url}page.js`)).text()).toBe(TEXT);
  writeFileSync(join(folder, 'later.txt'), 'built');
  built.resolve();

  expect(await (await later).text()).toBe('built');
});
