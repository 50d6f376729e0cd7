/**
 * Tests control commands over real sockets: repeated, concurrent, and aimed at nodes with connected
 * clients.
 */
import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { ControlServer } from '../../../src/node/bridge/control/ControlServer.ts';
import { asked, openSocket } from '../../conformance/bridge/rawSocket.ts';
import { freePorts } from '../../conformance/bridge/RunningBridge.ts';
import { contextOf } from '../../support/controlContext.ts';
import { SocketBench, type SocketOptions } from '../../support/SocketBench.ts';

const OK = '+OK\r\n';
const opened: { close(): unknown }[] = [];
afterEach(() => {
  for (const each of opened.splice(0)) each.close();
});

async function start(options: Partial<SocketOptions> = {}): Promise<SocketBench> {
  const world = { mode: 'standalone', masters: 1, replicas: 1, nodes: 2 } as const;
  const bench = await SocketBench.open({ ...world, ...options });
  opened.push(bench);
  return bench;
}

/** Occupies a port, as another program would. */
async function occupy(port: number): Promise<Server> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening');
  opened.push(server);
  return server;
}

/** Resolves when the socket closes, by FIN or by reset. */
function endOf(socket: Socket): Promise<void> {
  return new Promise((resolve) => socket.once('close', () => resolve()));
}

/** Returns the line of the STATUS output that describes the given node. */
async function lineOf(bench: SocketBench, node: string): Promise<string> {
  const lines = (await bench.order('STATUS')).split('\n');
  return lines.find((line) => line.startsWith(bench.named(node))) ?? '';
}

test('killing or starting a node twice has the same effect as doing it once', async () => {
  const bench = await start();
  const program = await bench.connect(0);
  const closed = endOf(program);

  expect(await bench.order('KILL #0')).toBe(OK);
  await expect(openSocket(bench.port)).rejects.toThrow('ECONNREFUSED');
  expect(await bench.order('KILL #0')).toBe(
    bench.named('-ERR node #0 is dead; use RESTART to start it\r\n'),
  );
  await closed;
  for (let times = 0; times < 2; times++) {
    expect(await bench.order('RESTART #0')).toBe(OK);
    expect(await asked(await bench.connect(0), 'PING\r\n')).toBe('+PONG\r\n');
  }
});

test('a restart closes client connections, and clients can reconnect at once', async () => {
  const bench = await start();
  const program = await bench.connect(0);
  expect(await asked(program, 'CONFIG SET save ""\r\nSET a 1\r\n')).toBe(OK + OK);
  const closed = endOf(program);

  expect(await bench.order('RESTART #0')).toBe(OK);
  await closed;
  expect(await asked(await bench.connect(0), 'GET a\r\n')).toBe('$-1\r\n');
});

test('a port in use is reported, and the node starts once it is free', async () => {
  const bench = await start();
  const taken = (port: number): string =>
    `-ERR port ${port} on 127.0.0.1 is in use by another program; choose another port\r\n`;
  await bench.order('KILL #1');
  const other = await occupy(bench.port + 1);

  expect(await bench.order('RESTART #1')).toBe(taken(bench.port + 1));
  expect(await lineOf(bench, '#1')).toMatch(/ A\/1 dead$/);
  expect(await bench.order('POWEROFF #1')).toBe(OK);
  expect(await bench.order('POWERON #1')).toBe(taken(bench.port + 1));
  expect(await lineOf(bench, '#1')).toMatch(/ A\/1 off$/);

  other.close();
  await once(other, 'close');
  expect(await bench.order('POWERON #1')).toBe(OK);
  expect(await asked(await bench.connect(1), 'PING\r\n')).toBe('+PONG\r\n');
});

test('a start that is refused leaves the port as it was', async () => {
  const bench = await start();
  await bench.order('KILL #0');

  expect(await bench.order('RESTART #0 --appendonly maybe')).toMatch(/^-ERR --appendonly 'maybe'/);
  await expect(openSocket(bench.port)).rejects.toThrow('ECONNREFUSED');
  expect(await bench.order('RESTART #0')).toBe(OK);
});

