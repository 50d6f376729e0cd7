/** One small check of each feature that a CI job relies on, so that the gate fails if one is disabled. */
import { describe, expect, test } from 'vitest';
import type { CheckReport } from '../../../src/node/cli/check/CheckReport.ts';
import { exitCodeOf } from '../../../src/node/cli/check/exitCodeOf.ts';
import { reportSarif } from '../../../src/node/cli/check/reportSarif.ts';
import { reportText } from '../../../src/node/cli/check/reportText.ts';
import { runCheck } from '../../../src/node/cli/check/runCheck.ts';
import { folderOf } from '../../support/folderOf.ts';

function check(text: string, flags: Record<string, string> = {}): Promise<CheckReport> {
  return runCheck([folderOf({ 'deploy.yaml': text })], flags);
}

function service(name: string, flags: string): string {
  return `  ${name}: { image: "redis:7.0", restart: always, volumes: ["./${name}:/data"], command: "redis-server ${flags}" }\n`;
}

const kindsOf = (findings: CheckReport['findings']): readonly string[] =>
  findings.map(({ id, severity }) => `${severity} ${id.split('/')[0]}`);

/** One server that loses the writes since its last snapshot in a crash. */
const SINGLE = `services:\n${service('db', '')}`;
/** A master that returns empty after a crash, and then empties its replica. */
const PAIR = `services:\n${service('a', "--save ''")}${service('b', "--save '' --replicaof a 6379")}`;
/** Three nodes of a cluster with a replica each, which nothing keeps on different machines. */
const CLUSTER = `kind: StatefulSet
metadata: { name: db }
spec:
  replicas: 6
  updateStrategy: { type: OnDelete }
  volumeClaimTemplates: [{ metadata: { name: data } }]
  template:
    spec:
      containers:
        - name: redis
          image: redis:7.0
          args: [--cluster-enabled, 'yes', --cluster-node-timeout, '1000', --appendonly, 'yes']
          volumeMounts: [{ name: data, mountPath: /data }]
`;

test('a restart that loses data fails, and is reported before a single point of failure', async () => {
  const report = await check(PAIR);

  expect(report.restarts[0]).toMatchObject({ kind: 'crash', verdict: 'failed' });
  expect(kindsOf(report.findings)).toEqual([
    'error no-persistence',
    'error no-failover',
    'error one-machine',
  ]);
  expect(report.findings[0]?.detail).toContain('with the assumed workload');
  expect(reportText(report)).toContain('--purpose development|cache');
});

test('development accepts an unknown hook, but no unknown probe @costly', async () => {
  const unknown = '{ exec: { command: [/missing.sh] } }';
  const keys = `          lifecycle: { preStop: ${unknown} }\n          livenessProbe: ${unknown}\n`;
  const report = await check(CLUSTER.replace('replicas: 6', 'replicas: 3') + keys, {
    purpose: 'development',
  });

  expect(kindsOf(report.findings)).toEqual(['warning unknown-probe']);
  expect(kindsOf(report.accepted)).toContain('warning unknown-hook');
});

test('the servers of a script share a machine, and no server is blamed for that @costly', async () => {
  const nodes = [1, 2, 3, 4, 5, 6].map(
    (at) =>
      `redis-server --port 700${at} --dir /data/${at} --cluster-enabled yes --cluster-node-timeout 1000 &\n`,
  );
  const report = await runCheck([folderOf({ 'up.sh': `#!/bin/sh\n${nodes.join('')}` })], {});

  expect(kindsOf(report.findings)).toEqual(['error one-machine']);
});

test('pods that may share a machine are a warning, and a slow failover exceeds --max-outage @costly', async () => {
  const report = await check(CLUSTER, { 'max-outage': '500ms' });

  expect(kindsOf(report.findings)).toEqual(['error max-outage', 'warning shared-machine']);
  expect(report.findings[0]?.fix).toContain('cluster-node-timeout');
});

test('--max-outage also applies to restarts', async () => {
  const { findings } = await check(SINGLE, { 'max-outage': '10ms', purpose: 'development' });

  expect(kindsOf(findings)).toEqual(['error max-outage']);
});

test('--upgrade-to gives a runbook, and an error for an upgrade that loses the data @costly', async () => {
  const durable = PAIR.replaceAll("--save ''", '--appendonly yes');
  const flags = { 'upgrade-to': 'redis-8.8' };

  const [safe, unsafe] = [await check(durable, flags), await check(PAIR, flags)];

  expect(safe.upgrades).toMatchObject([{ verdict: 'passed', method: 'keepFiles' }]);
  expect(safe.upgrades[0]?.steps[0]?.actions[0]).toMatchObject({ type: 'restart', nodes: ['b'] });
  expect(kindsOf(unsafe.findings)).toContain('error upgrade-unsafe');
});

