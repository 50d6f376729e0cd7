/** Tests the flags and output formats of `slotscope check` that a CI job relies on. */
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { bundlePackage } from '../../../scripts/build/bundleNode.mjs';
import type { CheckReport, ReportedFinding } from '../../../src/node/cli/check/CheckReport.ts';
import { reportText } from '../../../src/node/cli/check/reportText.ts';
import { runCheck } from '../../../src/node/cli/check/runCheck.ts';
import { diffOf } from '../../../src/analysis/twin/deployment/Change.ts';
import { folderOf } from '../../support/folderOf.ts';

/** The package has to be bundled again if the sources have changed. */
const BUNDLE_TIMEOUT_MS = 180_000;
const LOG = '1:S 03 Mar 2026 09:00:02.000 # Unable to AUTH to MASTER: -WRONGPASS\n';
const VALUES = `sentinel:
  enabled: true
  downAfterMilliseconds: 6000
replica:
  replicaCount: 3
  podAntiAffinityPreset: hard
`;

/** The server rejects all writes, so the check ends without simulating any failure. */
function rejecting(name: string, more = ''): string {
  return `  ${name}:\n    image: redis\n    command: --min-replicas-to-write 1\n${more}`;
}

const TWO_SERVERS = `services:\n${rejecting('orders')}${rejecting('carts')}`;

function idsOf(findings: readonly ReportedFinding[]): readonly string[] {
  return findings.map(({ id }) => id);
}

describe('the command', () => {
  let program = '';
  beforeAll(async () => {
    program = join(await bundlePackage(), 'check.cjs');
  }, BUNDLE_TIMEOUT_MS);

  function check(files: Record<string, string>, ...flags: string[]) {
    const args = [program, ...Object.keys(files), ...flags];
    return spawnSync(process.execPath, args, { cwd: folderOf(files), encoding: 'utf8' });
  }

  test('--ignore may be repeated, and accepted findings do not fail the check @costly', () => {
    const ids = ['too-few-replicas/orders', 'too-few-replicas/carts'];
    const flags = ids.flatMap((id) => ['--ignore', id]);

    const { status, stdout } = check({ 'compose.yml': TWO_SERVERS }, '--json', ...flags);

    const { findings, accepted } = JSON.parse(stdout) as CheckReport;
    expect([status, findings, idsOf(accepted)]).toEqual([0, [], ids]);
  });

  test('a refusal has exit code 2, and is valid JSON or SARIF without results @costly', () => {
    const files = { 'values.yaml': VALUES.replace('  enabled', '\tenabled') };
    const message = expect.stringContaining('Line 2 of values.yaml is not valid YAML');

    const [json, sarif] = [check(files, '--json'), check(files, '--format', 'sarif')];

    expect([json.status, json.stderr, sarif.status]).toEqual([2, message, 2]);
    expect(JSON.parse(json.stdout)).toEqual({ error: message });
    const [run] = JSON.parse(sarif.stdout).runs;
    expect(run).not.toHaveProperty('results');
    expect(run.invocations).toMatchObject([
      { executionSuccessful: false, toolExecutionNotifications: [{ message: { text: message } }] },
    ]);
  });

  test('--format sarif gives each finding its rule, file and line', () => {
    const flags = ['--format', 'sarif', '--ignore', 'too-few-replicas/carts'];
    const resultOf = (name: string, startLine: number, suppressions: readonly object[]) => ({
      ruleId: 'too-few-replicas',
      ruleIndex: 0,
      level: 'error',
      message: { text: expect.stringContaining(`${name} rejects writes`) },
      locations: [
        {
          physicalLocation: {
            artifactLocation: { uri: 'my%20app/compose.yml' },
            region: { startLine },
          },
        },
      ],
      partialFingerprints: { 'slotscope/v1': `too-few-replicas/${name}` },
      suppressions,
    });

    const { status, stdout } = check({ 'my app/compose.yml': TWO_SERVERS }, ...flags);

    expect(status).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({
      version: '2.1.0',
      runs: [
        {
          tool: { driver: { name: 'slotscope', rules: [{ id: 'too-few-replicas' }] } },
          invocations: [{ executionSuccessful: true }],
          results: [resultOf('orders', 4, []), resultOf('carts', 7, [{ kind: 'external' }])],
        },
      ],
    });
  });
});

test('--max-outage also applies to restarts @costly', async () => {
  const manifest = `kind: StatefulSet
metadata: { name: db }
spec: { template: { spec: { containers: [{ name: redis, image: redis }] } } }`;

  const { findings } = await runCheck([folderOf({ 'db.yaml': manifest })], { 'max-outage': '3s' });

  expect(findings.find(({ id }) => id === 'max-outage/db')?.title).toContain('A restart stops');
});

test.each([
  ['too-few-replicas/carts', ['carts']],
  ['too-few-replicas', ['orders', 'carts']],
  ['too-few-replicas/cart,too-few', []],
])('--ignore %s accepts the findings of %j @costly', async (ignore, names) => {
  const report = await runCheck([folderOf({ 'compose.yml': TWO_SERVERS })], { ignore });

  expect(idsOf(report.accepted)).toEqual(names.map((name) => `too-few-replicas/${name}`));
  expect(report.findings).toHaveLength(2 - names.length);
  expect(report.notes.join().includes('accepts no finding')).toBe(names.length === 0);
  expect(reportText(report)).not.toContain('Writes resume');
});

