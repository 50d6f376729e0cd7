/** A fix or a refusal must give advice that the user's own tool can follow. */
import { expect, test } from 'vitest';
import { runCheck } from '../../../../src/node/cli/check/runCheck.ts';
import { applyEdits } from '../../../../src/analysis/twin/deployment/Change.ts';
import { resize, spread } from '../../../../src/analysis/twin/deployment/repairs.ts';
import { folderOf } from '../../../support/folderOf.ts';
import { readAsFiles } from '../../../support/gatherTexts.ts';

const resource = (kind: string, spec: string, apiVersion = 'example.com/v1'): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: db\nspec:\n${spec}\n`;
const SOURCE = 'chart: redis-cluster, repoURL: bitnami';
const K3S = '  chart: bitnami/redis-cluster';
const VALUES = '  values: { cluster: { nodes: 8 } }';

async function read(text: string) {
  return (await readAsFiles({ 'deploy.yaml': text })).deployments[0]!;
}

function check(files: Record<string, string>) {
  return runCheck([folderOf(files)], {});
}

test.each([
  ['spec.source.helm.valuesObject', resource('Application', `  source: { ${SOURCE} }`)],
  [
    'spec.sources[1].helm.valuesObject',
    resource('Application', '  sources:\n    - ref: other\n    - chart: redis-cluster'),
  ],
  ['spec.values', resource('HelmRelease', '  chart: { spec: { chart: redis-cluster } }')],
])('a fix adds the first values under %s', async (key, text) => {
  const change = spread(await read(text), 'machine')!;
  const edited = await read(applyEdits(text, change.edits));

  expect(change.settings).toEqual([`${key}.redis.podAntiAffinityPreset: hard`]);
  expect(edited.deployment.shards[0]?.master.workload.placement.rules).toHaveLength(1);
});

test.each([
  ['k3s', resource('HelmChart', K3S)],
  ['helmfile', 'releases:\n  - name: db\n    chart: bitnami/redis-cluster\n'],
])('%s without values gets no edit', async (_, text) => {
  expect(spread(await read(text), 'machine')).toBeNull();
});

test.each([
  resource('Application', `  source: { ${SOURCE} }\n${VALUES}`),
  resource('Application', `  source: { ${SOURCE}, helm: { ${VALUES} } }`),
  resource('HelmChart', `${K3S}\n${VALUES}`),
])('values under a wrong key are reported, and not read, case %#', async (text) => {
  const { deployment, plan } = await read(text);

  expect(deployment.shards).toHaveLength(3);
  expect(plan.problems.map(({ code }) => code)).toEqual(['unknownKey']);
});

test('a release of another chart is refused with the command that renders it', async () => {
  const spec = '  chart: { spec: { chart: app, version: 1.2.3 } }\n  values: { image: redis }';

  await expect(check({ 'db.yaml': resource('HelmRelease', spec) })).rejects.toThrow(
    /chart \(app\).*\.spec\.values \| @json' \S+ \| helm template db CHART --version 1\.2\.3 -f -/,
  );
});

test('only a file that can be values is proposed as values', async () => {
  const other = { 'a.yaml': resource('ExternalSecret', '  target: db') };

  await expect(check(other)).rejects.toThrow(/or a log\.$/);
  await expect(check({ ...other, 'b.yaml': 'size: 1\n' })).rejects.toThrow(/-f \S+b\.yaml/);
  await expect(check({ 'Chart.yaml': 'apiVersion: v2\nname: app\n' })).rejects.toThrow(
    'helm dependency build',
  );
});

test.each([
  ['storage.spotahome.com/v1alpha2', 'RedisFailover'],
  ['redis.redis.opstreelabs.in/v1alpha1', 'RedisCluster'],
  ['valkey.io/v2', 'ValkeyCluster'],
])('%s is not read with the schema of another version', async (version, kind) => {
  await expect(check({ 'db.yaml': resource(kind, '  size: 3', version) })).rejects.toThrow(
    `because it uses ${version}`,
  );
});

test('the first Compose format gets no deploy key', async () => {
  const old = await read('db:\n  image: redis:7.0\n  command: redis-server\n');

  expect(resize(old, { masters: 1, replicas: 1, sentinels: 3 })).toBeNull();
});

test('a quorum that a script computes is fixed in the files, and not only by a command @costly', async () => {
  const script = String.raw`q=4; printf 'sentinel resolve-hostnames yes\nsentinel monitor m main 6379 %s\n' $$q > /s.conf; redis-sentinel /s.conf`;
  const { findings, deployment } = await check({
    'compose.yaml': `services:
  main: { image: "redis:7.0" }
  copy: { image: "redis:7.0", command: redis-server --replicaof main 6379 }
  watch: { image: "redis:7.0", scale: 3, command: [sh, -c, ${JSON.stringify(script)}] }
`,
  });
  const found = findings.find(({ id }) => id.startsWith('few-sentinels'));

  expect(found?.detail).toContain('The quorum is 4, but only 3 Sentinels monitor main');
  expect(found?.fix).toMatch(/^Set quorum to 2 in the files/);
  expect(deployment?.settings['sentinel monitor m']).toBe('main 6379 4');
});

test('a single proxy gets the note about --purpose', async () => {
  const proxy = `kind: Deployment
metadata: { name: redis-proxy }
spec: { template: { spec: { containers: [{ name: proxy, image: haproxy }] } } }
`;
  const failover = resource('RedisFailover', '  redis: {}', 'databases.spotahome.com/v1');
  const { notes } = await check({ 'proxy.yaml': proxy, 'db.yaml': failover });

  expect(notes.join(' ')).toContain('--purpose development');
});

test('version v1beta1 of OT-Container-Kit’s resources is read too', async () => {
  const text = resource(
    'Redis',
    '  kubernetesConfig:\n    image: quay.io/opstree/redis:v7.0.15',
    'redis.redis.opstreelabs.in/v1beta1',
  );

  await expect(check({ 'db.yaml': text })).resolves.toHaveProperty(
    'findings.0.id',
    'no-failover/db',
  );
});
