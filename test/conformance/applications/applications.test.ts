import { describe, expect, onTestFinished, test } from 'vitest';
import { isServerMissing } from '../../../tools/realServers/serverPrograms.ts';
import { runOnce } from '../../support/ApplicationRun.ts';
import { compareExample } from './compareExample.ts';
import { RealApplication } from './RealApplication.ts';

const CALLS =
  String.raw`set('k', '值\0é😀', 'EX', 60) | get('k') | strlen('k') | getrange('k', 0, 1) | get('none') | incr('k')
  | set('k', 1, 'NX') | set('e', null) | get('e') | set('o', {}) | get('o') | mset({ a: 1, b: true }) | mget(['a', 'b'], 'c')
  | hset('h', { x: 1 }) | hset('h', new Map([['__proto__', 2]])) | hgetall('h') | hgetall('none') | call('HGETALL', 'h') | call('hgetall', 'h')
  | zadd('z', 1.5, 'm') | zscore('z', 'm') | zrange('z', 0, -1, 'WITHSCORES') | zpopmin('z') | sadd('s', [1, 2]) | smembers('s') | sismember('s', 1)
  | incrbyfloat('f', 0.5) | rpush('l', 'x') | blpop('l', 1) | blpop('l', 0.01) | xadd('x', '1-1', 'f', 'v') | xread('STREAMS', 'x', 0)
  | eval('return {1, ARGV[1], false}', 0, 'a') | eval('return redis.error_reply("NO way")', 0) | wait(0, 1) | ping() | get()
  | multi().incr('a').incr('k').hgetall('h').exec() | multi().get().exec() | multi([['get', 'a']]).exec() | multi().exec()
  | watch('a') | incr('a') | multi().incr('a').exec() | pipeline().incr('k').get('a').exec() | config('GET', 'maxmemory')`.split(
    /\s+\| /,
  );

describe.skipIf(isServerMissing('redis-7.0'))('against ioredis and a real server', () => {
  test('calls return the same values', async () => {
    const show = '(_, part) => (part instanceof Error ? part.message : part)';
    const body = CALLS.map(
      (call) =>
        `record('r', ${JSON.stringify(call)} + JSON.stringify(await redis.${call}.catch((error) => error), ${show}));`,
    ).join('\n');
    const real = new RealApplication(`async function setup(redis) { ${body} }`);
    onTestFinished(() => real.stop());
    await real.start('redis-7.0', false);
    expect(real.records).toHaveLength(CALLS.length);
    expect(runOnce(body).wait(500).values).toEqual(real.records.map(({ value }) => value));
  });

  test('a payment whose reply is lost is charged twice', async () => {
    expect(await compareExample('redis-7.0', 'payment-retry', 'lostReply')).toEqual({
      real: 'broken',
      simulated: 'broken',
    });
  });
});
