/** Tests the control port commands that test suites use, in virtual time. */
import { describe, expect, test } from 'vitest';
import {
  runControlCommand,
  type ControlSession,
} from '../../../../src/node/bridge/control/runControlCommand.ts';
import type { LostWrite, Status } from '../../../../src/node/bridge/library/slotscope.d.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import type { LiveOptions } from '../../../../src/playback/host/live/liveSetup.ts';
import { INPUTS_MAX } from '../../../../src/model/protocol/limits.ts';
import { contextOf } from '../../../support/controlContext.ts';
import { HostBench } from '../../../support/hostBench.ts';
import { LiveBench } from '../../../support/liveWorld.ts';

const SESSION: ControlSession = {
  resp: 2,
  isAllowed: true,
  isEnding: false,
  hasToken: false,
  login: () => false,
};
const CLUSTER = { mode: 'cluster', masters: 3, replicas: 1 } as const;
const WATCHED = {
  mode: 'sentinel',
  replicas: 2,
  sentinels: { count: 3, quorum: 2, downAfterMs: 2_000 },
} as const;

function controlled(options: Partial<LiveOptions> = {}) {
  const bench = new LiveBench(options);
  bench.world.nameWrites();
  const context = contextOf(bench.world);
  const order = (line: string): unknown => runControlCommand(context, SESSION, line.split(' '));
  const json = (line: string): unknown => JSON.parse(order(`JSON ${line}`) as string);
  const lost = () =>
    (json('LOST') as LostWrite[]).map((one) => [one.command.join(' '), one.reason]);
  return { bench, order, json, lost };
}

describe('LOST', () => {
  test('lists a killed master’s unreplicated writes as soon as no retransmission can deliver them', () => {
    const { bench, order, json, lost } = controlled(CLUSTER);
    const program = bench.connect(0);
    program.ask('SET b kept\r\n');
    order('CUT 7000 7003');
    program.ask('SET b gone\r\nLPUSH b wrongtype\r\nSET b unchanged NX\r\n');
    program.ask('MULTI\r\nINCR {b}1\r\nGET b\r\nDEL b\r\nEXEC\r\n');
    order('KILL 7000');
    expect(order('OWNER b')).toBe(7000);
    const expected = ['SET b gone', 'INCR {b}1', 'DEL b'].map((one) => [one, 'asyncReplication']);
    expect(lost()).toEqual([]);
    expect(json('ATRISK')).toHaveLength(expected.length);

    while (order('OWNER b') === 7000) bench.run(1);
    expect(lost()).toEqual(expected);
    bench.run(5_000);
    expect(lost()).toEqual(expected);
    expect(order('LOST')).toContainEqual(
      expect.stringMatching(
        /^30\.00\d 7000 "SET" "b" "gone": its master stopped or was replaced before/,
      ),
    );
  });

  test('distinguishes writes before and after a snapshot within the same second', () => {
    const { bench, order, lost } = controlled();
    const program = bench.connect();
    for (const line of ['SET a 1', 'SAVE', 'SET b 2']) {
      program.ask(`${line}\r\n`);
      bench.run(100);
    }
    bench.run(3_000);
    order('RESTART 7000');
    bench.run(100);

    expect(lost()).toEqual([['SET b 2', 'emptyRestart']]);
  });

  test('counts the writes that are too old to be listed @costly', () => {
    const { bench, order, json } = controlled();
    const program = bench.connect();
    const value = 'x'.repeat(2 ** 20);
    for (let key = 0; key < 70; key++) {
      program.send(`*3\r\n$3\r\nSET\r\n$3\r\n${100 + key}\r\n$${value.length}\r\n${value}\r\n`);
      bench.run(20);
    }
    order('RESTART 7000');
    bench.run(100);

    const [first, ...named] = json('LOST') as LostWrite[];
    expect(named.at(-1)?.key).toBe('169');
    expect(first?.why).toMatch(new RegExp(`^${70 - named.length} more are lost`));
  });
});

