/** Each case would pass `--fail-on incomplete` although it is broken, or fail it although it is sound. */
import { expect, it } from 'vitest';
import { ENGINE_KNOWLEDGE } from '../../../../src/node/cli/check/engineKnowledge.ts';
import { readDeployments } from '../../../../src/analysis/twin/deployment/readDeployments.ts';

function read(texts: Readonly<Record<string, string>>) {
  const files = Object.entries(texts).map(([name, text]) => ({
    name,
    text,
    readings: /\.(?:sh|service)$/.test(name) ? [{ kind: 'commandLine' } as const] : [],
  }));
  return readDeployments(files, ENGINE_KNOWLEDGE, {});
}

async function codesOf(texts: Readonly<Record<string, string>>): Promise<readonly string[]> {
  const { deployments, facts } = await read(texts);
  const all = [...facts, ...deployments.flatMap(({ plan }) => plan.problems)];
  return [...new Set(all.flatMap(({ code, severity }) => (severity ? [code] : [])))];
}

function cluster(lines: string): string {
  return `kind: ConfigMap
metadata: { name: conf }
data: { node.conf: "cluster-enabled yes\\n${lines}" }
---
kind: StatefulSet
metadata: { name: store }
spec:
  replicas: 6
  template:
    spec:
      containers:
        - name: server
          image: redis:7.2
          args: [/conf/node.conf]
          volumeMounts: [{ name: conf, mountPath: /conf }, { name: disk, mountPath: /disk }]
      volumes: [{ name: conf, configMap: { name: conf } }]
  volumeClaimTemplates: [{ metadata: { name: disk } }]
`;
}

it.each([
  ['dir /disk', []],
  ['cluster-config-file /disk/nodes.conf', ['unknownDataVolume']],
  ['cluster-announce-ip $(MY_IP)', ['announcesPlaceholder']],
  ['cluster-announce-ip __IP__', ['announcesPlaceholder']],
  ['cluster-announce-ip __IP__\\ncluster-announce-ip 10.0.0.1', ['unknownAnnounced']],
  ['cluster-announce-ip 127.0.0.1', ['announcesLoopback']],
])('a cluster with %s has the problems %j', async (lines, codes) => {
  expect(await codesOf({ 'all.yaml': cluster(lines) })).toEqual(codes);
});

it.each([
  ['example/haproxy-slim', 1, 6_379, ['oneProxy']],
  ['example/twemproxy', 1, 6_379, ['oneProxy']],
  ['haproxy', 2, 6_379, ['unknownProxy']],
  ['haproxy', 1, 443, []],
])('the proxy %s with %d pods on port %d has the problems %j', async (image, pods, port, codes) => {
  const proxy = `kind: Deployment
metadata: { name: front }
spec:
  replicas: ${pods}
  template: { spec: { containers: [{ name: front, image: ${image}, ports: [{ containerPort: ${port} }] }] } }
`;
  expect(await codesOf({ 'all.yaml': cluster(''), 'proxy.yaml': proxy })).toEqual(codes);
});

it.each([
  ['OTHER=1', ['unknownAddresses']],
  ['HOST=10.0.0.9', []],
])('a cluster that is created at $HOST, with %s, has the problems %j', async (env, codes) => {
  const ports = [7_001, 7_002, 7_003];
  const nodes = ports.map(
    (port) =>
      `  n${port}: { image: redis:7.4, ports: ['${port}:6379'], command: --cluster-enabled yes }\n`,
  );
  const addresses = ports.map((port) => `$HOST:${port}`).join(' ');
  const compose = `services:\n${nodes.join('')}  create:\n    image: redis\n    command: redis-cli --cluster create ${addresses}\n`;
  expect(await codesOf({ 'compose.yaml': compose, '.env': env })).toEqual(codes);
});

function sentinels(probe: string): string {
  return `kind: Pod
metadata: { name: first }
spec: { containers: [{ name: server, image: 'redis:7.2' }] }
---
kind: Pod
metadata: { name: second }
spec: { containers: [{ name: server, image: 'redis:7.2', args: [--replicaof, first, '6379'] }] }
---
kind: StatefulSet
metadata: { name: watch }
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: sentinel
          image: redis:7.2
          readinessProbe: { exec: { command: [sh, -c, '${probe}'] } }
          command:
            - sh
            - -c
            - |
              master=first
              redis-cli -h second role | grep -q master && master=second
              echo "sentinel resolve-hostnames yes" > /tmp/s.conf
              echo "sentinel monitor main $master 6379 2" >> /tmp/s.conf
              exec redis-sentinel /tmp/s.conf
`;
}