test('a node restarts on another port, keeps it and is addressed by it', async () => {
  const bench = await start();
  const [to] = [await freePorts(1)];
  await asked(await bench.connect(0), 'SET a 1\r\n');

  expect(await bench.order(`RESTART #1 AT ${to}`)).toBe(OK);
  expect(await bench.order('KILL #1')).toBe(
    `-ERR unknown node '${bench.port + 1}'; valid ports: ${nodesText([bench.port, to])}\r\n`,
  );
  await expect(openSocket(bench.port + 1)).rejects.toThrow('ECONNREFUSED');
  bench.skip(7_000);
  expect(await lineOf(bench, String(to))).toMatch(
    / replica of \d+ keys 1 clients 0 link up lag 0$/,
  );
  expect(await asked(await bench.connect(0), 'INFO replication\r\n')).toContain(`port=${to},`);

  expect(await bench.order(`RESTART ${to}`)).toBe(OK);
  expect(await asked(await bench.connect(1), 'PING\r\n')).toBe('+PONG\r\n');
  expect(await bench.order(`RESTART ${to} AT #0`)).toBe(
    bench.named('-ERR port #0 belongs to node A\r\n'),
  );
  expect(await bench.order(`RESTART ${to} AT #1`)).toBe(OK);
  await expect(openSocket(to)).rejects.toThrow('ECONNREFUSED');
});

test('a page that names no port gets the next free one', async () => {
  const bench = await start();
  // The control port comes directly after the nodes' ports, so the next unused port is the one
  // after it.
  const next = bench.port + 3;
  const isFree = await occupy(next).catch(() => null);
  const input = { type: 'node.restart', node: 0, files: 'kept', address: 'new' } as const;

  expect(await bench.bridge.starts.give(input)).toEqual({ ok: true, value: null });
  expect(isFree).not.toBeNull();
  expect(bench.world.ports()[0]).toBeGreaterThan(next);
  expect(await asked(await bench.connect(0), 'PING\r\n')).toBe('+PONG\r\n');
});

test('two concurrent starts of a stopped node do not compete for its port', async () => {
  const bench = await start();
  await bench.order('KILL #0');
  const input = { type: 'node.restart', node: 0, files: 'kept' } as const;
  const { starts } = bench.bridge;

  const done = { ok: true, value: null };
  expect(await Promise.all([starts.give(input), starts.give(input)])).toEqual([done, done]);
  expect(await asked(await bench.connect(0), 'PING\r\n')).toBe('+PONG\r\n');
});

test('pipelined commands are executed and answered in order', async () => {
  const bench = await start();
  const socket = await bench.connect('control');
  let received = '';
  socket.on('data', (bytes: Buffer) => (received += bytes.toString()));
  socket.write(bench.named('KILL #0\r\nRESTART #0\r\nPAUSE #0\r\nPAUSE #0\r\nQUIT\r\n'));
  await endOf(socket);

  expect(received).toBe(
    OK + OK + OK + bench.named('-ERR node #0 is paused; use RESUME to resume it\r\n') + OK,
  );
});

test('commands sent while one is pending are answered after it', async () => {
  const { world } = await start();
  let carryOut = (): void => {};
  const context = {
    ...contextOf(world),
    give: () =>
      new Promise<ReturnType<typeof world.give>>((resolve) => {
        carryOut = () => resolve({ ok: true, value: null });
      }),
  };
  const control = new ControlServer(context, null);
  opened.push(control);
  const port = await freePorts(1);
  await control.open('127.0.0.1', port);
  const [socket, other] = [await openSocket(port), await openSocket(port)];
  let received = '';
  socket.on('data', (bytes: Buffer) => (received += bytes.toString()));

  socket.write(`KILL ${world.ports()[0]}\r\n`);
  await asked(other, 'PING\r\n');
  socket.write('PING\r\nQUIT\r\n');
  await asked(other, 'PING\r\n');
  expect(received).toBe('');
  carryOut();
  await endOf(socket);
  expect(received).toBe(`${OK}+PONG\r\n${OK}`);
});

test('a client that half-closes gets its replies before the connection ends', async () => {
  const program = await (await start()).connect(0);
  let received = '';
  program.on('data', (bytes: Buffer) => (received += bytes.toString()));
  program.end('SET a 1\r\nGET a\r\n');
  await endOf(program);

  expect(received).toBe(`${OK}$1\r\n1\r\n`);
});

