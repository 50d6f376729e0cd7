import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { bundlePackage } from '../../../scripts/build/bundleNode.mjs';
import type { Result } from '../../../src/model/base/Result.ts';
import { decodeLink } from '../../../src/model/formats/runs/link.ts';
import type { OpenedRun } from '../../../src/model/formats/runs/packedRun.ts';
import { modeOf } from '../../../src/model/formats/settings/withTopology.ts';
import type { RequestError } from '../../../src/model/protocol/messages.ts';
import { ENGINE_VERSION } from '../../../src/model/protocol/RunSetup.ts';
import { folderOf } from '../../support/folderOf.ts';
import { nodeCodec } from '../../support/hostBench.ts';

const QUESTION = JSON.stringify({
  question: 1,
  settings: 'mode replication; replicas 0; application-rate 2',
  cases: [{ faults: [] }],
  seeds: 1,
  requirements: [{ metric: 'violations', atMost: 0 }],
});

let program = '';
beforeAll(async () => void (program = join(await bundlePackage(), 'try.cjs')));

interface Output {
  readonly status: unknown;
  readonly stdout: string;
  readonly stderr: string;
}

function captureTry(cwd: string, words: readonly string[]): Promise<Output> {
  return new Promise((resolve) => {
    execFile(
      process.execPath,
      [program, ...words, '--application', 'program.js'],
      { cwd },
      (error, stdout, stderr) => resolve({ status: error?.code ?? 0, stdout, stderr }),
    );
  });
}

async function runTry(cwd: string, words: readonly string[]): Promise<unknown> {
  const { status, stdout, stderr } = await captureTry(cwd, words);
  return [status, stdout + stderr];
}

test.each([
  [
    "record('n', await redis.incr('k'));",
    0,
    /Violations.*^Starting the experiment: 0 of 1 runs$/ms,
  ],
  ["record('n', [typeof fetch, typeof process].join());", 1, /"undefined,undefined" was recorded/],
  ['redsi.get(1);', 2, /^(?!.*are clients).*line 2: ReferenceError/s],
  ['while (Math.abs(1));', 2, /line 2: .* steps/],
  ['const deeper = () => 1 + deeper(); deeper();', 2, /line 2: .*stack overflow/],
  ['[].indexOf.call({ length: 2 ** 50 }, 1);', 2, /did not respond/],
])('slotscope try with %s exits with %i', async (code, status, text) => {
  const source = `\uFEFFasync function request(redis) {\r\n${code}\r\n}\r\nfunction check(history) { history.expectUnique('n'); }`;
  const cwd = folderOf({ 'question.json': QUESTION, 'program.js': source });
  expect(await runTry(cwd, ['question.json'])).toEqual([status, expect.stringMatching(text)]);
});

test.each([
  ["const request = () => record('n', 1);", [], 1, /Broken in run 1.*CALLER.*4173\/#s2\./s],
  [
    "const seen = new Set(); function request(_, { number }) { seen.add(1); record('n', number); }",
    ['--json'],
    2,
    /"result": "unknown".*"mode": "sentinel".*warning: .*“seen”.* start/s,
  ],
  [
    "const request = (redis) => record('n', redis.isCluster);",
    ['--settings', 'mode cluster; replicas 0'],
    1,
    /n true was recorded/,
  ],
  ['', ['--settings', 'application sale-decr'], 2, /another application/],
  ['', ['--mode', 'ring'], 2, /^slotscope try: --mode must be one of cluster, .*, not 'ring'\n$/],
  ['', ['--mode', 'cluster', 'question.json'], 2, /--mode needs --application without a question/],
  ['', ['--mode', 'cluster', '--settings', 'mode sentinel'], 2, /--mode cluster conflicts with/],
  ['', ['--seeds', '2'], 2, /--seeds needs a question/],
])('the search of %j with %j exits with %i @costly', async (code, flags, status, text) => {
  const cwd = folderOf({
    'program.js': `${code}\nfunction check(history) { history.expectUnique('n'); }`,
  });
  expect(await runTry(cwd, flags)).toEqual([status, expect.stringMatching(text)]);
});

test.each([
  [[], 0],
  [['--fail-on-resend'], 1],
])('with %j, a resent command gives the exit code %i @costly', async (flags, status) => {
  const cwd = folderOf({
    'program.js': `async function request(redis, { number }) { record('n', await redis.incr('k' + number)); }
      function check(history) { for (const one of history.records('n')) history.expect(one.value === 1, 'twice', one); }`,
  });
  const settings = ['--settings', 'mode replication; replicas 0; application-rate 2'];
  expect(await runTry(cwd, ['--json', ...settings, ...flags])).toEqual([
    status,
    expect.stringMatching(
      /"result": "unbroken".*"resend": \{\s+"result": "broken",\s+"preventedBy": \{\s+"maxRetriesPerRequest": 0/s,
    ),
  ]);
});

/** This program breaks its rule without a fault, so its search ends after one run. */
const BROKEN = {
  'program.js': `const request = (redis) => record('n', redis.isCluster);
    function check(history) { history.expectUnique('n'); }`,
};

test('the verdict, the link and the first progress line have the deployment of --mode @costly', async () => {
  const { status, stdout, stderr } = await captureTry(folderOf(BROKEN), ['--mode', 'cluster']);

  const deployment = 'a Cluster deployment (3 masters, 3 replicas)';
  expect(status).toBe(1);
  expect(stdout).toContain('n true was recorded');
  expect(stdout).toContain(`\nThe search ran on ${deployment}.\n`);
  expect(stderr.split('\n')[0]).toBe(`Searching for a violation on ${deployment}.`);
  const reader = { engineVersion: ENGINE_VERSION, refuseConfig: () => null };
  const opened = await new Promise<Result<OpenedRun, RequestError>>((resolve) => {
    decodeLink(stdout.trim().split('#').at(-1), nodeCodec, reader, resolve);
  });
  expect(opened.ok && modeOf(opened.value.run.setup)).toBe('cluster');
});

test('--settings changes the deployment of --mode, and the JSON describes the result @costly', async () => {
  const flags = ['--json', '--mode', 'standalone', '--settings', 'replicas 1'];

  const { stdout } = await captureTry(folderOf(BROKEN), flags);

  expect(JSON.parse(stdout)).toMatchObject({
    result: 'broken',
    deployment: { mode: 'replication', masters: 1, replicas: 1, sentinels: 0 },
  });
});

test('slotscope merge accepts the program of a question', async () => {
  const flags = ['--question', 'question.json', '--application', 'program.js'];
  const words = [join(program, '../merge.cjs'), ...flags];
  const error = await new Promise((resolve) => {
    execFile(process.execPath, words, (_error, _out, err) => resolve(err));
  });
  expect(error).toContain("the shards' files are required");
});

test('a program in an unknown encoding is refused', async () => {
  const cwd = folderOf({
    'program.js': Buffer.from("const request = (redis) => redis.get('\u00FF');", 'latin1'),
  });

  expect(await runTry(cwd, [])).toEqual([2, expect.stringContaining('program.js is not UTF-8')]);
});