it.each([
  ['redis-cli -p 26379 sentinel masters | grep -q name', []],
  ['! redis-cli -p 26379 sentinel master main | grep -q s_down', ['unknownProbe']],
])(
  'a Sentinel that searches for its master and has the probe %s gives %j',
  async (probe, codes) => {
    expect(await codesOf({ 'all.yaml': sentinels(probe) })).toEqual(codes);
  },
);

it.each([
  ['host-gateway', '', ['unknownMappedHost']],
  ['host-gateway', "ports: ['6379:6379']", []],
  ['10.5.0.2', 'networks: { default: { ipv4_address: 10.5.0.2 } }', []],
])('a master that extra_hosts maps to %s, with %j, gives %j', async (address, key, codes) => {
  const compose = `services:
  main:
    image: redis
    ${key}
  second:
    image: redis
    command: --replicaof main 6379
    extra_hosts: ['main:${address}']
`;
  expect(await codesOf({ 'compose.yaml': compose })).toEqual(codes);
});

it.each([
  ['/data', 'none'],
  ['/bitnami/redis/data', 'persistent'],
])('Bitnami’s cluster with its volume at %s has the volume %s', async (path, volume) => {
  const values = `cluster: { nodes: 6 }\npersistence: { path: ${path} }`;
  const { deployments } = await read({ 'values.yaml': values });
  expect(deployments[0]?.deployment.shards[0]?.master.process.storage?.volume).toBe(volume);
});

it('a cluster whose configuration is missing is not taken for a master without failover', async () => {
  const text = cluster('')
    .replace(/^[^]*---/, '')
    .replace('name: store', 'name: store-cluster');
  const { deployments } = await read({ 'all.yaml': text });
  expect(deployments.map(({ plan }) => plan.mode)).toEqual(['cluster']);
  expect(await codesOf({ 'all.yaml': text })).toEqual(['unknownConf']);
});

const PORTS = [7_001, 7_002, 7_003];
const CONFS = Object.fromEntries(
  PORTS.map((port) => [`${port}/redis.conf`, `port ${port}\ncluster-enabled yes\n`]),
);

it.each(['/srv', '~'])('a script finds each redis.conf under %s by its folder', async (folder) => {
  const lines = PORTS.map((port) => `redis-server ${folder}/${port}/redis.conf &\n`);
  const { deployments } = await read({ ...CONFS, 'start.sh': `#!/bin/sh\n${lines.join('')}` });
  const [first, other] = deployments.map(({ deployment }) => deployment);
  expect(first?.shards.map(({ master }) => master.port)).toEqual(PORTS);
  expect(other).toBeUndefined();
});

it('units that each start one node leave the cluster to its configuration files', async () => {
  const units = PORTS.map((port) => [
    `${port}.service`,
    `ExecStart=/bin/redis-server /srv/${port}/redis.conf --supervised systemd\n`,
  ]);
  const { deployments, used } = await read({ ...CONFS, ...Object.fromEntries(units) });
  expect([...deployments, ...used]).toEqual([]);
});

it('a chart that only cites a supported chart as its source must be rendered', async () => {
  const files = {
    'Chart.yaml': 'name: store\nsources: [https://example.org/bitnami/redis]\n',
    'values.yaml': 'sentinel: { enabled: true }\n',
    'templates/set.yaml': 'kind: StatefulSet\ncommand: redis-server {{ .Values.flags }}\n',
  };
  await expect(codesOf(files)).rejects.toThrow('refuseChart');
});

it.each([
  'architecture: replication\nsentinel: { enabled: true, shoeSize: 3 }',
  'cluster: { slaveCount: 2 }\nshoeSize: 3',
])('a foreign key puts the recognized chart in doubt: %j', async (values) => {
  expect(await codesOf({ 'values.yaml': values })).toContain('unknownChart');
});

