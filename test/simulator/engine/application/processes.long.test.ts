import { expect, test } from 'vitest';
import { ApplicationRun, applicationSetup, runOnce } from '../../../support/ApplicationRun.ts';

function run(source: string, instances = 1, settings = 'mode replication') {
  return new ApplicationRun(applicationSetup(source, settings, 10, instances));
}

function start(body: string, settings?: string) {
  return run(`async function start(redis) { ${body} }`, 1, settings);
}

test('each instance keeps its variables until it crashes', () => {
  const played = run(
    `let served = 0;
    function start(redis, { instance }) { record('start', ['start', instance, served]); }
    function request(redis, { instance }) { record('count', ['count', instance, ++served]); }`,
    2,
  ).play(2_000, 'crash client 2', 500);
  expect(played.application.instances.map(({ isDown }) => isDown)).toEqual([false, true]);
  const values = played.wait(3_000).values as [string, number, number][];
  const counts = (instance: number) =>
    values.filter((one) => one[1] === instance).map((one) => one[2]);
  expect(counts(1)).toEqual([...counts(1).keys()]);
  const restart = counts(2).lastIndexOf(0);
  expect(restart).toBeGreaterThan(5);
  expect(counts(2).slice(restart, restart + 3)).toEqual([0, 1, 2]);
});

test('a record belongs to its own request when several await one promise', () => {
  const { application } = run(`let load;
    function start() {}
    async function request(redis, { number }) {
      load ??= sleep(500).then(() => { load = null; if (number % 2) throw new Error('odd'); });
      load.catch(() => {}).then(() => record('number', number));
      try { await load; } catch {}
      record('number', number);
    }
    function check(history) {
      for (const one of history.records('number')) history.expect(one.value === one.request);
    }`).wait(3_000);
  expect(application).toMatchObject({ verdict: 'unbroken', error: null });
  expect(application.checked).toBeGreaterThan(50);
});

test('timers fire at their times until they are cleared', () => {
  const { values } = start(`const began = Date.now();
    const note = (name) => record('timer', [name, Date.now() - began]);
    const interval = setInterval(note, 100, 'interval');
    clearTimeout(setTimeout(note, 50, 'cleared'));
    setTimeout(note, 86_400_000, 'tomorrow');
    setTimeout(() => clearInterval(interval), 250);
    setImmediate(note, 'immediate');`);
  expect(values).toEqual([
    ['immediate', 1],
    ['interval', 100],
    ['interval', 200],
  ]);
});

test.each([
  ['a detached function', '(async () => { await sleep(1); missing; })();', 'missing'],
  ['a timer', 'setTimeout(() => missing, 1);', 'missing'],
  ['a command', "redis.set('k', 'v'); redis.incr('k');", 'not an integer'],
  ['Promise.all', "Promise.all([Promise.reject(new Error('all'))]);", 'all'],
  ['finally', "Promise.reject(new Error('last')).finally(() => {});", 'last'],
])('an unhandled error in %s is never a pass', (_name, code, text) => {
  const rule = "function check(history) { history.expectAtMost('one', 999); }";
  for (const entry of ['request', 'start']) {
    const { application } = run(`${rule}\nfunction ${entry}(redis) { record('one', 1); ${code} }`);
    expect(application).toMatchObject({
      verdict: 'failed',
      error: { isUnhandled: true, line: 2, text: expect.stringContaining(text) },
    });
  }
});

test('a rejection that gets a handler in time is not reported', () => {
  const { application, values } = start(`const fail = async () => { throw new Error('no'); };
    try { await fail(); } catch {}
    await Promise.allSettled([fail(), fail()]);
    await Promise.race([sleep(1), sleep(5).then(fail)]);
    await Promise.all([fail(), fail()]).catch(() => record('end', 1));`);
  expect([application.error, values]).toEqual([null, [1]]);
});

test('a blocking command adds its timeout to that of the client', () => {
  const played = start(`const began = Date.now();
    record('pop', [await redis.brpop('jobs', 3), Math.round((Date.now() - began) / 1000)]);
    await redis.brpop('jobs', 0).catch(({ message }) => record('error', message));`).wait(40_000);
  expect(played.values).toEqual([[null, 3]]);
  expect(played.application.instances[0]).toMatchObject({ blockedIn: 'BRPOP', nodes: [0] });
  expect(played.play('power off A', 5_000).values).toHaveLength(1);
  expect(played.wait(25_000).values[1]).toBe('Connection is closed.');
});

