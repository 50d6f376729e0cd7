import { join } from 'node:path';
import { gzipSync, inflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { SourceError } from '../../../src/node/cli/check/SourceError.ts';
import { reportText } from '../../../src/node/cli/check/reportText.ts';
import { exitCodeOf } from '../../../src/node/cli/check/exitCodeOf.ts';
import { runCheck } from '../../../src/node/cli/check/runCheck.ts';
import { clusterNodesText } from '../../../tools/benchmarks/clusterNodesText.ts';
import { folderOf } from '../../support/folderOf.ts';

const fileOf = (content: string | Uint8Array) => join(folderOf({ text: content }), 'text');
const linkedRun = (link: string | null) =>
  String(inflateRawSync(Buffer.from(link!.split('.').at(-1)!, 'base64url')));

const FAST = 'cluster-enabled yes\ncluster-node-timeout 1000\n';
const SPREAD = clusterNodesText(3, (node) => `10.0.${node % 3}.${node + 1}`);
const LOG = `1:S 03 Mar 2026 09:00:01.000 * Connecting to MASTER 10.0.0.1:6379
1:S 03 Mar 2026 09:00:02.000 # Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair
`;

test('a safe cluster has no findings, and each failure has its downtime @costly', async () => {
  const folder = folderOf({ 'nodes.conf': SPREAD, 'redis.conf': FAST, 'README.md': SPREAD });

  const report = await runCheck([folder], {});

  expect(report.deployment).toMatchObject({
    mode: 'cluster',
    server: 'redis-7.0',
    settings: { 'cluster-node-timeout': '1000' },
  });
  expect(report.deployment?.nodes[1]).toMatchObject({
    name: 'B',
    address: '10.0.1.2:7001',
    machine: '10.0.1.2',
    role: 'master',
    slots: [[5461, 10922]],
  });
  expect(report.findings).toEqual([]);
  expect(report.failures.map((one) => one.downtimeSeconds! > 0).join()).toBe(
    'true,true,true,false,false,false',
  );
  expect(report.notes.join()).toContain('README.md');
  expect(report.assumptions[0]).toContain('assumed to describe one deployment');
  expect(reportText(report)).toMatch(/0 errors, 0 warnings\. Writes resume within \d\.\d\d s/);
});

test('a site that has a master and its replica is a single point of failure @costly', async () => {
  const sites = '10.0.0.0/24,10.0.1.0/24,10.0.2.3+10.0.2.6';

  const report = await runCheck([fileOf(SPREAD), fileOf(FAST)], { sites, server: 'valkey-9.1' });

  expect(report.deployment?.server).toBe('valkey-9.1');
  expect(report.findings).toHaveLength(3);
  expect(report.findings[0]).toMatchObject({
    severity: 'error',
    title: expect.stringMatching(/^(.) and \1\/1 run on site \d\./),
    fix: expect.stringContaining('Tested: writes then resume'),
  });
  await expect(runCheck([fileOf(SPREAD)], { sites: '10.0.0.0/24,10.0.1.0/24' })).rejects.toThrow(
    '10.0.2.3 is in none of the subnets',
  );
});

test('a failed master that still owns slots is an error, although its twin fails over @costly', async () => {
  const nodes = SPREAD.replace('17001 master', '17001 master,fail');

  const { findings } = await runCheck([fileOf(nodes), fileOf(FAST)], {});

  expect(findings[0]).toMatchObject({
    severity: 'error',
    title: 'The master 10.0.1.2:7001 is marked as failing.',
  });
});

test('above 200 nodes, a machine with a whole shard is found by counting @costly', async () => {
  const nodes = clusterNodesText(101, (node) => `10.0.0.${node === 101 ? 1 : node + 1}`);

  const { findings, failures } = await runCheck([fileOf(nodes)], {});

  expect(findings.map(({ title }) => title)).toEqual([
    'A and A/1 run on 10.0.0.1. If it fails, all writes fail.',
  ]);
  expect(failures.filter((one) => !one.isSimulated)).toHaveLength(203);
});

test('passwords reach neither the report nor the link, and logins still work', async () => {
  // This is the SHA-256 hash of "foobar".
  const hash = 'c3ab8ff13720e8ad9047dd39466b3c8974e592c2fa383d4a3960714caef0c4f2';
  const conf = `replicaof 10.0.0.1 6379
repl-diskless-sync-delay 0
masteruser sync
masterauth foobar
user sync on #${hash} +@all
user app on >hunter2 ~* +@all
rename-command FLUSHALL wipe-9f3
`;

  const report = await runCheck([fileOf(conf)], {});

  const printed = JSON.stringify(report) + reportText(report) + linkedRun(report.link);
  expect(printed).not.toMatch(/foobar|hunter2|wipe-9f3|c3ab8ff/);
  expect(report.deployment?.settings).toMatchObject({ masterauth: '***', masteruser: 'sync' });
  expect(report.findings.map(({ title }) => title)).toEqual([
    'A is a single point of failure. If it fails, all writes fail. This does not hold if Sentinels monitor it.',
  ]);
});

test.each([
  ['UTF-8', Buffer.from(LOG)],
  ['CRLF and a byte-order mark', Buffer.from(`\uFEFF${LOG.replaceAll('\n', '\r\n')}`)],
  ['UTF-16', Buffer.from(`\uFEFF${LOG}`, 'utf16le')],
])('a log in %s has findings and no deployment', async (_, bytes) => {
  expect(await runCheck([fileOf(bytes)], {})).toMatchObject({
    deployment: null,
    link: null,
    findings: [{ severity: 'error', fix: expect.stringContaining('masterauth') }],
  });
});

test('a damaged line of a node list fails the check, and nothing is tested', async () => {
  const result = await runCheck([fileOf(SPREAD.replace('0-5460', '0-99999'))], {});

  expect(result.findings).toContainEqual(
    expect.objectContaining({ id: 'unknown-node-line/line-1', line: 1 }),
  );
  expect(exitCodeOf(result)).toBe(1);
});

test.each([
  ['prose', () => fileOf('Please look at our cache.'), 'not a text that describes a deployment'],
  ['commands', () => fileOf('SET a 1\nGET a\n'), 'not a text that describes a deployment'],
  ['an empty file', () => fileOf(' \n'), 'is empty'],
  ['a dump', () => fileOf('VALKEY080\xfa'), 'a dump'],
  ['an archive', () => fileOf(gzipSync(SPREAD)), 'compressed'],
  ['a large file', () => fileOf('x'.repeat(9 * 2 ** 20)), 'larger than 8 MB'],
  ['a folder of data', () => folderOf({ 'a.rdb': 'REDIS0010' }), 'a dump'],
  ['a folder of other files', () => folderOf({ 'a.txt': 'hello there' }), 'no file in'],
  ['a missing file', () => join(folderOf({}), 'missing'), 'no such file'],
  ['an address without a scheme', () => ':hunter2@localhost:1', 'begins with redis://'],
  ['another scheme', () => 'http://:hunter2@127.0.0.1:1', 'must have the form'],
])('%s is refused with the reason', async (_, source, reason) => {
  const error = await runCheck([source()], {}).catch((thrown: unknown) => thrown);

  expect(error).toBeInstanceOf(SourceError);
  expect((error as Error).message).toContain(reason);
  expect((error as Error).message).not.toContain('hunter2');
});
