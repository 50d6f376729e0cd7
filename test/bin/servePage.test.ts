/**
 * Tests who can open the served page: this machine, and others if they are allowed. The tests use
 * only loopback addresses.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { openAddresses, readServeOptions, serveFrom } from '../../bin/servePage.mjs';

const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(join(folder, 'index.html'), 'here');

test.each([
  [[], {}],
  [['--host'], { host: '0.0.0.0' }],
  [['--host', '127.0.0.2', '--port', '8080'], { host: '127.0.0.2', port: '8080' }],
  [['--port=8080', '--host'], { host: '0.0.0.0', port: '8080' }],
  [['--host=127.0.0.2'], { host: '127.0.0.2' }],
  [['--hots'], 'unknown flag --hots; valid flags: --port --host'],
  [['--port'], '--port needs a value'],
  [['--port', '--host'], '--port needs a value'],
  [['8080'], 'unexpected argument 8080; valid flags: --port --host'],
])('%j is read as %j', (args, options) => {
  expect(readServeOptions(args)).toEqual(options);
});

test('addresses other than loopback and link-local are reachable by others', () => {
  const card = { netmask: '', mac: '', cidr: null };
  const lo = { ...card, family: 'IPv4', address: '127.0.0.1', internal: true } as const;
  const lan = { ...card, family: 'IPv4', address: '192.168.1.20', internal: false } as const;
  const link = {
    ...card,
    family: 'IPv6',
    address: 'fe80::1',
    internal: false,
    scopeid: 2,
  } as const;
  expect(openAddresses({ lo: [lo], eth0: [link, lan], gone: undefined })).toEqual(['192.168.1.20']);
});

// macOS has no 127.0.0.2 unless it is configured.
test.skipIf(process.platform === 'darwin')(
  'each address has the page at the same port, the first that is free on all of them',
  async () => {
    const taken = createServer();
    await new Promise<void>((resolve) => {
      taken.listen(0, '127.0.0.2', resolve);
    });
    const address = taken.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    const server = await serveFrom(folder, port, ['127.0.0.1', '127.0.0.2']);
    const texts = await Promise.all(server.urls.map(async (url) => (await fetch(url)).text()));
    await server.close();
    taken.close();

    const ports = server.urls.map((url) => Number(new URL(url).port));
    expect(server.urls.map((url) => new URL(url).hostname)).toEqual(['127.0.0.1', '127.0.0.2']);
    expect(ports[0]).toBeGreaterThan(port);
    expect(ports[1]).toBe(ports[0]);
    expect(texts).toEqual(['here', 'here']);
  },
);

test('a port that the system has reserved is skipped', async () => {
  const listen = vi.spyOn(Server.prototype, 'listen').mockImplementationOnce(function (
    this: Server,
  ) {
    this.emit('error', Object.assign(new Error('permission denied'), { code: 'EACCES' }));
    return this;
  });
  onTestFinished(() => listen.mockRestore());
  const server = await serveFrom(folder, 14_200, ['127.0.0.1']);
  await server.close();

  expect(Number(new URL(server.urls[0] ?? '').port)).toBeGreaterThan(14_200);
});
