/** Which chart and version the values belong to, and what is claimed about their keys and restarts. */
import { describe, expect, test } from 'vitest';
import { ENGINE_KNOWLEDGE } from '../../../../src/node/cli/check/engineKnowledge.ts';
import { supervisionOf } from '../../../../src/model/formats/setup/supervisionOf.ts';
import { openTwin } from '../../../../src/analysis/twin/check/OpenTwin.ts';
import { readDeployments } from '../../../../src/analysis/twin/deployment/readDeployments.ts';
import { twinOf } from '../../../../src/analysis/twin/plan/twinOf.ts';
import { NOTHING, withPlan } from '../../../../src/analysis/twin/texts/gather.ts';

/** A file in a folder counts as found there, and not as named on the command line. */
async function read(texts: Readonly<Record<string, string>> | string, chart?: string) {
  const files = Object.entries(typeof texts === 'string' ? { 'file.yaml': texts } : texts).map(
    ([name, text]) => ({ name, text, readings: [], isFound: name.includes('/') }),
  );
  const { deployments, facts } = await readDeployments(
    files,
    ENGINE_KNOWLEDGE,
    chart ? { chart } : {},
  );
  const all = [
    ...facts,
    ...deployments.flatMap(({ plan }) => [...plan.problems, ...plan.assumptions]),
  ];
  const gathered = deployments.reduce((sum, one) => withPlan(sum, one.plan), NOTHING);
  const problems = all.filter(({ severity }) => severity !== undefined);
  return {
    gathered,
    setup: twinOf(gathered)?.setup,
    images: deployments.map(({ deployment }) => deployment.shards[0]?.master?.process.image),
    problems,
    codes: problems.map(({ code }) => code),
    assumptions: all.filter((one) => !problems.includes(one)).map(({ code }) => code),
  };
}

function release(version: string, values = '{ sentinel: { enabled: true } }'): string {
  return `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: cache }
spec:
  chart: { spec: { chart: redis, version: "${version}", sourceRef: { name: bitnami } } }
  values: ${values}`;
}

describe('the version of a chart', () => {
  test.each(['17.14.6', 'v20.13.4', '18.x', '^20.0.0', '~19.6', '>= 18.0.0, <20', '23.1.1'])(
    '%s is one whose restarts are described',
    async (version) => {
      const { codes, assumptions, setup } = await read(release(version));

      expect([codes, setup?.processes[0]?.guessed]).toEqual([[], undefined]);
      expect(assumptions).toContain('assumeLifecycle');
    },
  );

  test.each([
    '14.1.1',
    '16.13.2',
    '20.11.3',
    '21.x',
    '22.0.7',
    '24.0.0',
    '>=24',
    '0274e44ae4',
    '${CHART}',
  ])('%s lets no restart pass, and is named in a warning', async (version) => {
    const { problems, setup } = await read(release(version));

    expect(problems).toMatchObject([{ code: 'unknownChartVersion', params: { version }, line: 5 }]);
    expect(setup?.processes[0]?.guessed).toContain('startRole');
  });

  test.each(['', '*', '23.x', '>=17'])('"%s" is assumed to be a described one', async (version) => {
    const { codes, assumptions } = await read(release(version));

    expect(codes).toEqual([]);
    expect(assumptions).toContain('assumeChartVersion');
  });

  test.each([
    ['22.0.7', true],
    ['23.1.1', false],
  ])(
    '%s in the label of rendered pods with Sentinel is reported: %s',
    async (version, isReported) => {
      const { codes } = await read(`apiVersion: apps/v1
kind: StatefulSet
metadata: { name: node, labels: { helm.sh/chart: redis-${version} } }
spec:
  template:
    spec:
      containers:
        - name: redis
          image: redis:7.0
          command: [bash, -c]
          args: ["redis-server # /opt/bitnami/scripts/start-scripts/start-node.sh"]`);

      expect(codes.includes('unknownChartVersion')).toBe(isReported);
    },
  );

  test('matters less without Sentinel, because no hook runs', async () => {
    expect((await read(release('22.0.7', '{ architecture: replication }'))).codes).toEqual([]);
  });

  test.each([
    ['18.6.x', '{}', 'redis:7.2'],
    ['16.13.2', '{}', 'redis:6.2'],
    ['18.6.x', '{ image: { tag: 7.0.15 } }', 'redis:7.0.15'],
  ])('%s with the values %s installs %s', async (version, values, image) => {
    expect((await read(release(version, values))).images).toEqual([image]);
  });
});

describe('the option that names a chart', () => {
  test('makes values readable whose keys fit no chart', async () => {
    expect((await read('replicas: 5')).setup).toBeUndefined();
    expect((await read('replicas: 5', 'redis-ha')).setup?.processes).toHaveLength(10);
  });

  test('may pin a version, also of a subchart', async () => {
    const { codes } = await read(
      'port: 80\nredis: { sentinel: { enabled: true } }',
      'bitnami/redis@16.1.0',
    );

    expect(codes).toEqual(['unknownChartVersion']);
  });

  test('leaves the other YAML files of a folder alone', async () => {
    const files = { 'a/values.yaml': 'replicas: 3', 'a/mkdocs.yml': 'site_name: a' };

    expect(await read(files, 'redis-ha')).toMatchObject({ codes: [], images: ['redis:unknown'] });
  });

  test.each(['redis', 'bitnami/mysql'])('is refused for %s', async (name) => {
    await expect(read('replicas: 3', name)).rejects.toMatchObject({
      fact: { code: 'refuseChartName' },
    });
  });
});