test('a comment accepts only the findings of its own file', async () => {
  const folder = folderOf({
    'orders/compose.yml': `# slotscope-ignore too-few-replicas\nservices:\n${rejecting('orders')}`,
    'carts/compose.yml': `services:\n${rejecting('carts')}`,
  });

  const { findings, accepted } = await runCheck([folder], {});

  expect([findings, accepted].map(idsOf)).toEqual([
    ['too-few-replicas/carts'],
    ['too-few-replicas/orders'],
  ]);
});

test('--max-outage fails a slow failover, and passes the file with the tested fix @costly', async () => {
  const file = join(folderOf({ 'values.yaml': VALUES }), 'values.yaml');

  const { findings } = await runCheck([file], { 'max-outage': '5s' });

  expect(findings).toMatchObject([
    { id: 'max-outage/redis', severity: 'error', line: 3, fix: expect.stringContaining('Tested:') },
  ]);
  const [, removed = '', added = ''] = /\n-( .*)\n\+( .*)$/.exec(findings[0]!.diff) ?? [];
  expect(removed).toBe('  downAfterMilliseconds: 6000');
  writeFileSync(file, readFileSync(file, 'utf8').replace(removed, added));
  expect((await runCheck([file], { 'max-outage': '5000ms' })).findings).toEqual([]);
  await expect(runCheck([file], { 'max-outage': 'soon' })).rejects.toThrow('must be a duration');
});

test('a service with a profile is checked only with --profile', async () => {
  const compose = `services:\n${rejecting('orders')}${rejecting('carts', '    profiles: [shop]\n')}`;
  const folder = folderOf({ 'compose.yml': compose });

  const [without, active] = [
    await runCheck([folder], {}),
    await runCheck([folder], { profile: 'shop' }),
  ];

  expect(without.deployments).toMatchObject([{ name: 'orders' }]);
  expect(without.notes.join()).toContain('--profile shop');
  expect(active.deployments).toMatchObject([{ name: 'orders' }, { name: 'carts' }]);
});

test('links that point to themselves or to their folder are skipped', async () => {
  const folder = folderOf({ 'replica.log': LOG });
  symlinkSync('self.conf', join(folder, 'self.conf'));
  symlinkSync('.', join(folder, 'again'));

  const { findings, notes } = await runCheck([folder], {});

  expect(idsOf(findings)).toEqual(['log-master-auth']);
  expect(notes.join()).toContain('self.conf');
});

test('the diff of a fix hides a password in the edited line', async () => {
  const compose = `services:\n${rejecting('orders').replace('--', '--requirepass hunter2 --')}`;

  const report = await runCheck([folderOf({ 'compose.yml': compose })], {});

  expect(report.findings[0]?.diff).toContain('\n+    … --min-replicas-to-write 0 …');
  expect(JSON.stringify(report) + reportText(report, true)).not.toContain('hunter2');
});

test.each([
  'command: redis-server --hz 1 --masterauth hunter2',
  'command: redis-server --hz 1 --requirepass "hunter2 hunter2"',
  'command: redis-server --hz 1 --requirepass ${PASSWORD:-hunter2}',
  'command: ["redis-server", "--hz", "1", "--requirepass", "hunter2"]',
  'command: [redis-server, --hz, 1, --masterauth, hunter2]',
  'command: redis-server --hz 1 --user app on >hunter2 +@all',
  'command: redis-sentinel s.conf --hz 1 --sentinel auth-pass cache hunter2',
  'args: ["--hz", "1", "--sentinel", "auth-pass", "cache", "hunter2"]',
  'command: redis-cli -a hunter2 --cluster create --cluster-replicas 1',
  'command: redis-cli -u redis://:hunter2@cache --cluster-replicas 1',
  'commonConfiguration: "hz 1\\nrequirepass hunter2"',
  'environment: [REDIS_PASSWORD=hunter2, REDIS_SENTINEL_QUORUM=1]',
  '{ "auth": { "password": "hunter2" }, "replicas": 1 }',
  '{ redisPassword: hunter2, replicas: 1 }',
])('no diff prints the password in %s', (line) => {
  expect(diffOf('file', line, line.replace('1', '3'))).not.toContain('hunter2');
});

test('the default report of 40 findings fits on a screen, and --verbose lists them all', async () => {
  const keys = Array.from({ length: 38 }, (_, at) => `misspelt${at}: true\n`);
  const values = `architecture: standalone\ncommonConfiguration: min-replicas-to-write 1\n${keys.join('')}`;

  const report = await runCheck([folderOf({ 'redis-values.yaml': values })], {});

  const text = reportText(report);
  expect([report.findings.length, report.isComplete]).toEqual([40, false]);
  expect(text.split('\n').length).toBeLessThanOrEqual(40);
  expect(text).toMatch(
    /^error: [^]*… and \d+ more\.[^]*\n1 error, 39 warnings\. The check is incomplete.*$/,
  );
  const verbose = reportText(report, true);
  expect(idsOf(report.findings).filter((id) => !verbose.includes(`${id}\n`))).toEqual([]);
});
