/** By default, `check` fails if it has found a deployment or a server that it did not test. */
import { expect, test } from 'vitest';
import { exitCodeOf } from '../../../src/node/cli/check/exitCodeOf.ts';
import { reportText } from '../../../src/node/cli/check/reportText.ts';
import { runCheck } from '../../../src/node/cli/check/runCheck.ts';
import { folderOf } from '../../support/folderOf.ts';

const CACHE = 'services:\n  cache: { image: "redis:7.0" }\n';
const CUSTOM = '  custom: { image: "team/redis-custom:1" }\n';

function check(files: Record<string, string>, flags: Record<string, string> = {}) {
  return runCheck([folderOf(files)], { purpose: 'development', ...flags });
}

test.each<[name: string, files: Record<string, string>, untested: string]>([
  ['an unknown image', { 'compose.yaml': CACHE + CUSTOM }, 'custom'],
  [
    'a server behind an unknown program',
    { 'compose.yaml': `${CACHE}  other: { image: "redis:7.0", command: "launch redis-server" }\n` },
    'other',
  ],
  [
    'an image from a variable, on the port of a server',
    { 'compose.yaml': `${CACHE}  other: { image: "\${STORE}", ports: ["6380:6379"] }\n` },
    'other',
  ],
  [
    'a private image whose health check queries its own server',
    {
      'compose.yaml': `${CACHE}  other: { image: team/kv, healthcheck: { test: [CMD, redis-cli, ping] } }\n`,
    },
    'other',
  ],
  ['KeyDB', { 'compose.yaml': `${CACHE}  other: { image: eqalpha/keydb }\n` }, 'other'],
  [
    'Dragonfly in a pod beside an application',
    {
      'compose.yaml': CACHE,
      'pod.yaml':
        'kind: Pod\nmetadata: { name: shop }\nspec: { containers: [{ name: a, image: shop }, { name: b, image: "docker.dragonflydb.io/dragonflydb/dragonfly:v1.30.0" }] }\n',
    },
    'shop',
  ],
  [
    'a release of the KeyDB chart',
    {
      'compose.yaml': CACHE,
      'release.yaml':
        'apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: queue }\nspec: { chart: { spec: { chart: keydb } } }\n',
    },
    'queue',
  ],
  [
    'an ECS task',
    {
      'compose.yaml': CACHE,
      'task.json':
        '{ "containerDefinitions": [{ "name": "queue", "image": "public.ecr.aws/docker/library/redis:7" }] }',
    },
    'task.json',
  ],
  [
    'a Nomad job',
    {
      'compose.yaml': CACHE,
      'queue.nomad': 'job "queue" {\n  config {\n    image = "valkey/valkey:8"\n  }\n}\n',
    },
    'queue.nomad',
  ],
  [
    'a script with docker run',
    {
      'compose.yaml': CACHE,
      'queue.sh':
        'docker run -d --name queue \\\n  --health-cmd "redis-cli ping" -p 6380:6379 redis:7\n',
    },
    'queue.sh',
  ],
  [
    'a systemd unit',
    {
      'compose.yaml': CACHE,
      'queue.service': '[Service]\nExecStart=/usr/bin/redis-server --port 6380\n',
    },
    'queue.service',
  ],
  [
    'a managed service',
    { 'compose.yaml': CACHE, 'main.tf': 'resource "aws_elasticache_cluster" "a" {\n}\n' },
    'main.tf',
  ],
  [
    'a chart that was not rendered',
    {
      'compose.yaml': CACHE,
      'chart/Chart.yaml': 'name: shop\n',
      'chart/templates/db.yaml': 'kind: StatefulSet\nimage: redis:{{ .Values.tag }}\n',
    },
    'db.yaml',
  ],
])('%s fails the check, which still tests the deployment beside it', async (_, files, untested) => {
  const report = await check(files);

  expect(report.untested).toEqual([untested]);
  expect(report.failures[0]).toMatchObject({ deployment: 'cache', isSimulated: true });
  expect([undefined, 'error', 'incomplete'].map((level) => exitCodeOf(report, level))).toEqual([
    1, 0, 1,
  ]);
  expect(reportText(report)).toContain(`because it did not test ${untested}.`);
});

test('a result that an unknown image could change is a warning with its condition @costly', async () => {
  const files = { 'compose.yaml': CACHE + CUSTOM };
  const findingIn = async (flags: Record<string, string>) => {
    const { findings } = await runCheck([folderOf(files)], flags);
    return findings.find(({ id }) => id === 'no-failover/cache');
  };

  expect(await findingIn({})).toMatchObject({
    severity: 'warning',
    title: expect.stringMatching(/^If custom runs no node of this deployment: cache is a single/),
    diff: '',
  });
  expect(await findingIn({ ignore: 'unknown-image' })).toMatchObject({
    severity: 'error',
    title: expect.stringMatching(/^cache is a single/),
  });
});

