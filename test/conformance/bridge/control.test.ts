import { once } from 'node:events';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { asked, openSocket } from './rawSocket.ts';
import { RunningBridge } from './RunningBridge.ts';
import { runProgram } from './runProgram.ts';

let bridge: RunningBridge;
beforeAll(async () => {
  bridge = await RunningBridge.start({ nodes: 6 });
});
afterAll(() => bridge.stop());

const port = (node: number): string => String(bridge.portOf(node));

test('a killed node ends its connections and refuses new ones until it is started again', async () => {
  const socket = await openSocket(bridge.portOf(3));
  await asked(socket, 'PING\r\n');
  const closed = once(socket, 'close');

  expect(await bridge.control('kill', port(3))).toBe('OK');
  await closed;
  const { stderr } = await bridge.cli(['-p', port(3), 'ping']);
  expect(stderr).toContain('Connection refused');
  expect(await bridge.control('restart', port(3))).toBe('OK');
  const back = async (): Promise<string> =>
    (await bridge.cli(['-p', port(3), 'ping'])).stdout.trim();
  await expect.poll(back).toBe('PONG');
});

test('SHUTDOWN by a client closes the port as well', async () => {
  await bridge.cli(['-p', port(5), 'shutdown', 'nosave']);
  const refused = async (): Promise<string> => (await bridge.cli(['-p', port(5), 'ping'])).stderr;
  await expect.poll(refused).toContain('Connection refused');

  expect(await bridge.control('restart', port(5))).toBe('OK');
});

test('a paused node accepts connections and replies when it resumes', async () => {
  await bridge.control('pause', port(4));
  const socket = await openSocket(bridge.portOf(4));
  let received = '';
  socket.on('data', (bytes: Buffer) => (received += bytes.toString()));
  socket.write('PING\r\n');
  const state = await bridge.control('status');

  expect(state).toContain(`${port(4)} B/1 paused`);
  expect(received).toBe('');
  await bridge.control('resume', port(4));
  await expect.poll(() => received).toBe('+PONG\r\n');
  socket.destroy();
});

test('latency between nodes delays a client that waits for a replica', async () => {
  await bridge.control('latency', '100');
  const startMs = performance.now();
  const { stdout } = await bridge.cli(['-p', port(1)], { input: 'set c 1\nwait 1 20000\n' });

  expect(stdout).toBe('OK\n1\n');
  expect(performance.now() - startMs).toBeGreaterThan(195);
  expect(await bridge.control('heal')).toBe('OK');
});

test('a client that sends invalid bytes gets an error and is closed, while others continue', async () => {
  const [bad, good] = [await openSocket(bridge.controlPort), await openSocket(bridge.controlPort)];
  const closed = once(bad, 'close');

  expect(await asked(bad, '*1\r\n+x\r\n')).toBe("-ERR Protocol error: expected '$', got '+'\r\n");
  await closed;
  expect(await asked(good, 'PING\r\n')).toBe('+PONG\r\n');
  good.destroy();
});

test('an HTTP request from a browser gets no reply', async () => {
  const socket = await openSocket(bridge.controlPort);
  const closed = once(socket, 'close');
  let received = '';
  socket.on('data', (bytes: Buffer) => (received += bytes.toString()));
  socket.write(`POST / HTTP/1.1\r\nHost: x\r\n\r\nKILL ${port(0)}\r\n`);
  await closed;

  expect(received).toBe('');
  expect(await bridge.control('status')).toContain(`${port(0)} A up`);
});

test('an endless argument is rejected before it fills the memory', async () => {
  const socket = await openSocket(bridge.controlPort);
  const closed = once(socket, 'close');
  socket.resume();
  socket.write('*1\r\n$999999999\r\n');
  await closed;

  expect(await bridge.control('ping')).toBe('PONG');
});

/** Returns redis-cli's output when it runs in a terminal. */
async function inTerminal(...words: string[]): Promise<string> {
  const command = ['redis-cli', '-p', String(bridge.controlPort), ...words].join(' ');
  // The BSD `script` of macOS takes its command after the file.
  const args =
    process.platform === 'darwin'
      ? ['-q', '/dev/null', 'sh', '-c', command]
      : ['-qec', command, '/dev/null'];
  const { stdout } = await runProgram('script', args);
  return stdout.replaceAll('\r', '');
}

test('redis-cli prints the status as lines: through INFO in a terminal, and through any command in a pipe or RESP3', async () => {
  const lines = /^time .*\n\d+ A up master .*\n\d+ B up .*/;

  expect(await inTerminal('info')).toMatch(lines);
  expect(await inTerminal('info', 'log', port(0), '2')).toMatch(/^\d+\.\d{3} .*\n\d+\.\d{3} /);
  expect(await inTerminal('-3', 'status')).toMatch(lines);
  expect(await inTerminal('-3', 'info')).toMatch(lines);
  expect(await bridge.control('status')).toMatch(lines);
  expect(await bridge.control('-3', 'status')).toMatch(lines);
  expect(await bridge.control('info')).toMatch(lines);
  expect(await inTerminal('commands')).toContain('[--directive value ...] - restart the node');
});

test('client libraries can send control commands', async () => {
  const ioredis = new Redis(bridge.controlPort);
  expect(await ioredis.call('STATUS')).toMatch(/^time /);
  ioredis.disconnect();
  for (const RESP of [2, 3] as const) {
    const client = createClient({ url: `redis://127.0.0.1:${bridge.controlPort}`, RESP });
    await client.connect();
    expect(await client.sendCommand(['STATUS'])).toMatch(/^time /);
    client.destroy();
  }
});