test.each([
  ['mode replication', 'subscribe', 'news', 'message', 'publish'],
  ['mode sentinel', 'psubscribe', 'n*', 'pmessage', 'publish'],
  ['mode cluster', 'subscribe', 'news', 'message', 'publish'],
  ['mode cluster', 'ssubscribe', 'news', 'smessage', 'spublish'],
])('in %s, %s is repeated after a lost connection', (mode, subscribe, name, event, publish) => {
  const played = start(
    `const subscriber = redis.duplicate([], { shardedSubscribers: true });
    subscriber.on('${event}', (...args) => record('got', Number(args.at(-1))));
    await subscriber.${subscribe}('${name}');
    for (let n = 1; n <= 6; n++) { await redis.${publish}('news', n); await sleep(1000); }`,
    mode,
  ).play('disconnect client 1 for 2 s', 1_000);
  expect(played.application.instances[0]?.channels).toEqual([]);
  expect(played.wait(4_000).values).toEqual([1, 2, 5, 6]);
  expect(played.application.instances[0]?.channels).toEqual([name]);
});

test('a worker is limited for each wake-up and second, and not for its lifetime @costly', () => {
  const steady = start("for (;;) { await redis.incr('n'); await sleep(1); }");
  expect(steady.application).toMatchObject({ phase: 'running', error: null });
  expect(steady.world.application?.steps.length).toBeGreaterThan(1_500);
  const flood = start('for (;;) { for (let n = 0; n < 200_000; ) n++; await sleep(1); }');
  expect(flood.application).toMatchObject({ phase: 'stopped', error: { limit: 'stepsPerSecond' } });
});

test('a pasted module runs, and its errors keep their lines', () => {
  const { values, application } = run(`import Redis, {
      ReplyError as Refused } from 'ioredis'
    import { randomUUID } from 'node:crypto';
    const client = new Redis({ host: 'cache' });
    client.on('error', console.error);
    export const setup = () => client.defineCommand('one', { numberOfKeys: 1, lua: 'return 1' });
    export async function start() {
      if (await client.one('k')) record('id', randomUUID()); else record('id', null)
      await client.hset('k', { a: 1 })
      await client.get('k').catch((error) => record('refused', error instanceof Refused))
      process.exit();
    }
    export default { start };`);
  expect(values.slice(0, 2)).toEqual([
    expect.stringMatching(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/),
    true,
  ]);
  expect(application.error).toMatchObject({
    line: 11,
    text: expect.stringContaining('Use a constant'),
  });
});

test('a helper that a program calls start is not an entry point', () => {
  const { application, values } = run(
    "let n = 0; function start() { record('n', ++n); } function request() { start(); }",
  );
  expect([application.hasStart, new Set(values)]).toEqual([false, new Set([1])]);
});

test.each([
  ["redis.brpop('jobs', 0)", 'function named start'],
  ["for (;;) await redis.brpop('jobs', 1)", 'function named start'],
  ['setInterval(() => {}, 100)', 'function named start'],
  ["await redis.subscribe('news')", 'function named start'],
  ["require('bullmq')", 'test library'],
  ['redis.scanStream()', 'Call scan in a loop'],
  ["await Promise.allSettled([redis.brpop('jobs', 0), redis.get('k')])", 'redis.duplicate()'],
])('in setup, %s says what to write instead', (code, advice) => {
  const { application } = runOnce(code, 'mode replication').wait(5_000);
  expect(application).toMatchObject({
    phase: 'stopped',
    error: { text: expect.stringContaining(advice) },
  });
});

test('a command that follows a forced reconnection gets its own reply', () => {
  const { values } = start(`const other = redis.duplicate();
    await other.subscribe('news');
    other.disconnect(true);
    record('reply', await redis.echo('mine'));`);
  expect(values).toEqual(['mine']);
});

test('setup may leave the timer of a timeout behind', () => {
  const played = runOnce('await Promise.race([redis.ping(), sleep(8000)]);', 'mode replication');
  expect(played.wait(9_000).application).toMatchObject({ phase: 'running', error: null });
});

test('a program that calls start itself is told to remove that line', () => {
  const { application } = run('async function start(redis) {}\nstart().catch(console.error);');
  expect(application.error).toEqual({ line: 2, text: expect.stringContaining('Remove this call') });
});