describe('a Helm template', () => {
  const TEMPLATE = 'kind: StatefulSet\nreplicas: {{ .Values.count }}\nimage: redis:7.0';
  const VALUES = 'architecture: replication\nsentinel: { enabled: true }';

  test('does not refuse the readable values beside it', async () => {
    const { codes, setup } = await read({ 'a/values.yaml': VALUES, 'a/extra.yaml': TEMPLATE });

    expect([codes, setup?.processes.length]).toEqual([['unknownTemplate'], 6]);
  });

  test('makes the values of its own chart unreadable, whatever their keys are', async () => {
    const files = {
      'a/Chart.yaml': 'name: redis',
      'a/values.yaml': VALUES,
      'a/templates/set.yaml': TEMPLATE,
    };

    await expect(read(files)).rejects.toMatchObject({ fact: { code: 'refuseChart' } });
  });

  test('of a vendored subchart is refused with the advice to render the parent', async () => {
    const files = {
      'shop/Chart.yaml': 'name: shop',
      'shop/values.yaml': 'redis: { sentinel: { enabled: false } }',
      'shop/charts/redis/Chart.yaml': 'name: redis',
      'shop/charts/redis/values.yaml': VALUES,
      'shop/charts/redis/templates/set.yaml': TEMPLATE,
    };

    await expect(read(files)).rejects.toMatchObject({ fact: { params: { folder: 'shop' } } });
  });
});

describe('a key of the values', () => {
  test.each([
    [
      'cluster: { nodes: 6 }\naffinity: { a: b }',
      'bitnami/redis-cluster',
      'misplacedKey',
      'redis.affinity',
    ],
    ['sentinal: { enabled: true }', 'bitnami/redis', 'misplacedKey', 'sentinel'],
    ['replica: { replicaCont: 2 }', 'bitnami/redis', 'misplacedKey', 'replica.replicaCount'],
    ['sentinel: { replicas: 5 }', 'redis-ha', 'misplacedKey', 'replicas'],
    ['team: shop', 'bitnami/redis', 'ignoredKey', ''],
    ['existingConfigmap: own', 'bitnami/redis', 'unknownKey', undefined],
    ['team: shop', 'bitnami/redis@30.0.0', 'unknownKey', undefined],
  ])('in %j for %s is reported as %s', async (values, chart, code, meant) => {
    const { problems } = await read(values, chart);
    const ofKeys = problems.filter(({ params }) => 'key' in params);

    expect(ofKeys.map((one) => [one.code, one.params['meant']])).toEqual([[code, meant]]);
  });

  test('that the chart lacks leaves the check incomplete if the chart was only recognized', async () => {
    const { codes } = await read('cluster: { nodes: 6, replicas: 1 }\naffinity: { a: b }');

    expect(codes).toEqual(['misplacedKey', 'unknownChart']);
  });
});

test.each([
  ['{ enabled: true, replicas: 1 }', ['oneProxy']],
  ['{ enabled: true }', ['unknownProxy']],
  ['{ replicas: 1 }', []],
])('redis-ha with the HAProxy values %s has the problems %j', async (haproxy, codes) => {
  expect((await read(`haproxy: ${haproxy}`, 'redis-ha')).codes).toEqual(codes);
});

describe('the restarts under an operator', () => {
  const cluster = (more: string): string => `apiVersion: redis.redis.opstreelabs.in/v1beta2
kind: RedisCluster
metadata: { name: cache }
spec: { clusterSize: 3, ${more} }`;

  test('have no verdict, which is a warning if the pods lose their data', async () => {
    const { codes, gathered } = await read(cluster('persistenceEnabled: false'));
    const twin = openTwin(gathered, {})!;

    expect(codes).toEqual(['unknownOperator']);
    expect(twin.restart(twin.restarts.at(-1)!)).toMatchObject({
      kind: 'rollout',
      verdict: 'unknown',
    });
  });

  test('are only an assumption if every pod keeps its data', async () => {
    const { codes, assumptions } = await read(
      cluster('persistenceEnabled: true, storage: { nodeConfVolume: true }'),
    );

    expect(codes).toEqual([]);
    expect(assumptions).toContain('assumeNoOperator');
  });
});

test.each([
  ['{ placement: { max_replicas_per_node: 1 } }', 5_000],
  ['{ placement: { max_replicas_per_node: 1 }, restart_policy: { delay: 1m } }', 60_000],
  ['{ restart_policy: { delay: 1m } }', 0],
])('a service with deploy: %s is restarted after a fixed %d ms', async (deploy, delayMs) => {
  const { setup, codes } = await read(
    `services: { db: { image: "redis:7.0", deploy: ${deploy} } }`,
  );

  expect([supervisionOf(setup!, setup?.processes[0]).restartDelayMs, codes]).toEqual([delayMs, []]);
});

test.each([
  ['bitnami/valkey', true],
  ['bitnami/redis', false],
])('the hook of the %s chart asks any Sentinel: %s', async (chart, asksAny) => {
  const { setup } = await read('architecture: replication\nsentinel: { enabled: true }', chart);

  expect(supervisionOf(setup!, setup!.processes[0]).preStopSentinel === 'any').toBe(asksAny);
});