it.each([
  ['--cluster-announce-ip n#', '', []],
  ['--cluster-announce-ip n1', '', ['unknownAnnounced']],
  ['--cluster-announce-ip n# --cluster-announce-port 6379', '', ['unknownAnnounced']],
  ['--cluster-announce-ip 192.0.2.1', "ports: ['700#:700#']", ['unknownAnnounced']],
  ['--cluster-announce-ip 192.0.2.1', "ports: ['700#:700#', '1700#:1700#']", []],
  ['', 'networks: [net#]', ['otherNetwork']],
  ['--cluster-config-file #.conf', "volumes: ['data:/data']", ['sharedVolume']],
])('cluster nodes with the options %j and the key %j give %j', async (options, key, codes) => {
  const node = `  n#:
    image: redis:7.2
    command: redis-server --port 700# --cluster-enabled yes ${options}
    ${key}
`;
  const services = ['1', '2', '3'].map((number) => node.replaceAll('#', number));
  expect(await codesOf({ 'compose.yml': `services:\n${services.join('')}` })).toEqual(codes);
});

it.each([
  ['[]', ['unknownNetworkPolicy']],
  ['[{ ports: [{ port: 6379 }] }]', ['unknownNetworkPolicy']],
  ['[{ from: [{ podSelector: { matchLabels: { app: web } } }] }]', ['unknownNetworkPolicy']],
  ['[{ from: [{ podSelector: {} }], ports: [{ port: 6379 }, { port: 16379 }] }]', []],
])('a cluster whose network policy has the ingress rules %s gives %j', async (rules, codes) => {
  const policy = `kind: NetworkPolicy\nmetadata: { name: deny }\nspec: { podSelector: {}, ingress: ${rules} }\n`;
  expect(await codesOf({ 'all.yaml': `${cluster('')}---\n${policy}` })).toEqual(codes);
});

it.each([
  ['', ['sharedVolume']],
  ['--dbfilename second.rdb', []],
  ['--dir second', []],
])('a script that starts a second server with %j gives %j', async (options, codes) => {
  const script = `#!/bin/sh
redis-server --port 7000 &
redis-server --port 7001 --replicaof 127.0.0.1 7000 ${options} &
`;
  expect(await codesOf({ 'start.sh': script })).toEqual(codes);
});

it.each([
  ['./conf:/conf', ['unknownSharedConf']],
  ['./conf/s.conf:/conf/s.conf', []],
])('Sentinels with ACL rules for SENTINEL that mount %s give %j', async (mount, codes) => {
  const compose = `services:
  main: { image: redis }
  watch:
    image: redis
    command: redis-sentinel /conf/s.conf
    volumes: ['${mount}']
    deploy: { replicas: 3 }
`;
  const conf = `user app on nopass -@all +sentinel|masters
sentinel resolve-hostnames yes
sentinel monitor main main 6379 2
`;
  expect(await codesOf({ 'compose.yml': compose, 'conf/s.conf': conf })).toEqual(codes);
});

it.each([
  ['redis-server FILE', 'base.conf', ['sharedVolume']],
  ['term -e "run \\"redis-server FILE\\" now"', 'base.conf', ['sharedVolume']],
  ['redis-server FILE', 'other.conf', ['unknownConf']],
])('the commands %s with the included file %s give %j', async (command, included, codes) => {
  const files = {
    'start.sh': ['a.conf', 'b.conf'].map((file) => command.replace('FILE', file)).join('\n'),
    'a.conf': `include ${included}\nport 7000\n`,
    'b.conf': `include ${included}\nport 7001\nreplicaof 127.0.0.1 7000\n`,
    'base.conf': 'dir /var/lib/redis\n',
  };
  expect(await codesOf(files)).toEqual(codes);
});

it.each([
  ['a:7000 a:7001 b:7000', ['unknownClusterNodes']],
  ['127.0.0.1:7000 127.0.0.1:7001', ['clusterTooSmall']],
])('two known nodes of a cluster that is created from %s give %j', async (addresses, codes) => {
  const nodes = [7_000, 7_001].map((port) => `redis-server --port ${port} --cluster-enabled yes`);
  const create = `redis-cli --cluster create ${addresses} --cluster-replicas 0`;
  expect(await codesOf({ 'start.sh': nodes.join('\n'), Makefile: create })).toEqual(codes);
});

it('a folder whose kustomization lists none of its manifests is refused for that reason', async () => {
  const files = [
    { name: 'app/all.yaml', text: cluster('') },
    { name: 'app/kustomization.yaml', text: 'kind: Kustomization\nresources: []\n' },
  ].map((file) => ({ ...file, readings: [], isFound: true }));
  await expect(readDeployments(files, ENGINE_KNOWLEDGE)).rejects.toThrow('refuseUnlisted');
});
