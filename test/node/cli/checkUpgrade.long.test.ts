import { expect, test } from 'vitest';
import { analyzeUpgrade } from '../../../src/analysis/runs/resilience/upgrade/analyzeUpgrade.ts';
import { finish } from '../../../src/analysis/runs/Sandbox.ts';
import type { CheckReport } from '../../../src/node/cli/check/CheckReport.ts';
import { reportText } from '../../../src/node/cli/check/reportText.ts';
import { runCheck } from '../../../src/node/cli/check/runCheck.ts';
import { folderOf } from '../../support/folderOf.ts';
import { masterInfo, replicaInfo } from '../../support/infoTexts.ts';
import { rehearsed } from '../../support/rehearsed.ts';
import { SupervisedRun, withSidecars } from '../../../tools/simulation/SupervisedRun.ts';

const CLUSTER = 'cluster-node-timeout 1000';
const SENTINEL = 'mode sentinel; down-after-milliseconds 1000';

function checkPair(master: string, replica: string, to?: string): Promise<CheckReport> {
  const texts = { 'a.txt': masterInfo(master), 'b.txt': replicaInfo(replica, 'up') };
  return runCheck([folderOf(texts)], to === undefined ? {} : { 'upgrade-to': to });
}

function composeOf(master: string, replica: string, flags = ''): string {
  const service = (image: string, own: string): string =>
    `{ image: "${image}", restart: always, command: "redis-server ${flags} ${own}" }`;
  const text = `services:\n  a: ${service(master, '')}\n  b: ${service(replica, '--replicaof a 6379')}\n`;
  return folderOf({ 'compose.yaml': text });
}

const kindsIn = ({ findings }: CheckReport): readonly string[] =>
  findings.map(({ id }) => id.split('/')[0]!).filter((kind) => /version|upgrade|sync/.test(kind));

test('a linked replica that is older than its master is linked in the twin, and can be upgraded @costly', async () => {
  const report = await checkPair('redis:8.8.0', 'redis:7.0.15', 'redis-8.8');

  expect(report.deployment?.nodes).toMatchObject([
    { version: 'Redis 8.8.0', server: 'redis-8.8' },
    { version: 'Redis 7.0.15', server: 'redis-7.0' },
  ]);
  expect(kindsIn(report)).toEqual(['version-next-sync']);
  expect(report.upgrades[0]?.steps.map(({ lines }) => lines)).toEqual([['restart 10.0.0.2:7003']]);
  expect(reportText(report)).toContain('Redis 8.8 + Redis 7.0 without automatic failover');
});

test('images with different RDB formats are an error, although one server simulates both @costly', async () => {
  const report = await runCheck([composeOf('redis:8.8', 'redis:8.6')], {});

  expect(report.findings).toContainEqual(
    expect.objectContaining({ id: 'version-sync-fails/b', severity: 'error' }),
  );
});

test('a release that is simulated as the target still needs the upgrade, with an unknown rollback @costly', async () => {
  const report = await checkPair('redis:8.2.1', 'redis:8.2.1', 'redis-8.8');

  expect(report.upgrades[0]?.steps.map(({ canRollBack }) => canRollBack)).toEqual([true, null]);
  expect(kindsIn(report)).toEqual(['unknown-upgrade-version']);
  expect(reportText(report)).toContain('Redis 8.2.1 cannot load the snapshots of Redis 8.8');
});

test('a replica whose version is unknown is not taken to be upgraded already @costly', async () => {
  const folder = folderOf({ 'a.txt': masterInfo('redis:8.8.0') });

  const report = await runCheck([folder], { 'upgrade-to': 'redis-8.8' });

  expect(report.upgrades[0]?.steps.map(({ kind }) => kind)).toEqual(['replicas']);
  expect(kindsIn(report)).toEqual(['unknown-upgrade-version']);
});

test('a downgrade to an older RDB format fails', async () => {
  const report = await checkPair('redis:7.2.4', 'redis:7.2.4', 'redis-7.0');

  expect(report.upgrades).toMatchObject([{ verdict: 'failed', steps: [] }]);
  expect(kindsIn(report)).toContain('upgrade-unsafe');
});

test('a master that loses its data in a restart has no runbook @costly', async () => {
  const folder = composeOf('redis:7.0', 'redis:7.0', "--save ''");

  const { upgrades } = await runCheck([folder], { 'upgrade-to': 'valkey' });

  expect(upgrades).toMatchObject([{ verdict: 'failed', rollout: { verdict: 'failed' } }]);
  expect(upgrades[0]?.obstacles.join()).toMatch(/loses acknowledged writes \(\d+ /);
});

test.for(['redis-8.2', 'memcached', ''])('the target "%s" is refused', async (to) => {
  await expect(checkPair('redis:7.0.15', 'redis:7.0.15', to)).rejects.toThrow(
    '--upgrade-to must be one of redis-7.0, redis-7.2, redis-7.4, redis-8.8, valkey-8.1, valkey-9.1',
  );
});

test.for([
  [`${CLUSTER}; server redis-8.8`, 'valkey-9.1', 'cannotStart,invalidAddresses'],
  [`${CLUSTER}; server valkey-9.1`, 'redis-8.8', 'cannotStart,invalidAddresses'],
  [`${SENTINEL}; server redis-8.8`, 'redis-7.0', 'cannotStart,emptiedReplicas'],
] as const)('no order is safe from "%s" to %s @costly', ([settings, to, risks]) => {
  const { verdict, obstacles } = rehearsed(settings, to);

  expect([verdict, obstacles.map(({ risk }) => risk?.id).join()]).toEqual(['failed', risks]);
});

test('without Cluster, a relaxed Valkey can replace Redis 8.8, and be rolled back @costly', () => {
  const { method, steps } = rehearsed(`${SENTINEL}; server redis-8.8`, 'valkey-9.1').runbook!;

  expect(method).toBe('relaxed');
  expect(steps.map(({ canRollBack }) => canRollBack)).toEqual([true, true, true, true]);
});

test('a crash stops a shard whose only replica is down, and later strands the old master @costly', () => {
  const [first] = rehearsed(CLUSTER, 'redis-8.8').runbook!.steps;

  expect(first?.crashes).toMatchObject([
    { moment: 'during', isServed: false },
    { moment: 'after', isServed: true, stranded: [0] },
  ]);
});

test('a Sentinel is upgraded with its pod, and the rollout of Kubernetes is simulated too @costly', () => {
  const settings = `${SENTINEL}; rate 20; supervisor kubernetes; appendonly yes; pod-start 1 s`;
  const { setup, sandbox } = new SupervisedRun(settings, 1, withSidecars);

  const { runbook, rollout } = finish(analyzeUpgrade({ setup, inputs: [] }, sandbox, 'redis-8.8'));

  expect(runbook?.steps.map(({ nodes, crashes }) => `${nodes.join()}: ${crashes.length}`)).toEqual([
    '1,4,2,5: 2',
    '0: 1',
    '0,3: 2',
  ]);
  expect(rollout?.result.verdict).toBe('passed');
  expect(rollout?.worstCrash?.result.outageUs).toBeGreaterThan(0);
});
