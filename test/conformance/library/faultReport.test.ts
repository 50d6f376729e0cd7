/** Tests the rows, causes and coverage that `forEachFault` reports. The runs wait in real time, so they overlap. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createClient } from 'redis';
import { describe, expect, test } from 'vitest';
import {
  forEachFault,
  startCluster,
  startSentinel,
  startServer,
} from '../../../src/node/bridge/library/index.ts';
import type { FaultTestRun, World } from '../../../src/node/bridge/library/slotscope.d.ts';
import { connect, LOST_REPLY, rejectionOf, runFault } from './faultRuns.ts';

type Run = FaultTestRun<World>;

async function countAndCredit(run: Run): Promise<void> {
  const redis = connect(run);
  await run.during(async () => {
    await redis.incr('requests');
    await redis.incrby('balance', 10);
  });
  assert.equal(await redis.get('balance'), '10');
}

const failUnderFault = ({ fault }: Run): void => assert.equal(fault, 'none');

describe.concurrent('a row', () => {
  test('of a pass shows a lost lock, without its random ID', async () => {
    const row = await runFault('partition', startSentinel, async (run) => {
      const redis = connect(run);
      await run.during(() => redis.set(`lock:${randomUUID()}`, 'mine', 'NX'));
    });

    expect(row).toMatchObject({ result: 'passed', lostWrites: 1 });
    expect(row.table).toMatch(/passed +SET "lock:#" on A .* 1 lost: "lock:#"/);
  });

  test('counts the loss of each call of during once', async () => {
    const row = await runFault('empty-restart', startServer, async (run) => {
      const redis = connect(run);
      await run.during(() => redis.set('a', '1'));
      await run.during(() => redis.set('b', '1'));
    });

    expect(row).toMatchObject({ lostWrites: 2, lostKeys: ['a', 'b'] });
  });

  test('of an accepted failure shows its error', async () => {
    const body = async (run: Run): Promise<void> => {
      await run.during(() => connect(run).incr('n'));
      if (run.fault !== 'none') throw new ReferenceError('total is\nnot defined');
    };
    const { table } = await runFault('lost-reply', startServer, body, { accept: ['lost-reply'] });

    expect(table).toMatch(/lost-reply +accepted .* \(ReferenceError: total is not defined\)\n/);
  });
});

describe.concurrent('thorough', () => {
  test('without it, the last line names the write that was not struck', async () => {
    const { result, table } = await runFault('lost-reply', startServer, countAndCredit);

    expect(result).toBe('passed');
    expect(table).toMatch(
      /\nNot tried: .*any fault at INCRBY "balance";.*thorough: true tries more\.$/,
    );
  });

  test('it finds the later write, and its advice repeats that row', async () => {
    const options = { ...LOST_REPLY, thorough: true };
    const { message, results } = await rejectionOf(
      forEachFault(startServer, countAndCredit, options),
    );
    const at = { command: 'INCRBY', key: 'balance' };

    expect(results.map(({ result }) => result)).toEqual(['passed', 'passed', 'failed']);
    expect(message).toContain('failed under 1 of 1 fault');
    expect(message).toContain(
      "{ only: ['lost-reply'], at: { command: 'INCRBY', key: 'balance' } }",
    );
    expect((await runFault('lost-reply', startServer, countAndCredit, { at })).result).toBe(
      'failed',
    );
  });

  test('it strikes ten distinct writes in several calls of during, and names the rest', async () => {
    const body = async (run: Run): Promise<void> => {
      const redis = connect(run);
      await run.during(async () => {
        for (const id of [1, 22, randomUUID()]) await redis.set(`order:${id}`, '1');
        await redis.eval("return redis.call('SET', 'undeclared', 1)", 0);
      });
      await run.during(async () => {
        if (run.fault === 'none') await redis.set('once', '1');
        for (const key of 'abcdefgh') await redis.set(key, '1');
      });
    };
    const { results, table } = await forEachFault(startServer, body, {
      only: ['crash'],
      holdMs: 1,
      thorough: true,
    });

    // The first row also strikes "a", in the second call.
    expect(results.slice(1).map(({ struckAt }) => struckAt?.key)).toEqual([
      'order:1',
      null,
      ...'b c d e f g'.split(' '),
    ]);
    expect(table).toContain('any fault at SET "once", SET "h";');
  });

  test.for([
    [startServer, []],
    [startSentinel, ['sentinel-failover', 'split-clients']],
    [startCluster, ['split-clients']],
  ] as const)('FAULTS lists the optional faults only with ALL (%#)', async ([start, optional]) => {
    await using world = await start();
    const usual = (await world.control('FAULTS')) as string[];

    expect(await world.control('FAULTS', 'all')).toEqual([...usual, ...optional]);
    await expect(world.control('FAULTS', 'EVERY')).rejects.toThrow('usage: FAULTS [ALL]');
  });

  test('a plain SENTINEL FAILOVER loses the writes of a client that stays', async () => {
    const { cause, lostWrites } = await runFault(
      'sentinel-failover',
      startSentinel,
      async (run) => {
        const redis = connect(run);
        await run.during(async () => {
          for (const order of [1, 2, 3]) await redis.sadd('orders', order);
        });
        assert.equal(await redis.scard('orders'), 3);
      },
    );

    expect(lostWrites).toBe(3);
    expect(cause).toContain('Pause the writes on the master before SENTINEL FAILOVER');
  });

  test('a subscriber that stays with the old master after SENTINEL FAILOVER is named', async () => {
    const { cause } = await runFault('sentinel-failover', startSentinel, async (run) => {
      const subscriber = connect(run, { connectionName: 'deaf' });
      await subscriber.subscribe('news');
      await connect(run, { connectionName: 'sound', failoverDetector: true }).subscribe('news');
      const publisher = connect(run, { failoverDetector: true });
      await run.during(async () => {
        const closed = run.fault === 'none' ? null : once(subscriber, 'close');
        await publisher.publish('news', 'x');
        await closed;
      });
      failUnderFault(run);
    });

    expect(cause).toMatch(/"deaf" \(ioredis\) stayed in SUBSCRIBE "news".*\+switch-master/);
    expect(cause).not.toContain('"sound"');
  });

  test('clients on both sides of a partition both get the lock', async () => {
    const body = async (run: Run): Promise<void> => {
      const clients = [connect(run), connect(run, { socketTimeout: 2_000 })];
      await Promise.all(clients.map((redis) => redis.ping()));
      const replies = await run.during(async () => {
        const taken = [];
        for (const redis of clients) taken.push(await redis.set('lock', 'mine', 'NX'));
        // Both hold it before the partition heals.
        return { taken, renewed: await clients[0]?.pexpire('lock', 60_000) };
      });
      assert.deepEqual(replies, { taken: ['OK', run.fault === 'none' ? null : 'OK'], renewed: 1 });
    };
    const row = await runFault('split-clients', startSentinel, body);

    expect(row).toMatchObject({ result: 'passed', lostWrites: 2 });
    expect(row.table).not.toContain('no client on the other side');
  });

  test('connections with one name stay on one side, and the row says so', async () => {
    const { table } = await runFault('split-clients', startSentinel, async (run) => {
      const pool = [0, 1].map(() => connect(run, { connectionName: 'shop' }));
      await Promise.all(pool.map((redis) => redis.ping()));
      await run.during(async () => {
        for (const redis of pool) await redis.incr('n');
      });
    });

    expect(table).toMatch(/2 lost.*no client on the other side/);
  });
});

describe.concurrent('a cause', () => {
  const failAfter =
    (work: (redis: ReturnType<typeof connect>) => Promise<unknown>, options = {}) =>
    async (run: Run): Promise<void> => {
      const redis = connect(run, options);
      await run.during(() => work(redis));
      failUnderFault(run);
    };

  test('names a message that was published twice', async () => {
    const { cause } = await runFault(
      'lost-reply',
      startServer,
      failAfter((redis) => redis.publish('news', 'x')),
    );

    expect(cause).toContain(
      'the same PUBLISH "news" on another connection, and it published the message a second time',
    );
  });

  test('names a job that was sent again with a new tag', async () => {
    const push = (redis: ReturnType<typeof connect>): Promise<unknown> =>
      redis.lpush('jobs', randomUUID()).catch(() => push(redis));
    const { cause } = await runFault(
      'lost-reply',
      startServer,
      failAfter(push, { maxRetriesPerRequest: 0 }),
    );

    expect(cause).toMatch(/LPUSH "jobs" with other arguments.*Make a repetition harmless/);
  });

  test('names a command that was aborted, and persistence for the data that a single server lost', async () => {
    const work = async (redis: ReturnType<typeof connect>): Promise<void> => {
      await redis.set('setup', '1');
      await redis.lpush('jobs', 'a').catch(() => {});
    };
    const body = failAfter(work, { maxRetriesPerRequest: 0, connectionName: 'mailer' });
    const { cause } = await runFault('crash', startServer, body, {
      holdMs: 50,
      at: { key: 'jobs' },
    });

    expect(cause).toContain(
      'The client "mailer" (ioredis) lost its connection before the reply to LPUSH "jobs", and did not send',
    );
    expect(cause).toContain('set appendonly yes');
  });

  test('names a write that a resumed server may have executed twice', async () => {
    const body = failAfter((redis) => redis.incr('n'), { socketTimeout: 2_000 });
    const { cause } = await runFault('hang', startServer, body, { holdMs: 6_000 });

    expect(cause).toContain('may have changed the data twice');
  });

  test('names only the key from which a lost pop took its element', async () => {
    const { cause, lostKeys } = await runFault('crash-with-lag', startSentinel, async (run) => {
      const redis = connect(run);
      await redis.lpush('mail', 'a');
      await redis.wait(2, 0);
      await run.during(() => redis.brpop('urgent', 'mail', 'mail:low', 0));
      assert.equal(await redis.llen('mail'), 0);
    });

    expect(lostKeys).toEqual(['mail']);
    expect(cause).toMatch(/element of "mail" from the old master.*getting a job twice/);
  });

  test('has no error of a handshake, and no password', async () => {
    const start = (): Promise<World> => startServer({ password: 'hunter2' });
    const { cause } = await runFault('lost-reply', start, async (run) => {
      const options = {
        ...run.world.nodes[0],
        password: 'hunter2',
        name: 'shop',
        RESP: 2,
      } as const;
      const redis = await createClient(options)
        .on('error', () => {})
        .connect();
      run.cleanup(() => redis.destroy());
      await run.during(() => redis.set('a', '1').catch(() => redis.get('a')));
      failUnderFault(run);
    });

    expect(cause).toContain('The client "shop" (node-redis)');
    expect(cause).not.toMatch(/ERR|hunter2/);
  });
});

test('replayDir gets a file for each failure, with the error, and the message has no link', async ({
  onTestFinished,
}) => {
  const parent = mkdtempSync(join(tmpdir(), 'slotscope-test-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const replayDir = join(parent, 'ci', 'replays');
  const body = async (run: Run): Promise<void> => {
    await countAndCredit(run);
    if (run.fault !== 'none') throw new Error('the counter is wrong');
  };

  const { message } = await rejectionOf(
    forEachFault(startServer, body, { ...LOST_REPLY, thorough: true, replayDir }),
  );

  expect(readdirSync(replayDir).toSorted()).toEqual(['lost-reply-2.json', 'lost-reply.json']);
  expect(readFileSync(join(replayDir, 'lost-reply.json'), 'utf8')).toContain(
    'the counter is wrong',
  );
  expect(message).toContain(join(replayDir, 'lost-reply-2.json'));
  expect(message).not.toContain('#s2');
});

test('the longest wait does not count the time in which the process was stalled', async () => {
  const { longestWaitMs } = await runFault('lost-reply', startServer, async (run) => {
    const stall = (): number => (
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2_500),
      1
    );
    const redis = connect(run, { retryStrategy: stall });
    await run.during(() => redis.set('a', '1'));
  });

  expect(longestWaitMs).toBeLessThan(1_900);
});
