/** Valid files that together give every kind of edit, in each format that the edit depends on. */
import type { Texts } from './editsOf.ts';

export interface Sample {
  readonly name: string;
  /** `compose` and `manifests`, or the name of the chart whose values the files are. */
  readonly platform: string;
  readonly texts: Texts;
}

const compose = (name: string, text: string, others: Texts = {}): Sample => ({
  name,
  platform: 'compose',
  texts: { 'compose.yml': text, ...others },
});
const manifests = (name: string, text: string): Sample => ({
  name,
  platform: 'manifests',
  texts: { 'all.yaml': text },
});
const values = (platform: string, text: string): Sample => ({
  name: platform,
  platform,
  texts: { [`${platform}/values.yaml`]: `${text}\n` },
});
const resource = (apiVersion: string, kind: string, spec: string): Sample =>
  manifests(
    `${kind} of ${apiVersion}`,
    `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: db\nspec:\n${spec.replaceAll(/^/gm, '  ')}\n`,
  );

const versionLine = (version: string): string => (version === '' ? '' : `version: "${version}"\n`);
const single = (version: string, image: string, more = ''): string =>
  `${versionLine(version)}services:\n  db:\n    image: ${image}\n${more}`;
const watched = (
  version: string,
  sentinel: string,
): string => `${single(version, 'redis:7.2')}  copy:
    image: redis:7.2
    command:
      - redis-server
      - --replicaof
      - db
      - "6379"
      - --min-replicas-to-write
      - \${NEEDED:-1}
      - --appendonly
      - \${AOF:-no}
      - --replica-priority
      - "0"
  watch:
    image: bitnami/redis-sentinel:7.2
    environment:
      REDIS_MASTER_HOST: db
      REDIS_SENTINEL_QUORUM: 2
      REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: 500
${sentinel}`;
const SWARM =
  '    deploy:\n      replicas: 2\n      placement:\n        constraints: [node.role == worker]\n';
const MOUNTED = `services:
  db:
    image: redis:7.2
    command: redis-server /etc/db.conf
    mem_limit: 512m
    volumes: ["./db.conf:/etc/db.conf"]
  copy:
    image: redis:7.2
    command: redis-server --requirepass sample --replicaof db 6379
  watch:
    image: redis:7.2
    command: redis-sentinel /etc/watch.conf
    volumes: ["./watch.conf:/etc/watch.conf"]
`;

const statefulSet = (image: string, container: string, pod = ''): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  replicas: 3
  serviceName: db
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - name: db
          image: ${image}
${container.replaceAll(/^/gm, ' '.repeat(10))}
${pod.replaceAll(/^/gm, ' '.repeat(6))}
`;
const CLUSTER_ARGS =
  'args: [--cluster-enabled, "yes", --appendonly, "no", --cluster-node-timeout, "9000", --cluster-replica-no-failover, "yes"]';
const SOFT_SPREAD = `topologySpreadConstraints:
  - { maxSkew: 2, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: db } } }`;
const BITNAMI_ENV = `env:
  - { name: ALLOW_EMPTY_PASSWORD, value: "yes" }
  - { name: REDIS_AOF_ENABLED, value: "no" }
