/** Compares MEMORY USAGE of large values with a real server's, and tests the tools that use it. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { RunningBridge } from './bridge/RunningBridge.ts';
import { runProgram } from './bridge/runProgram.ts';
import type { Argv } from './Family.ts';
import { encodeCommand, RealServer, type RealClient } from './RealServer.ts';
import { plainReply, type ReplyNode, readNode } from './replies.ts';
import { SimulatedServer } from './SimulatedServer.ts';

const texts = (count: number, bytes: number): string[] =>
  Array.from({ length: count }, (_, at) => `m${at}`.padEnd(bytes, '.'));

/**
 * Repeats a lookup until rehashing is complete. Redis rehashes a grown hash table incrementally,
 * one bucket per lookup.
 */
const settled = (look: Argv): Argv[] => Array.from({ length: 3000 }, () => look);

const FILLING: readonly Argv[] = [
  ['SET', 'string', 'x'.repeat(20_000)],
  ['RPUSH', 'list', ...texts(5000, 30), ...texts(50, 900)],
  ['SADD', 'integers', ...texts(500, 0).map((_, at) => String(at * 1000))],
  ['SADD', 'set', ...texts(3000, 20)],
  ['HSET', 'hash', ...texts(2000, 70)],
  ['ZADD', 'zset', ...texts(3000, 12).flatMap((member, at) => [String(at), member])],
  ...texts(700, 20).map((text, at) => ['XADD', 'stream', `${at + 1}-1`, 'field', text]),
  ...settled(['SISMEMBER', 'set', 'x']),
  ...settled(['HEXISTS', 'hash', 'x']),
  ...settled(['ZSCORE', 'zset', 'x']),
];

let real: RealServer;
let client: RealClient;
let simulated: SimulatedServer;
beforeAll(async () => {
  real = await RealServer.start();
  client = await real.open();
  simulated = new SimulatedServer(1);
  await client.send(FILLING);
  for (const argv of FILLING) simulated.run(argv);
});
afterAll(() => real.stop());

async function both(...argv: string[]): Promise<[real: string, simulated: string]> {
  return [(await client.send([argv])).join(), simulated.run(argv)];
}

test.each(['string', 'list', 'integers', 'set', 'hash', 'stream'])(
  'a large %s takes the same bytes',
  async (key) => {
    for (const samples of ['0', '1', '5']) {
      const [wanted, found] = await both('MEMORY', 'USAGE', key, 'SAMPLES', samples);
      expect(found, `SAMPLES ${samples}`).toBe(wanted);
    }
  },
);

test('a skiplist takes the same bytes apart from its random levels', async () => {
  const [wanted, found] = (await both('MEMORY', 'USAGE', 'zset', 'SAMPLES', '0')).map(plainReply);

  // The random levels of 3000 skiplist nodes take 16,000 bytes on average, with a standard
  // deviation of 600.
  expect(Math.abs(Number(found) - Number(wanted))).toBeLessThan(4000);
});

test('MEMORY STATS has the same names in the same order, and the same tables', async () => {
  const [wanted = [], found = []] = (await both('MEMORY', 'STATS')).map(
    (bytes) => readNode(bytes, 0)?.items ?? [],
  );
  const names = (items: readonly ReplyNode[]) =>
    items.filter((_, at) => at % 2 === 0).map(({ text }) => text);
  const tables = (items: readonly ReplyNode[]) =>
    items.flatMap((one) => one.items ?? []).map(({ text }) => text);

  expect(names(found)).toEqual(names(wanted));
  expect(tables(found)).toEqual(tables(wanted));
});

test('MEMORY DOCTOR says the same of little data, of enough, and after a peak', async () => {
  const verdicts = new Set<string>();
  const steps: Argv[] = [
    ['PING'],
    ['DEBUG', 'POPULATE', '10000', 'some', '1000'],
    ['SETRANGE', 'peak', '40000000', 'x'],
    ['DEL', 'peak'],
  ];
  for (const step of steps) {
    await both(...step);
    simulated.catchUp(200);
    // The allocator's overhead depends on the machine.
    const [wanted = '', found] = (await both('MEMORY', 'DOCTOR')).map((bytes) =>
      (plainReply(bytes) as string)
        .replaceAll(/ \* High .*\n\n/g, '')
        .replace(/^Hi Sam, I can't[^]*|^Sam, .*\n\nI'm here.*\n$/, 'fine'),
    );
    expect(found).toBe(wanted);
    verdicts.add(wanted);
  }
  expect(verdicts.size).toBe(3);
});

test('redis-cli --bigkeys and --memkeys sum up a bridge as they do a real server', async () => {
  const bridge = await RunningBridge.start({ nodes: 1, flags: ['--mode', 'standalone'] });
  const other = await RealServer.start();
  onTestFinished(async () => {
    other.stop();
    await bridge.stop();
  });
  const filling = [...FILLING.filter(([name]) => name !== 'ZADD'), ['ZADD', 'zset', '1', 'a']];
  const summaries = async (port: number): Promise<string[]> => {
    const cli = (flag: string, input?: string) =>
      runProgram('redis-cli', ['-p', String(port), flag], input === undefined ? {} : { input });
    await cli('--pipe', filling.map(encodeCommand).join(''));
    const ran = [await cli('--bigkeys'), await cli('--memkeys')];
    // Types are listed in the order of a hash table.
    return ran.flatMap(({ stdout }) => stdout.split('-- summary --')[1]?.split('\n').sort() ?? []);
  };

  const found = await summaries(bridge.port);

  expect(found).toEqual(await summaries(other.port));
  expect(found.join('\n')).toMatch(
    /Biggest +list found '"list"' has 5050 items[^]*'"hash"' has \d+ bytes/,
  );
});