test('a deployment whose master has an unknown image is not tested', async () => {
  const replica =
    '  replica: { image: "redis:7.0", command: "redis-server --replicaof custom 6379" }\n';

  const report = await check({ 'compose.yaml': `services:\n${replica}${CUSTOM}` });

  expect(report).toMatchObject({ untested: ['custom'], failures: [] });
  expect(exitCodeOf(report)).toBe(1);
});

test.each<[name: string, service: string, files: Record<string, string>, title: string]>([
  [
    'HAProxy',
    '{ image: "haproxy:3.2", volumes: ["./lb:/usr/local/etc/haproxy"] }',
    { 'lb/haproxy.cfg': 'listen db\n  server a cache:7000\n' },
    'It has one instance',
  ],
  [
    'two of HAProxy',
    '{ image: haproxy, depends_on: [cache], deploy: { replicas: 2 } }',
    {},
    'The results hold only',
  ],
  [
    'nginx with a stream',
    '{ image: nginx, volumes: ["./n.conf:/etc/nginx/nginx.conf"] }',
    { 'n.conf': 'stream { server { proxy_pass cache:6379; } }\n' },
    'It has one instance',
  ],
  [
    'a proxy outside Compose',
    '{ image: team/api }',
    { 'haproxy.cfg': 'listen db\n  tcp-check expect string role:master\n' },
    'The proxy haproxy.cfg',
  ],
  ['HAProxy for HTTP', '{ image: haproxy, ports: ["80:80"] }', {}, 'no finding'],
  [
    'nginx for HTTP',
    '{ image: nginx, depends_on: [cache], environment: { URL: "redis://cache:6379" } }',
    {},
    'no finding',
  ],
])(
  '%s does not fail the check, and is reported if it leads to a server',
  async (_, service, files, title) => {
    const folder = folderOf({ 'compose.yaml': `${CACHE}  front: ${service}\n`, ...files });

    const report = await runCheck([folder], { ignore: 'no-failover' });
    const found = report.findings.filter(({ id }) => id.startsWith('unknown-proxy/'));

    expect(found[0]?.title ?? 'no finding').toContain(title);
    expect(found.length).toBeLessThan(2);
    expect(exitCodeOf(report)).toBe(0);
  },
);

test('an accepted image no longer fails the check', async () => {
  const report = await check(
    { 'compose.yaml': CACHE + CUSTOM },
    { ignore: 'unknown-image/custom' },
  );

  expect([report.untested, exitCodeOf(report)]).toEqual([[], 0]);
});

test('an ordinary project passes, whatever else it runs beside Redis', async () => {
  const report = await check({
    'compose.yaml': `${CACHE}  db: { image: "postgres:16" }
  web: { build: ., environment: { REDIS_URL: "redis://cache:6379" } }
  redis-demo-app: { build: ./demo }
  redis-worker: { image: "team/redis-jobs:1" }
  redis-exporter: { image: oliver006/redis_exporter }
  redis-commander: { image: rediscommander/redis-commander }
  rest: { image: hiett/serverless-redis-http }
  sentinel: { image: "bladex/sentinel-dashboard:1.8.6" }
  api: { image: team/api, command: [--redis-host, cache, --maxmemory, 512m] }
  jobs: { image: team/jobs, healthcheck: { test: "redis-cli -h cache ping" } }
  seed: { image: "redis:7.0", command: "redis-cli -h cache set a 1" }
`,
    Dockerfile: 'FROM node:20\nRUN npm ci\nCMD ["node", "shop.js"]\n',
    'azure-pipelines.yml': 'services:\n  redis: redis\nsteps: []\n',
    'bitbucket-pipelines.yml': 'definitions:\n  services:\n    redis:\n      image: redis:7\n',
    'chart/Chart.yaml': 'name: shop\n',
    'chart/templates/api.yaml': `kind: Deployment
spec:
  initContainers:
  - name: wait
    image: redis:7.2
    command: [redis-cli, -h, "{{ .Values.host }}", ping]
  containers:
  - image: team/api
`,
    'main.tf': 'variable "redis_url" {\n}\n',
    'task.json': '{ "containerDefinitions": [{ "name": "redis", "image": "team/redis-jobs:1" }] }',
    'tsconfig.json': '{ "include": ["src/", "api/*.yaml"] }',
    Makefile: `cli:
\tdocker run --rm -it --link cache redis:7 redis-cli -h cache
web:
\tdocker run --name redis --link redis -e HOST=redis team/api
deps:
\tapt-get install redis-server
\tredis-server --version
`,
  });

  expect(report.failures).not.toEqual([]);
  expect([report.untested, exitCodeOf(report)]).toEqual([[], 0]);
});
