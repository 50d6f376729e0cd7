import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { ApplicationRun, applicationSetup, runOnce } from '../../support/ApplicationRun.ts';

test('QuickJS is the build of this engine version', () => {
  const wasm = readFileSync(
    'node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.wasm',
  );
  expect(createHash('sha256').update(wasm).digest('hex')).toBe(
    '105c3bed22d457e43e3d1c3c1c6959fda62a8fe06f0fc8a985303c3a2be72232',
  );
});

test.each([
  ['let i = 0; while (true) i++;', 'steps'],
  ['const f = () => { for (;;); }; for (;;) try { f(); } catch {}', 'steps'],
  ["/(a+)+$/.test('a'.repeat(50) + 'b');", 'steps'],
  ['while (true) await Promise.resolve();', 'jobs'],
  ['const all = []; for (;;) all.push(new Uint8Array(1e6));', 'memoryMb'],
  ["let all; for (;;) all = [all, 'x'.repeat(200)];", 'memoryMb'],
  ["for (;;) try { redis.get('k'); } catch {}", 'calls'],
  ["await redis.set('k', 'x'.repeat(1e6));", 'dataChars'],
  ["await redis.setrange('k', 3e5, 'x'); await redis.get('k');", 'dataChars'],
])('%s exceeds %s, and leaves the interpreter usable', (code, limit) => {
  expect(runOnce(`\n${code}`).application).toMatchObject({
    phase: 'stopped',
    verdict: 'failed',
    error: { limit, line: 2 },
  });
  expect(runOnce("record('n', new Uint8Array(2e7).length);").values).toEqual([2e7]);
});

test.each([
  ['const deeper = () => 1 + deeper(); deeper();', 'stack overflow'],
  ["JSON.parse('['.repeat(1e5));", 'stack overflow'],
  ["eval('('.repeat(1e5));", 'stack overflow'],
  ['let a = []; for (let i = 0; i < 2e4; i++) a = [a]; JSON.stringify(a);', 'stack overflow'],
  ['const a = ;', 'SyntaxError'],
  ['null.length;', 'TypeError'],
  ["await redis.gett('k');", 'gett is not a function'],
  ["await redis.node('Z').get('k');", 'No node is named Z.'],
  ["await redis.subscribe('k');", 'SUBSCRIBE needs a long-running program'],
  ["record('n', { value: redis.get('k') });", 'Add await'],
  ["record('n', redis.decr('k') - 0);", 'The value is NaN'],
  ["redis.call('expier', 'k', 5);", "unknown command 'expier'"],
  ["record('n');", 'record needs'],
  ["await sleep('long');", 'sleep needs'],
])('%s fails with its line', (code, text) => {
  expect(runOnce(`\n${code}`).application.error).toMatchObject({
    text: expect.stringContaining(text),
    line: 2,
  });
});

test.each([0, 1, 2, 3, 4, 5])('an endless await has its line after %i other calls', (calls) => {
  const { application } = runOnce(`${'Math.abs(1);'.repeat(calls)}\nfor (;;) await 0;`);
  expect(application.error).toMatchObject({ limit: 'jobs', line: 2 });
});

test('a recursion of 70 calls works', () => {
  expect(runOnce("const f = (n) => n && 1 + f(n - 1); record('n', f(70));").values).toEqual([70]);
});

test('a program reaches nothing outside the simulation', () => {
  const names =
    'fetch process window self document localStorage postMessage WebAssembly std os Intl host';
  const run = runOnce(`
    record('found', '${names}'.split(' ').filter((name) => sleep.constructor('return typeof ' + name)() !== 'undefined'));
    record('imported', await import('node:fs').then(() => true, () => false));
    try { require('node:fs'); } catch { record('required', false); }`);
  expect(run.values).toEqual([[], false, false]);
});

test('time comes from the simulation, in UTC', () => {
  const zone = vi.spyOn(Date.prototype, 'getTimezoneOffset').mockReturnValue(-480);
  const run = runOnce(`const start = Date.now(); await sleep(25);
    record('t', [new Date() - start, new Date(0).getHours(), Math.floor(start / 1000) - (await redis.time())[0]]);`);
  zone.mockRestore();
  expect(run.values).toEqual([[25, 0, 0]]);
});

test('requests share neither variables nor random numbers', () => {
  const source =
    "let count = 0; const id = Math.random(); function request() { record('id', id); return ++count; }";
  const { values, application } = new ApplicationRun(applicationSetup(source));
  expect(application.outcomes).toEqual([{ text: '1', count: new Set(values).size }]);
});

test('output has no control characters and no passwords', () => {
  const run = runOnce(
    String.raw`console.log('\x1b[2J\u202e'); await redis.auth('hunter2'); await redis.config('get', 'requirepass');`,
    'mode replication; requirepass hunter2',
  );
  expect(run.application.recent[0]?.steps.map(({ text, reply }) => [text, reply])).toEqual([
    [' [2J ', null],
    ['AUTH (redacted)', 'OK'],
    ['CONFIG get requirepass', '(redacted)'],
  ]);
});

test.each(['undefined', 'null', "({ type: 'command', target: 'master', commands: [[1]] })"])(
  'a program whose objects all serialize as %s only stops itself',
  (value) => {
    const run = runOnce(`Object.prototype.toJSON = () => ${value}; await redis.get('k');`);
    expect(run.application).toMatchObject({ phase: 'stopped', verdict: 'failed' });
  },
);

test('requests beyond 500 at once fail @costly', () => {
  const { application } = new ApplicationRun(
    applicationSetup('const request = () => sleep(1e4);', '', 400),
  );
  expect(application.started - application.failed).toBe(500);
});

test.each([
  ["for (let i = 0; i < 900; i++) record('n', i);", 'records'],
  ["await database.set(number, 'x'.repeat(24e4));", 'historyMb'],
])('%s stops at the limit %s @costly', (code, limit) => {
  const source = `async function request(redis, { number }) { ${code} }`;
  expect(new ApplicationRun(applicationSetup(source, '', 300)).application.error).toMatchObject({
    limit,
    line: 1,
  });
});

test('a recursion of 140 calls overflows, which keeps QuickJS within the stack of a browser’s worker', () => {
  const { application } = runOnce('const f = (n) => n && 1 + f(n - 1); f(140);');
  expect(application.error).toMatchObject({ text: expect.stringContaining('stack overflow') });
});
