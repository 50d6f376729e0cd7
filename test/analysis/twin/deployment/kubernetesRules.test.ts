/** The parts of Kubernetes and Kustomize that decide a pod's names, labels and count. */
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { readAsFiles } from '../../../support/gatherTexts.ts';
import { manifests, service } from './serviceManifests.ts';

const HEADLESS = service('main', { app: 'main' }, { clusterIP: 'None' });

async function problemsIn(files: Record<string, string>): Promise<string[]> {
  const { deployments } = await readAsFiles(files);
  const problems = deployments.flatMap(({ plan }) => plan.problems);
  return problems.map(({ code, params }) => `${code} ${params['variant'] ?? ''}`.trim());
}

function kustomization(keys: object): string {
  return stringify({ resources: ['all.yaml'], ...keys });
}

test('a pod without a serviceName has no name in the domain of a Service', async () => {
  const text = manifests('main-0.main', [HEADLESS]);

  expect(await problemsIn({ 'all.yaml': text })).toEqual([]);
  expect(await problemsIn({ 'all.yaml': text.replace(/ +serviceName: main\n/, '') })).toEqual([
    'serviceDomain missing',
  ]);
});

test.each([
  ['main-0.main.shop.svc.cluster.local', []],
  ['main-0.main.other.svc.cluster.local', ['unknownHost namespace']],
  ['main.other', ['unknownHost namespace']],
])('in the namespace shop, the name %s has the problems %j', async (host, expected) => {
  const text = manifests(host, [HEADLESS]);
  const stated = text.replaceAll(/^metadata:\n/gm, '$&  namespace: shop\n');
  const replaced = {
    'all.yaml': stated.replaceAll('namespace: shop', 'namespace: other'),
    'kustomization.yaml': kustomization({ namespace: 'shop' }),
  };

  expect(await problemsIn({ 'all.yaml': stated })).toEqual(expected);
  expect(await problemsIn(replaced)).toEqual(expected);
});

test.each([
  [{ commonLabels: { team: 'shop' } }, []],
  [{ labels: [{ pairs: { team: 'shop' }, includeSelectors: true }] }, []],
  [{ labels: [{ pairs: { team: 'shop' }, includeTemplates: true }] }, []],
  [{ labels: [{ pairs: { team: 'shop' } }] }, ['serviceSelector used']],
])('a selector with a label from %j has the problems %j', async (keys, expected) => {
  const own = service('main', { app: 'main', team: 'shop' }, { clusterIP: 'None' });
  const files = {
    'all.yaml': manifests('main-0.main', [own]),
    'kustomization.yaml': kustomization(keys),
  };

  expect(await problemsIn(files)).toEqual(expected);
});

test.each([
  ['edit', []],
  ['cluster-admin', []],
  ['view', ['serviceSelector']],
])('with the role %s, a Service for a label that no pod has gives %j', async (name, expected) => {
  const binding = {
    kind: 'RoleBinding',
    metadata: { name },
    roleRef: { kind: 'ClusterRole', name },
  };
  const others = [HEADLESS, service('writes', { role: 'master' }), binding];

  expect(await problemsIn({ 'all.yaml': manifests('main-0.main', others) })).toEqual(expected);
});

const FAILOVER = {
  apiVersion: 'databases.spotahome.com/v1',
  kind: 'RedisFailover',
  metadata: { name: 'jobs' },
  spec: { sentinel: { replicas: 3 }, redis: { replicas: 3 } },
};
const REPLICATION = {
  apiVersion: 'redis.redis.opstreelabs.in/v1beta2',
  kind: 'RedisReplication',
  metadata: { name: 'jobs' },
  spec: { clusterSize: 3 },
};

test.each([
  [FAILOVER, 'HorizontalPodAutoscaler', 'rfr-jobs', ['server']],
  [FAILOVER, 'HorizontalPodAutoscaler', 'rfs-jobs', ['sentinel']],
  [FAILOVER, 'ScaledObject', 'rfr-jobs', ['server']],
  [FAILOVER, 'HorizontalPodAutoscaler', 'jobs-worker', []],
  [REPLICATION, 'HorizontalPodAutoscaler', 'jobs', ['server']],
])(
  'an autoscaler is reported for the pods that an operator creates, case %#',
  async (resource, kind, name, kinds) => {
    const scaler = {
      apiVersion: 'v1',
      kind,
      metadata: { name: 'load' },
      spec: { scaleTargetRef: { name } },
    };
    const { deployments } = await readAsFiles({
      'all.yaml': [resource, scaler].map((one) => stringify(one)).join('---\n'),
    });

    const scaled = [...deployments[0]!.chosen.keys()].filter(({ workload }) =>
      workload.facts.some(({ params }) => params['scaler'] === 'load'),
    );

    expect([...new Set(scaled.map(({ process }) => process.kind))]).toEqual(kinds);
  },
);