test('a node that dies with unread requests resets their connection', async () => {
  const bench = await start();
  const program = await bench.connect(0);
  expect(await asked(program, 'PING\r\n')).toBe('+PONG\r\n');
  await bench.order('PAUSE #0');
  const problem = new Promise((resolve) => program.once('error', resolve));
  program.write('PING\r\n');
  await bench.order('STATUS');
  bench.skip(10);
  await bench.order('KILL #0');

  expect(await problem).toMatchObject({ code: 'ECONNRESET' });
});

test('a paused node that is killed restarts unpaused', async () => {
  const bench = await start();
  await bench.order('PAUSE #0');
  const program = await bench.connect(0);
  const closed = endOf(program);
  program.write('PING\r\n');

  expect(await bench.order('KILL #0')).toBe(OK);
  await closed;
  expect(await lineOf(bench, '#0')).toMatch(/ A dead$/);
  expect(await bench.order('RESTART #0')).toBe(OK);
  expect(await lineOf(bench, '#0')).toMatch(/ A up master/);
});

test('a link can be cut again after healing, and one heal undoes a duplicate cut', async () => {
  const bench = await start();
  const linkAfter = async (ms: number, ...lines: string[]): Promise<string> => {
    for (const line of lines) expect(await bench.order(line)).toBe(OK);
    bench.skip(ms);
    return (await lineOf(bench, '#1')).replace(/^.*link /, '');
  };

  expect(await linkAfter(70_000, 'CUT #0 #1', 'HEAL', 'CUT #0 #1')).toMatch(/^down \d+ s$/);
  // After the heal, the next SYN retransmission can be half a minute away.
  expect(await linkAfter(70_000, 'CUT #0 #1', 'HEAL 2')).toMatch(/^up lag \d+$/);
  expect(await bench.order('STATUS')).not.toContain('fault');
});

test('a loading node reports that it is loading, and accepts control commands meanwhile @costly', async () => {
  const bench = await start({ replicas: 0, nodes: 1, config: { 'enable-debug-command': 'yes' } });
  const program = await bench.connect(0);
  expect(await asked(program, 'DEBUG POPULATE 300000\r\n')).toBe(OK);
  expect(await asked(program, 'SAVE\r\n')).toBe(OK);

  expect(await bench.order('RESTART #0')).toBe(OK);
  expect(await lineOf(bench, '#0')).toMatch(/ loading$/);
  expect(await bench.order('PAUSE #0')).toBe(OK);
  expect(await bench.order('RESUME #0')).toBe(OK);
  expect(await bench.order('RESTART #0')).toBe(OK);
  bench.skip(5_000);
  expect(await lineOf(bench, '#0')).toMatch(/keys 300000 clients 0$/);
});

test('every client must give the token, by AUTH or HELLO', async () => {
  const bench = await start({ token: 'secret' });
  const refusal = '-NOAUTH authentication required; use redis-cli -a TOKEN, or send AUTH TOKEN\r\n';
  const socket = await bench.connect('control');

  expect(await bench.order('STATUS', socket)).toBe(refusal);
  expect(await bench.order('KILL #0', socket)).toBe(refusal);
  expect(await bench.order('HELLO 3', socket)).toBe(refusal);
  expect(await bench.order('AUTH guess', socket)).toBe('-WRONGPASS invalid token\r\n');
  expect(await bench.order('STATUS', socket)).toBe(refusal);
  expect(await bench.order('AUTH secret', socket)).toBe(OK);
  expect(await bench.order('STATUS', socket)).toContain(' A up master');

  const library = await bench.connect('control');
  expect(await bench.order('HELLO 3 AUTH default guess', library)).toMatch(/^-WRONGPASS/);
  expect(await bench.order('HELLO 3 AUTH default secret', library)).toMatch(/^%2\r\n/);
  expect(await bench.order('STATUS', library)).toMatch(/^=\d+\r\ntxt:time /);
});

test('without a token a local client is accepted, whatever password it sends', async () => {
  const bench = await start();
  const socket = await bench.connect('control');

  expect(await bench.order('AUTH of-another-server', socket)).toBe(OK);
  expect(await bench.order('HELLO 2 AUTH default other', socket)).toMatch(/^\*4\r\n/);
  expect(await bench.order('STATUS', socket)).toMatch(/^\$\d+\r\ntime /);
});

function nodesText(ports: readonly number[]): string {
  const [low = 0, high = 0] = ports.toSorted((a, b) => a - b);
  return high === low + 1 ? `${low} to ${high}` : `${low}, ${high}`;
}
