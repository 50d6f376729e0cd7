/** Draws the values of each supported chart that matter for failovers. */
import { BARE, linesText, yamlText, type Draw, type Values } from './Draw.ts';
import { drawPlacement, drawResources, TOPOLOGIES } from './drawPod.ts';

type Server = 'redis' | 'valkey';

function drawProbes(draw: Draw): Values {
  const probe = (): Values | undefined =>
    draw.maybe({
      enabled: draw.maybe(draw.flag()),
      initialDelaySeconds: draw.maybe(0, 45),
      periodSeconds: draw.maybe(2, 20),
      failureThreshold: draw.maybe(1, 10),
    });
  return { startupProbe: probe(), livenessProbe: probe(), readinessProbe: probe() };
}

function drawHook(draw: Draw): Values | undefined {
  return draw.maybe({ preStop: { exec: { command: ['sh', '-c', 'sleep 5'] } } });
}

function bitnamiLifecycle(draw: Draw): Values {
  const command = ['sh', '-c', 'redis-cli ping | grep -q PONG'];
  return {
    ...drawProbes(draw),
    customLivenessProbe: draw.maybe({ exec: { command }, periodSeconds: 3 }),
    lifecycleHooks: drawHook(draw),
  };
}

function bitnamiPod(draw: Draw, labels: readonly Values[]): Values {
  return {
    resourcesPreset: draw.value('none', 'micro', 'large'),
    resources: drawResources(draw),
    podAntiAffinityPreset: draw.value('soft', 'hard', 'hard', ''),
    nodeAffinityPreset: draw.maybe({
      type: draw.one('soft', 'hard'),
      key: TOPOLOGIES[1],
      values: ['a', 'b'],
    }),
    ...drawPlacement(draw, labels),
    ...bitnamiLifecycle(draw),
  };
}

export function drawBitnami(draw: Draw, server: Server): Values {
  const master = server === 'redis' ? 'master' : 'primary';
  const components = [master, 'replica', 'node'].map((name) => ({
    'app.kubernetes.io/component': name,
  }));
  const block = (): Values => ({
    configuration: draw.value(linesText(draw.directives())),
    extraFlags: draw.value(
      draw.directives().map((line) => `--${line}`),
      ['--maxmemory', '50mb'],
    ),
    disableCommands: draw.value([], ['KEYS']),
    persistence: { enabled: draw.value(draw.flag()) },
    ...bitnamiPod(draw, [{ 'app.kubernetes.io/name': server }, ...components]),
  });
  return {
    architecture: draw.chance(85) ? 'replication' : 'standalone',
    image: { tag: draw.maybe(...(server === 'redis' ? ['7.0.15', '8.2.1'] : ['8.1.3'])) },
    auth: {
      enabled: draw.value(draw.flag()),
      sentinel: draw.value(draw.flag()),
      password: draw.maybe('example'),
    },
    commonConfiguration: draw.value(linesText(draw.directives())),
    [master]: block(),
    replica: { replicaCount: draw.value(1, 2, 3, 5), ...block() },
    sentinel: {
      enabled: draw.flag(),
      [`${master}Set`]: draw.maybe('cache'),
      quorum: draw.value(1, 2, 3),
      downAfterMilliseconds: draw.value(2_000, 10_000, 1_000_000),
      failoverTimeout: draw.value(18_000, 60_000, 1_800_000),
      parallelSyncs: draw.value(1, 2),
      configuration: draw.maybe('sentinel resolve-hostnames no\n', 'maxclients 500\n'),
      resourcesPreset: draw.value('none', 'micro'),
      terminationGracePeriodSeconds: draw.maybe(20, 90),
      replicaSyncCheck: draw.maybe(draw.flag()),
      ...drawProbes(draw),
    },
  };
}

export function drawBitnamiCluster(draw: Draw, server: Server): Values {
  const timeout = draw.some(
    `cluster-node-timeout ${draw.one(2_000, 5_000)}`,
    'cluster-require-full-coverage no',
  );
  return {
    cluster: { nodes: draw.one(3, 6, 6, 7, 9), replicas: draw.value(0, 1, 2) },
    usePassword: draw.value(draw.flag()),
    persistence: { enabled: draw.value(draw.flag()) },
    [server]: {
      useAOFPersistence: draw.value('yes', 'no', draw.flag()),
      configmap: draw.value(linesText([...draw.directives(), ...timeout])),
      ...bitnamiPod(draw, [{ 'app.kubernetes.io/name': `${server}-cluster` }]),
    },
  };
}