describe('ERROR', () => {
  test('answers in the order of a pipeline, and executes nothing', () => {
    const { bench, order } = controlled();
    order('ERROR set -LOADING TIMES 2');

    expect(bench.connect().ask('SET a 1\r\nGET a\r\nSET a 2\r\nSET a 3\r\n')).toBe(
      '-LOADING\r\n$-1\r\n-LOADING\r\n+OK\r\n',
    );
  });

  test('aborts or discards a transaction', () => {
    const { bench, order } = controlled();
    const program = bench.connect();
    order('ERROR incr OOM');
    expect(program.ask('MULTI\r\nINCR a\r\nEXEC\r\n')).toMatch(/^\+OK\r\n-OOM\r\n-EXECABORT/);
    order('ERROR exec OOM');
    expect(program.ask('MULTI\r\nINCR a\r\nEXEC\r\nGET a\r\n')).toMatch(/-OOM\r\n\$-1\r\n$/);
  });

  test('can target one node or subcommands and last until HEAL, without affecting replication', () => {
    const { bench, order } = controlled({ replicas: 1 });
    const [master, replica] = [bench.connect(0), bench.connect(1)];
    order('ERROR * BUSY ALWAYS AT 7001');
    order('ERROR config NOPERM');

    expect(master.ask('SET a 1\r\nCONFIG GET hz\r\n')).toBe('+OK\r\n-NOPERM\r\n');
    expect(replica.ask('GET a\r\nPING\r\n')).toBe('-BUSY\r\n-BUSY\r\n');
    order('HEAL');
    expect(replica.ask('GET a\r\n')).toBe('$1\r\n1\r\n');
  });
});

test('STATUS reports client-facing faults, as text and as JSON', () => {
  const { order, json } = controlled({ replicas: 1 });
  order('CUT 7000 *,clients');
  order('LATENCY 5 7001 clients');
  order('LATENCY 7 7001 clients');

  expect(json('INFO')).toMatch(/cut 7000 <-> 7001,clients .*\nfault \d slow 7 ms 7001 <-> clients/);
  const { faults, nodes } = json('STATUS') as Status;
  expect(faults).toMatchObject([{ to: [7001], withClients: true }, { addedMs: 7 }]);
  expect(nodes[1]).toMatchObject({ url: 'redis://127.0.0.1:7001', master: 7000, link: 'up' });
});

test.each([
  [{}, 'ERROR stet OOM', "no node has a command 'stet'"],
  [{}, 'ERROR set a\r\nb', 'the error text must be a single line'],
  [{}, 'ERROR set OOM no room', 'quote the text if it contains spaces'],
  [{}, 'ERROR set OOM TIMES 0', 'times must be a whole number'],
  [{}, 'CUT clients 7000', "'clients' can only be in the second group"],
  [{}, 'JSON', 'usage: JSON command'],
  [{}, 'JSON OWNER', 'usage: OWNER key'],
  [{}, 'ADVANCE 86400001', 'use CLOCK to expire keys'],
  [{}, 'MASTER mymaster', 'no Sentinel is running'],
  [{ masters: 2 }, 'OWNER a', 'because several are running'],
  [CLUSTER, 'MASTER', 'in a cluster, use OWNER key'],
  [{ mode: 'cluster', masters: 0, empty: 1 }, 'OWNER b', 'no node owns slot 3300'],
  [{ ...WATCHED, masters: 2 }, 'MASTER', 'the Sentinels monitor mymaster, mymaster2'],
] as const)('%j: %j is refused', (options, line, text) => {
  expect(controlled(options).order(line)).toEqual({
    error: expect.stringContaining(text) as string,
  });
});

describe('LINK', () => {
  test.each([CLUSTER, WATCHED])('opens the same run of a $mode, in the same state', (options) => {
    const { bench, order } = controlled(options);
    const program = bench.connect(0);
    program.ask('SET b "\\xff\\x00"\r\n');
    bench.give({ type: 'clock.set', offsetUs: 700 });
    for (const line of ['LATENCY 2', 'LATENCY 1 7000 clients', 'ERROR get OOM KEY b']) order(line);
    program.ask('GET b\r\n');
    bench.run(10);
    for (const line of ['HEAL', 'CUT 7000 *,clients', 'RESTART 7001 AT 7101']) order(line);
    bench.run(9_000);
    program.close('gone');
    const [page, link] = (order('LINK https://example.org/lab/#old') as string).split('#');

    expect(page).toBe('https://example.org/lab/');
    expect(new HostBench(engineApi).get('run.openLink', { link: link ?? '' })).toMatchObject({
      nowUs: bench.world.nowUs,
      shared: { isSameState: true },
    });
  });

  test('is refused for a run with more than a link or a file holds, and REPORT says so', () => {
    const { bench, order, json } = controlled();
    const program = bench.connect();
    for (let sent = 0; sent < INPUTS_MAX; sent++) program.send('\n');

    expect(order('LINK')).toEqual({
      error: expect.stringContaining('exceeds the recording limit') as string,
    });
    expect(json('REPORT')).toMatch(/log of 7000[^]*no link to this run/);
  });
});