describe('a purpose', () => {
  test.each([
    ['cache', ['error no-failover'], ['warning old-snapshot'], 1],
    ['development', [], ['error no-failover', 'warning old-snapshot'], 0],
    ['durable', ['error old-snapshot', 'error no-failover'], [], 1],
  ])('%s decides which findings count', async (purpose, open, accepted, exitCode) => {
    const report = await check(SINGLE, { purpose });

    expect([report.findings, report.accepted].map(kindsOf)).toEqual([open, accepted]);
    expect(exitCodeOf(report, 'incomplete')).toBe(exitCode);
    expect(reportText(report)).not.toContain('--purpose');
  });

  test('in a comment accepts findings with a reason, which SARIF has too', async () => {
    const report = await check(`# slotscope-purpose cache\n${SINGLE}`);

    const justification = 'A cache may lose its data.';
    expect(reportText(report)).toContain(`old-snapshot/db: ${justification}`);
    expect(reportSarif(report)).toMatchObject({
      version: '2.1.0',
      runs: [
        {
          results: [
            {
              ruleId: 'no-failover',
              level: 'error',
              locations: [{ physicalLocation: { region: { startLine: 3 } } }],
              suppressions: [],
            },
            { ruleId: 'old-snapshot', suppressions: [{ kind: 'external', justification }] },
          ],
        },
      ],
    });
  });

  test('in a file with several deployments must name one @costly', async () => {
    const comments = '# slotscope-purpose development/db\n# slotscope-purpose cache\n';

    const { deployments, findings } = await check(comments + SINGLE + service('queue', ''));

    expect(deployments.map(({ purpose }) => purpose)).toEqual(['development', null]);
    expect(findings.at(-1)).toMatchObject({ id: 'unknown-purpose/cache', line: 2 });
  });

  test('does not accept a deployment that cannot replicate @costly', async () => {
    const locked = `services:\n${service('a', '--requirepass secret')}${service('b', '--replicaof a 6379')}`;

    const { findings } = await check(locked, { purpose: 'development' });

    expect(kindsOf(findings)).toContain('error no-master-password');
  });

  test('of durability is not confirmed by a configuration file alone', async () => {
    const folder = folderOf({ 'redis.conf': 'cluster-enabled no\nappendonly yes\n' });

    const { findings } = await runCheck([folder], { purpose: 'durable' });

    expect(kindsOf(findings)).toContain('warning unknown-durability');
  });
});

test('--fail-on incomplete fails on what was not understood, until it is accepted @costly', async () => {
  const text = `# slotscope-purpose development\n${SINGLE.replace('restart:', 'restat: no, restart:')}`;

  const [open, accepted] = [await check(text), await check(text, { ignore: 'unknown-key' })];

  expect(['error', 'incomplete'].map((level) => exitCodeOf(open, level))).toEqual([0, 1]);
  expect([exitCodeOf(accepted, 'incomplete'), accepted.isComplete]).toEqual([0, false]);
});

test('a long diff does not displace the next finding', async () => {
  const report = await check(SINGLE);
  const diff = '+line\n'.repeat(30);

  const text = reportText({
    ...report,
    findings: report.findings.map((one) => ({ ...one, diff })),
  });

  expect(report.findings.map(({ title }) => text.includes(title))).toEqual([true, true]);
  expect(text.match(/\+line/g)).toHaveLength(30);
});

describe('a deployment of an operator', () => {
  const failover = (redis: string): string => `apiVersion: databases.spotahome.com/v1
kind: RedisFailover
metadata: { name: jobs }
spec: { redis: { ${redis} } }`;
  const KEEPS_DATA = failover(
    'customConfig: [appendonly yes], storage: { persistentVolumeClaim: { spec: a } }',
  );
  const unknownsOf = ({ findings }: CheckReport): readonly string[] =>
    kindsOf(findings).filter((kind) => kind.includes('unknown-'));

  test('that keeps its data passes, and its report says that restarts were not tested', async () => {
    const report = await check(KEEPS_DATA);

    expect(exitCodeOf(report, 'incomplete')).toBe(0);
    expect(new Set(report.restarts.map(({ verdict }) => verdict))).toEqual(new Set(['unknown']));
    expect(reportText(report)).toMatch(/restarts were not tested\.$/);
  });

  test('is incomplete if its purpose or a limit needs a restart verdict', async () => {
    const report = await check(KEEPS_DATA, { purpose: 'durable', 'max-outage': '5m' });

    expect(unknownsOf(report)).toEqual(['warning unknown-restart', 'warning unknown-durability']);
  });

  test('that has no volume is complete enough only for a purpose that may lose data', async () => {
    const report = await check(failover('replicas: 3'), { purpose: 'cache' });

    expect([unknownsOf(report), kindsOf(report.accepted)]).toEqual([
      [],
      ['warning unknown-operator'],
    ]);
  });
});

test('values that fit no chart are refused with advice that makes them readable @costly', async () => {
  await expect(check('auth: { enabled: false }')).rejects.toThrow(
    /--chart .*valkey\/valkey.*helm template/,
  );
  const { deployments } = await check('auth: { enabled: false }', { chart: 'valkey/valkey' });

  expect(deployments).toHaveLength(1);
});

test('a single proxy is accepted if every deployment is for development', async () => {
  const deployment = (name: string, image: string): string => `kind: Deployment
metadata: { name: ${name} }
spec: { template: { spec: { containers: [{ name: main, image: "${image}" }] } } }
`;
  const documents = [
    deployment('db', 'redis:7.0'),
    deployment('queue', 'redis:7.0'),
    deployment('redis-proxy', 'haproxy'),
  ];

  const { deployments, accepted } = await check(documents.join('---\n'), {
    purpose: 'development',
  });

  expect(deployments).toHaveLength(2);
  expect(accepted.map(({ id }) => id)).toContain('one-proxy/redis-proxy');
});