export function drawRedisHa(draw: Draw): Values {
  const { affinity, nodeSelector } = drawPlacement(draw, [{ app: 'redis-ha' }]);
  return {
    replicas: draw.one(2, 3, 3, 5),
    hardAntiAffinity: draw.value(draw.flag()),
    ...draw.one<Values>(
      { additionalAffinities: affinity },
      { affinity: affinity && yamlText({ ...affinity }) },
    ),
    nodeSelector,
    topologySpreadConstraints: {
      enabled: draw.value(draw.flag()),
      maxSkew: draw.value(1, 2),
      topologyKey: draw.value(...TOPOLOGIES),
      whenUnsatisfiable: draw.value('DoNotSchedule', 'ScheduleAnyway'),
    },
    auth: draw.value(draw.flag()),
    redisPassword: 'example',
    ro_replicas: draw.maybe('', '1', '1,2'),
    persistentVolume: { enabled: draw.value(draw.flag()) },
    redis: {
      masterGroupName: draw.maybe('cache'),
      disableCommands: draw.value([], ['KEYS']),
      resources: drawResources(draw),
      terminationGracePeriodSeconds: draw.maybe(20, 90),
      lifecycle: drawHook(draw),
      ...drawProbes(draw),
      config: {
        'min-replicas-to-write': draw.value(0, 2),
        maxmemory: draw.value('200mb', '100000000', 100_000, 100_000_000),
        save: draw.value('""', '60 1', ['60 1', '10 100'], ''),
        appendonly: draw.value('yes', 'yes', 'no', 'no', `${BARE}yes`),
        'repl-diskless-sync': draw.value('yes', 'no'),
      },
    },
    sentinel: {
      // With a null quorum, the rendered script's line is refused on only some of its paths.
      quorum: draw.maybe(1, 2, 3),
      ...draw.maybe({ auth: draw.flag(), password: 'example' }),
      resources: drawResources(draw),
      config: {
        'down-after-milliseconds': draw.value(2_000, 30_000),
        'failover-timeout': draw.value(20_000),
        'parallel-syncs': draw.value(1),
      },
    },
  };
}

export function drawValkey(draw: Draw): Values {
  const aclUsers = { default: { permissions: '~* &* +@all', password: 'example' } };
  return {
    valkeyConfig: linesText(draw.directives()),
    auth: draw.maybe({ enabled: draw.flag(), aclUsers: draw.chance(85) ? aclUsers : undefined }),
    dataStorage: draw.maybe({ enabled: draw.flag(), requestedSize: '1Gi' }),
    replica: {
      enabled: draw.flag(draw.chance(80)),
      replicas: draw.value(0, 1, 3),
      disklessSync: draw.value(draw.flag()),
      minReplicasToWrite: draw.value(0, 1),
      minReplicasMaxLag: draw.value(5),
      persistence: draw.chance(90) ? { size: '1Gi' } : undefined,
    },
    resources: drawResources(draw),
    ...drawProbes(draw),
    ...drawPlacement(draw, [{ 'app.kubernetes.io/name': 'valkey' }]),
  };
}

function opstreeServer(draw: Draw, own: Values, key: string): Values {
  return {
    [key]: {
      name: 'cache',
      resources: drawResources(draw),
      maxMemoryPercentOfLimit: draw.value(0, 80),
      dynamicConfig: draw.value(draw.directives()),
      ...own,
    },
    externalConfig: {
      enabled: draw.value(draw.flag()),
      data: draw.maybe(linesText(draw.directives())),
    },
    storageSpec: draw.value({}),
  };
}

function sentinelTimes(draw: Draw): Values {
  return {
    quorum: draw.value('1', '3'),
    downAfterMilliseconds: draw.value('2000', 8_000),
    failoverTimeout: draw.value('20000'),
    parallelSyncs: draw.value('2'),
  };
}

export function drawOpstree(draw: Draw, chart: string): Values {
  const placement = (...roles: readonly string[]): Values =>
    drawPlacement(
      draw,
      roles.flatMap((role) => [{ role }, { app: `cache-${role}` }, { app: 'cache' }]),
    );
  const role = (): Values => ({
    replicas: draw.value(0, 3, 4, 6),
    ...placement('leader', 'follower'),
  });
  const clusterSize = draw.value(2, 3, 4);
  if (chart === 'redis')
    return { ...opstreeServer(draw, {}, 'redisStandalone'), ...placement('standalone') };
  if (chart === 'redis-sentinel')
    return {
      redisSentinel: { name: 'cache', clusterSize },
      redisSentinelConfig: { masterGroupName: draw.value('cache'), ...sentinelTimes(draw) },
      ...placement('sentinel'),
    };
  if (chart === 'redis-replication')
    return {
      ...opstreeServer(draw, { clusterSize }, 'redisReplication'),
      sentinel: {
        enabled: draw.flag(),
        size: draw.value(1, 3, 5),
        ...sentinelTimes(draw),
        ...placement('sentinel'),
      },
      ...placement('replication'),
    };
  const cluster = {
    clusterSize,
    persistenceEnabled: draw.value(draw.flag()),
    enableMasterSlaveAntiAffinity: draw.value(draw.flag()),
    leader: role(),
    follower: role(),
  };
  return opstreeServer(draw, cluster, 'redisCluster');
}