volumeMounts: [{ name: data, mountPath: /bitnami/redis/data }]`;
const OPSTREE = 'redis.redis.opstreelabs.in/v1beta2';
const OPSTREE_IMAGE = 'kubernetesConfig:\n  image: quay.io/opstree/redis:v7.0.15';

export const SAMPLES: readonly Sample[] = [
  compose('format 1', 'db:\n  image: redis:7.2\n'),
  ...['2', '2.4', '3', '3.8', ''].map((version) =>
    compose(`one server, format "${version}"`, single(version, 'redis:7.2')),
  ),
  compose(
    'Valkey with a network',
    single(
      '3.8',
      'valkey/valkey:8.1',
      '    networks: [back]\nnetworks:\n  back:\nvolumes:\n  other:\n',
    ),
  ),
  compose(
    'Bitnami',
    single(
      '3.3',
      'bitnami/redis:7.2',
      '    environment: { ALLOW_EMPTY_PASSWORD: "yes", REDIS_AOF_ENABLED: "no" }\n',
    ),
  ),
  ...['2.1', '3.4'].map((version) =>
    compose(`one Sentinel, format "${version}"`, watched(version, '')),
  ),
  compose(
    'a Sentinel with a name',
    watched('', '    container_name: watch\n    deploy: { replicas: 1 }\n'),
  ),
  ...['3.0', '3.3', '3.7', '3.9'].map((version) =>
    compose(`Swarm, format "${version}"`, watched(version, SWARM)),
  ),
  compose('Swarm with an override', watched('3.4', SWARM), {
    'compose.override.yml': 'version: "3.4"\nservices:\n  db:\n    hostname: db\n',
  }),
  compose('mounted files', MOUNTED, {
    'db.conf': 'port 6379\nmaxmemory 1gb\nrequirepass sample\n',
    'watch.conf':
      'port 26379\nsentinel monitor main db 6379 2\nsentinel auth-pass main sample\nsentinel down-after-milliseconds main 9000\n',
  }),
  compose(
    'protected mode',
    watched('', '').replace('  copy:', '    command: redis-server --protected-mode yes\n  copy:'),
  ),

  manifests('a cluster', statefulSet('redis:7.2', CLUSTER_ARGS)),
  manifests(
    'a cluster without root',
    statefulSet('redis:7.2', CLUSTER_ARGS, `securityContext: { runAsUser: 999 }\n${SOFT_SPREAD}`),
  ),
  manifests(
    'Bitnami with an emptyDir',
    statefulSet('bitnami/redis:7.2', BITNAMI_ENV, 'volumes: [{ name: data, emptyDir: {} }]'),
  ),
  resource(
    OPSTREE,
    'RedisCluster',
    `clusterSize: 3\n${OPSTREE_IMAGE}\nstorage:\n  volumeClaimTemplate:\n    spec: { accessModes: [ReadWriteOnce] }`,
  ),
  resource(
    OPSTREE,
    'RedisReplication',
    `clusterSize: 2\n${OPSTREE_IMAGE}\nsentinel:\n  size: 1\n  image: quay.io/opstree/redis-sentinel:v7.0.15`,
  ),
  resource(
    OPSTREE,
    'RedisSentinel',
    `clusterSize: 1\n${OPSTREE_IMAGE}\nredisSentinelConfig:\n  redisReplicationName: db`,
  ),
  resource(OPSTREE, 'RedisReplication', `clusterSize: 2\n${OPSTREE_IMAGE}`),
  resource(
    'databases.spotahome.com/v1',
    'RedisFailover',
    'redis:\n  replicas: 2\nsentinel:\n  replicas: 1\n  customConfig: [down-after-milliseconds 500]',
  ),
  resource('valkey.io/v1alpha1', 'ValkeyCluster', 'shards: 3\nreplicas: 0'),
  resource('hyperspike.io/v1', 'Valkey', 'nodes: 3\nreplicas: 0'),
  resource(
    'apps.kubeblocks.io/v1',
    'Cluster',
    'terminationPolicy: Delete\nclusterDef: redis\ntopology: replication\ncomponentSpecs:\n  - { name: redis, replicas: 2 }\n  - { name: redis-sentinel, replicas: 1 }',
  ),

  values('bitnami/redis', 'architecture: standalone\nmaster:\n  persistence:\n    enabled: false'),
  values(
    'bitnami/redis',
    'architecture: replication\ncommonConfiguration: |\n  appendonly no\nsentinel:\n  enabled: true\n  quorum: 2\n  downAfterMilliseconds: 300\nreplica:\n  persistence:\n    enabled: false',
  ),
  values(
    'bitnami/valkey',
    'architecture: standalone\nprimary:\n  persistence:\n    enabled: false',
  ),
  values(
    'bitnami/redis-cluster',
    'cluster:\n  nodes: 3\n  replicas: 0\npersistence:\n  enabled: false\nredis:\n  useAOFPersistence: "no"',
  ),
  values(
    'bitnami/valkey-cluster',
    'cluster:\n  nodes: 3\n  replicas: 0\npersistence:\n  path: /other\nvalkey:\n  podAntiAffinityPreset: soft',
  ),
  values(
    'dandydeveloper/redis-ha',
    'replicas: 2\nhardAntiAffinity: false\nro_replicas: "1"\npersistentVolume:\n  enabled: false\nsentinel:\n  quorum: 2\n  config:\n    down-after-milliseconds: 500',
  ),
  values('valkey/valkey', 'valkeyLogLevel: notice\ndataStorage:\n  enabled: false'),
  values(
    'ot-helm/redis-cluster',
    'redisCluster:\n  clusterSize: 3\n  leader:\n    replicas: 3\n  follower:\n    replicas: 3\nstorageSpec:\n  nodeConfVolume: false',
  ),
  values(
    'ot-helm/redis-replication',
    'redisReplication:\n  clusterSize: 2\nsentinel:\n  enabled: true\n  size: 1',
  ),
  values(
    'ot-helm/redis-sentinel',
    'redisSentinel:\n  clusterSize: 1\nredisSentinelConfig:\n  redisReplicationName: db',
  ),
  values('ot-helm/redis-replication', 'redisReplication:\n  clusterSize: 2'),
];
