/**
 * Several clients track keys on a bridge and on a real server. Each must receive the same messages
 * at the same positions among its replies. Data commands from all families check that every change
 * is notified, and nothing else.
 */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { openSocket } from './bridge/rawSocket.ts';
import { RunningBridge } from './bridge/RunningBridge.ts';
import { Draw } from './Draw.ts';
import { familiesNamed } from './families.ts';
import type { Argv } from './Family.ts';
import { encodeCommand, RealServer } from './RealServer.ts';
import { readNode } from './replies.ts';
import { sampleOf } from '../support/sampleOf.ts';

const CLIENTS = 5;
/**
 * The remaining clients receive redirected messages and change no data. In Redis, but not here, the
 * command determines whether such a message precedes or follows the reply.
 */
const WORKERS = 3;
const STEPS = 2500;

/**
 * Marks the end of a client's commands in one step. As a CLIENT subcommand, it leaves CLIENT
 * CACHING in effect.
 */
const END: Argv = ['CLIENT', 'LIST', 'TYPE', 'end'];
const IS_END = /^-ERR (Unknown client type 'end'|Can't execute 'client\|list')/;

class Connection {
  id = '';
  #bytes = '';
  readonly socket: Socket;

  constructor(socket: Socket) {
    this.socket = socket.setEncoding('latin1');
    socket.on('data', (data) => (this.#bytes += String(data)));
  }

  static async open(port: number): Promise<Connection> {
    const connection = new Connection(await openSocket(port));
    onTestFinished(() => void connection.socket.destroy());
    connection.id = (await connection.send([['CLIENT', 'ID']])).join().slice(1, -2);
    return connection;
  }

  /**
   * Sends commands and returns everything received since the previous step, up to the reply to the
   * last of them.
   *
   * @param waiting blocking commands that are sent in the same write and answered later
   */
  async send(commands: readonly Argv[], waiting: readonly Argv[] = []): Promise<string[]> {
    this.socket.write([...commands, END, ...waiting].map(encodeCommand).join(''), 'latin1');
    const received: string[] = [];
    for (;;) {
      const end = readNode(this.#bytes, 0)?.end;
      if (end === undefined) {
        await once(this.socket, 'data');
        continue;
      }
      const one = this.#bytes.slice(0, end);
      this.#bytes = this.#bytes.slice(end);
      if (IS_END.test(one)) return received;
      received.push(one);
    }
  }
}

const DATA = familiesNamed(
  'strings keys lists hashes sets zsets bits hyperloglog geo sorting dump streams'.split(' '),
);
/** Commands that block, or whose effect depends on chance or the clock. */
const EXCLUDED =
  /^(b[lrz]|xread|xclaim|xautoclaim|spop|select|flush|swapdb|debug|config|multi|exec)|expire|etex$/i;
const ENDS = /^p?[ex]x(at)?(\0|$)/i;

function dataCommands(draw: Draw): Argv[] {
  const isFit = (argv: Argv): boolean =>
    !EXCLUDED.test(argv[0] ?? '') && !argv.some((word) => ENDS.test(word) || word.length > 1000);
  const drawn = draw.many(1, 4, () => draw.pick(DATA).next(draw)).flat();
  const ends = draw.chance(5)
    ? [['PEXPIREAT', draw.anyKey(), draw.pick(['1', '99999999999999'])]]
    : [];
  return [['EXISTS', ...draw.many(1, 6, () => draw.anyKey())], ...drawn.filter(isFit), ...ends];
}

/** `#2` stands for the id of the third client. */
function turnOn(draw: Draw): Argv {
  const prefixes = draw.many(0, 3, () => ['PREFIX', draw.pick(['s', 'set', 'list:', 'h', 'z'])]);
  const mode = draw.pick([[], [], ['OPTIN'], ['OPTOUT'], ['BCAST', ...prefixes.flat()]]);
  const redirect = draw.chance(30) ? ['REDIRECT', `#${draw.between(WORKERS, CLIENTS - 1)}`] : [];
  return ['CLIENT', 'TRACKING', 'ON', ...mode, ...redirect, ...draw.options(30, ['NOLOOP'])];
}

function ownCommands(draw: Draw): Argv[] {
  return draw.pick<() => Argv[]>([
    () => [turnOn(draw)],
    () => [['CLIENT', 'TRACKING', 'OFF'], turnOn(draw)],
    () => [['CLIENT', 'TRACKING', 'OFF'], turnOn(draw)],
    () => [['CLIENT', 'CACHING', draw.pick(['YES', 'NO'])]],
    () => [
      ['CLIENT', 'TRACKINGINFO'],
      ['CLIENT', 'GETREDIR'],
      ['CLIENT', 'INFO'],
    ],
    () => [['INFO', 'clients', 'stats']],
    () => [draw.pick([['SUBSCRIBE', '__redis__:invalidate'], ['UNSUBSCRIBE']])],
    () => [[draw.pick(['FLUSHDB', 'FLUSHALL', 'PING', 'PING'])]],
  ])();
}

const SCRIPTS = [
  "return redis.call('exists', ARGV[1])",
  "return redis.call('del', KEYS[1])",
  "redis.call('exists', KEYS[1]) return redis.call('set', KEYS[1], 1)",
  'return 1',
];

function script(draw: Draw): Argv {
  const keys = [draw.key('string'), draw.anyKey()];
  return [draw.pick(['EVAL', 'EVAL', 'EVAL_RO']), draw.pick(SCRIPTS), '2', ...keys, draw.anyKey()];
}

/**
 * Generates a command that blocks on the key `list:w` or `zset:w`, and a command that unblocks it.
 */
function waitAndFill(draw: Draw): readonly [Argv, Argv] {
  const push = ['RPUSH', 'list:w', ...draw.many(1, 2, () => 'a')];
  const add = ['ZADD', 'zset:w', '1', 'a'];
  return draw.pick<readonly [Argv, Argv]>([
    [['BLPOP', 'list:w', '0'], push],
    [['BLMOVE', 'list:w', 'list:to', 'LEFT', 'LEFT', '0'], push],
    [['BLMPOP', '0', '1', 'list:w', 'LEFT'], push],
    [['BZPOPMIN', 'zset:w', '0'], add],
    [['BZMPOP', '0', '1', 'zset:w', 'MIN'], add],
  ]);
}
const WAITED = ['list:w', 'list:to', 'zset:w'];

function step(draw: Draw): Argv[] {
  if (draw.chance(25)) return ownCommands(draw);
  if (draw.chance(2)) return [['RESET'], ['HELLO', draw.pick(['2', '3', '3'])], turnOn(draw)];
  const caching = draw.chance(20) ? [['CLIENT', 'CACHING', draw.pick(['YES', 'NO'])]] : [];
  if (draw.chance(10)) return [...caching, script(draw)];
  if (draw.chance(80)) return [...caching, ...dataCommands(draw)];
  const inside = [...dataCommands(draw), ...(draw.chance(20) ? [turnOn(draw)] : [])];
  return [...caching, ['MULTI'], ...inside, ...dataCommands(draw), ['EXEC']];
}

const IS_MESSAGE = /^(>|\*3\r\n\$7\r\nmessage\r\n)/;
/** The parts of the replies that this test compares. Other tests compare the rest. */
const OF_TRACKING =
  /tracking_\w+:\d+|flags=\w+|redir=\S+|^-ERR (Prefix|CLIENT|You).*|^..\r\n\$5\r\nflags[^]*/g;

/** @param ids the client IDs so far, in connection order */
function comparable(received: readonly string[], ids: readonly string[]): string[] {
  const named = (text: string): string =>
    text.replaceAll(/(?<=redir=|\n:)\d+/g, (id) => (id === '0' ? id : `#${ids.indexOf(id)}`));
  // The invalidation message for a flush has a null in the receiver's protocol version (see
  // trackingMessage.ts), so normalize it to RESP3.
  return received.map((one) =>
    named(
      IS_MESSAGE.test(one)
        ? one.replace(/\$-1\r\n$/, '_\r\n')
        : (one.match(OF_TRACKING)?.join() ?? 'reply'),
    ),
  );
}

/** Returns what the sending client received in each step. */
async function play(port: number, seed: number): Promise<string[][]> {
  const draw = new Draw(seed);
  const ids: string[] = [];
  const open = async (): Promise<Connection> => {
    const connection = await Connection.open(port);
    ids.push(connection.id);
    await connection.send([['HELLO', ids.length % 2 === 0 && ids.length > WORKERS ? '2' : '3']]);
    return connection;
  };
  const clients: Connection[] = [];
  while (clients.length < CLIENTS) clients.push(await open());
  await clients[0]?.send([['FLUSHALL']]);
  const withIds = (argv: Argv): Argv =>
    argv.map((word, at) =>
      argv[at - 1] === 'REDIRECT' ? (clients[Number(word[1])]?.id ?? '') : word,
    );
  const steps: string[][] = [];
  while (steps.length < STEPS) {
    const at = draw.below(draw.chance(50) ? WORKERS : CLIENTS);
    const client = clients[at] as Connection;
    const commands = at < WORKERS ? step(draw) : ownCommands(draw);
    const received = comparable(await client.send(commands.map(withIds)), ids);
    steps.push([`step ${steps.length}, client ${at}: ${JSON.stringify(commands)}`, ...received]);
    if (at < WORKERS && draw.chance(5)) {
      const [wait, fill] = waitAndFill(draw);
      const other = clients[(at + 1) % WORKERS] as Connection;
      const before = await client.send(
        [
          ['DEL', ...WAITED],
          ['EXISTS', ...WAITED],
        ],
        [wait],
      );
      const all = [
        ...before,
        ...(await other.send([['UNSUBSCRIBE'], ['EXISTS', ...WAITED], fill])),
        ...(await client.send([])),
      ];
      steps.push([`client ${at} waits: ${wait.join(' ')}`, ...comparable(all, ids)]);
    }
    if (!draw.chance(at < WORKERS ? 1 : 8)) continue;
    await quit(client);
    clients[at] = await open();
  }
  for (const client of clients) await quit(client);
  return steps;
}

async function quit({ socket }: Connection): Promise<void> {
  socket.write(encodeCommand(['QUIT']));
  await once(socket, 'close');
}

let bridge: RunningBridge;
let real: RealServer;
beforeAll(async () => {
  bridge = await RunningBridge.start({ nodes: 1, flags: ['--mode', 'standalone'] });
  real = await RealServer.start();
});
afterAll(async () => {
  await bridge.stop();
  real.stop();
});

test.each(sampleOf([1, 2], 1))(
  `${STEPS} steps of ${CLIENTS} clients that track keys, seed %i`,
  async (seed) => {
    const [wanted, found] = await Promise.all([play(real.port, seed), play(bridge.port, seed)]);

    for (const [at, received] of wanted.entries()) expect(found[at]).toEqual(received);
    const all = wanted.flat();
    for (const kind of [
      '>2\r\n$10\r\ninvalidate\r\n*',
      '*3\r\n$7\r\nmessage',
      '>2\r\n$21\r\ntracking-redir',
    ])
      expect(all.filter((one) => one.startsWith(kind)).length).toBeGreaterThan(5);
  },
);
