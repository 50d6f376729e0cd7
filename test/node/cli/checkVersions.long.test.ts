/** What `check` says about the versions that deployment files name. */
import { expect, test } from 'vitest';
import type { CheckReport } from '../../../src/node/cli/check/CheckReport.ts';
import { reportText } from '../../../src/node/cli/check/reportText.ts';
import { runCheck } from '../../../src/node/cli/check/runCheck.ts';
import { folderOf } from '../../support/folderOf.ts';
import { clusterNodesText } from '../../../tools/benchmarks/clusterNodesText.ts';
import { masterInfo } from '../../support/infoTexts.ts';

function check(text: string, flags: Record<string, string> = {}): Promise<CheckReport> {
  return runCheck([folderOf({ 'deploy.yaml': text })], flags);
}

/** A master and its replica, each with an append-only file on a volume. */
function pair(master: string, replica = master, flags = ''): string {
  const service = (name: string, image: string, own: string): string =>
    `  ${name}: { image: "${image}", restart: always, volumes: ["./${name}:/data"], command: "--appendonly yes --repl-diskless-sync-delay 0 ${flags} ${own}" }\n`;
  return `services:\n${service('a', master, '')}${service('b', replica, '--replicaof a 6379')}`;
}

function bitnami(version: string): string {
  return `kind: HelmRelease
apiVersion: helm.toolkit.fluxcd.io/v2
metadata: { name: queue }
spec:
  chart: { spec: { chart: redis, version: "${version}", sourceRef: { name: bitnami } } }
  values: { architecture: standalone }
`;
}

const kindsIn = ({ findings }: CheckReport): readonly string[] =>
  findings.map(({ id }) => id.split('/')[0]!).filter((kind) => /version|upgrade/.test(kind));

test('a pinned chart runs its own image, and the report says if that is not known @costly', async () => {
  const [pinned, later] = [await check(bitnami('19.0.1')), await check(bitnami('99.0.0'))];

  expect(pinned.deployment).toMatchObject({ versions: ['Redis 7.2'], server: 'redis-7.2' });
  expect(later.deployment?.versions).toEqual([]);
  expect(later.assumptions.join()).toContain('Set image.tag');
});

test('the tag 7 is Redis 7.4, whose files Valkey reads only with a relaxed check', async () => {
  const report = await check(pair('redis:7'), { 'upgrade-to': 'valkey-9.1' });

  expect(reportText(report)).toContain(': Redis 7.4 without');
  expect(report.upgrades).toMatchObject([{ method: 'relaxed', rollout: { verdict: 'failed' } }]);
});

test('Valkey 8.1 moves to Redis 8.8 with its files', async () => {
  const report = await check(pair('valkey/valkey:8.1.3'), { 'upgrade-to': 'redis-8.8' });

  expect(report.upgrades).toMatchObject([{ method: 'keepFiles' }]);
});

test('a directive that the image does not have is an error', async () => {
  const { findings } = await check(pair('redis:7.0', 'redis:6.2', '--shutdown-timeout 5'));

  expect(findings.filter(({ id }) => id.startsWith('conf-'))).toMatchObject([
    { id: 'conf-not-in-version/shutdown-timeout', severity: 'error', line: 3 },
  ]);
});

test('Redis 7.2 syncs from Valkey 7.2, and the report names both', async () => {
  const report = await check(pair('valkey/valkey:7.2', 'redis:7.2'));

  expect(kindsIn(report)).toEqual([]);
  expect(reportText(report)).toContain('Valkey 7.2 + Redis 7.2 (simulated as Redis 7.2) without');
});

test('a graceful restart of a Redis 6.2 master is unknown, and one of Redis 8.2 passes', async () => {
  const [old, recent] = [await check(pair('redis:6.2')), await check(pair('redis:8.2'))];
  const verdictOf = ({ restarts }: CheckReport): string | undefined =>
    restarts.find(({ kind }) => kind === 'deleteMaster')?.verdict;

  expect([verdictOf(old), kindsIn(old)]).toEqual(['unknown', ['unknown-version-restart']]);
  expect([verdictOf(recent), recent.isComplete]).toEqual(['passed', true]);
});

test.for([
  ['redis:8.2', 'redis-7.4', 'untested', 'unknown-upgrade'],
  ['redis:6.0', 'redis-7.0', 'untested', 'unknown-upgrade'],
  ['valkey/valkey:9.0', 'redis-7.2', 'failed', 'upgrade-unsafe'],
] as const)('the move from %s to %s is %s', async ([image, to, verdict, kind]) => {
  const report = await check(pair(image), { 'upgrade-to': to });

  expect(report.upgrades).toMatchObject([{ verdict, steps: [] }]);
  expect(kindsIn(report)).toContain(kind);
});

test('the slower elections of Valkey 9.0 matter only close to --max-outage', async () => {
  const folder = folderOf({
    'nodes.txt': clusterNodesText(3, (node) => `10.0.0.${node + 1}`),
    'info.txt': masterInfo('valkey:9.0.3').replace(/standalone[^]*/, 'cluster\n'),
    'redis.conf': 'cluster-enabled yes\ncluster-node-timeout 1000\n',
  });
  const generous = await runCheck([folder], { 'max-outage': '10' });
  const longest = Math.max(...generous.failures.map((one) => one.downtimeSeconds ?? 0));

  const tight = await runCheck([folder], { 'max-outage': (longest + 0.1).toFixed(2) });

  expect([kindsIn(generous), kindsIn(tight)]).toEqual([[], ['unknown-version-outage']]);
});
