/**
 * How the pods of each supported chart and operator are probed and stopped with the default values,
 * and how they choose their role when they return. Each row was read from the templates, scripts
 * and controllers of the version that it names.
 */
import type {
  Probe,
  ProbeCheck,
  ProbeKind,
  SupervisionSetup,
} from '../../../protocol/supervisor/Supervision.ts';

export interface LifecycleRow {
  readonly version: string;
  /** The options that differ from those of a pod that has no probe, hook or start-up script. */
  readonly options: SupervisionSetup;
  /** The probes in `options` that run only if the values enable them. */
  readonly disabled?: readonly ProbeKind[];
}

/** The times are in seconds. */
function probe(
  check: ProbeCheck,
  delay: number,
  period: number,
  timeout: number,
  failures: number,
): Probe {
  const [initialDelayMs, periodMs, timeoutMs] = [delay * 1_000, period * 1_000, timeout * 1_000];
  return { check, initialDelayMs, periodMs, timeoutMs, failures };
}

const BITNAMI = 'redis 23.1.1 and valkey 4.0.2';
const BITNAMI_PROBES = {
  liveness: probe('reply', 20, 5, 5, 5),
  readiness: probe('ping', 20, 5, 1, 5),
} as const;
const REDIS_HA = '4.39.0';
const SPOTAHOME = 'commit 632aa3da';
const OPSTREE = '0.26.0';
/** Besides its periodic pass, the operator acts whenever a pod's readiness changes. */
const OPSTREE_PODS = {
  reconcileMs: 2_000,
  liveness: probe('ping', 0, 10, 1, 3),
  readiness: probe('ping', 0, 10, 1, 3),
} as const;
const KUBE_BLOCKS = 'redis 1.2.0-alpha.0 and valkey 0.1.1';
const KUBE_BLOCKS_PROBE = probe('ping', 10, 5, 5, 5);

export const LIFECYCLES = {
  bitnamiMaster: {
    version: BITNAMI,
    options: { ...BITNAMI_PROBES, startup: probe('port', 20, 5, 5, 5) },
    disabled: ['startup'],
  },
  bitnamiReplica: {
    version: BITNAMI,
    options: { ...BITNAMI_PROBES, startup: probe('port', 10, 10, 5, 22) },
  },
  /** A server that the Sentinels still name as the master starts as one at once. */
  bitnamiNode: {
    version: BITNAMI,
    options: {
      ...BITNAMI_PROBES,
      startup: probe('reply', 10, 10, 5, 22),
      address: 'hostname',
      startRole: 'sentinel',
      preStop: 'failover',
    },
  },
  bitnamiSentinel: {
    version: BITNAMI,
    options: {
      startup: probe('ping', 10, 10, 5, 22),
      liveness: probe('ping', 20, 10, 5, 6),
      readiness: probe('ping', 20, 5, 1, 6),
      address: 'hostname',
      startRole: 'sentinel',
      preStop: 'failover',
    },
  },
  bitnamiCluster: {
    version: 'redis-cluster 13.0.5 and valkey-cluster 3.0.25',
    options: {
      startup: probe('port', 300, 10, 5, 6),
      liveness: probe('reply', 5, 5, 5, 5),
      readiness: probe('cluster', 5, 5, 1, 5),
    },
    disabled: ['startup'],
  },
  /** Only the init container chooses a role, and each pod has a Service with a fixed address. */
  redisHaServer: {
    version: REDIS_HA,
    options: {
      startup: probe('sync', 30, 15, 15, 5),
      liveness: probe('reply', 30, 15, 15, 5),
      readiness: probe('sync', 30, 15, 15, 5),
      address: 'fixed',
      configVolume: 'ephemeral',
      startRole: 'sentinel-failover',
      preStop: 'failover-without-pause',
      gracePeriodMs: 60_000,
    },
  },
  redisHaSentinel: {
    version: REDIS_HA,
    options: {
      startup: probe('ping', 5, 10, 15, 3),
      liveness: probe('ping', 30, 15, 15, 5),
      readiness: probe('ping', 30, 15, 15, 5),
      address: 'fixed',
      configVolume: 'ephemeral',
      startRole: 'sentinel',
      gracePeriodMs: 60_000,
    },
  },
  valkeyChart: {
    version: '0.11.0',
    options: {
      startup: probe('reply', 0, 10, 1, 3),
      liveness: probe('reply', 0, 10, 1, 3),
      readiness: probe('reply', 0, 10, 1, 3),
      configVolume: 'ephemeral',
    },
    disabled: ['readiness'],
  },
  /** The operator replaces a pod only while all replicas are in sync, which `readiness` stands for. */
  spotahomeServer: {
    version: SPOTAHOME,
    options: {
      liveness: probe('ping', 30, 15, 5, 6),
      readiness: probe('sync', 30, 10, 5, 3),
      startRole: 'replica',
      preStop: 'failover-without-wait',
      preStopSleepMs: 31_000,
      reconcileMs: 30_000,
    },
  },
  spotahomeSentinel: {
    version: SPOTAHOME,
    options: {
      liveness: probe('ping', 30, 10, 5, 3),
      readiness: probe('ping', 30, 10, 5, 3),
      configVolume: 'ephemeral',
      startRole: 'replica',
      reconcileMs: 30_000,
    },
  },
  /** The hook exists only if the resource has Sentinels of its own. */
  opstreeReplication: {
    version: OPSTREE,
    options: {
      ...OPSTREE_PODS,
      startRole: 'master',
      preStop: 'failover-without-pause',
    },
  },
  opstreeSentinel: {
    version: OPSTREE,
    options: { ...OPSTREE_PODS, startRole: 'replica' },
  },
  opstreeSentinelChart: {
    version: OPSTREE,
    options: {
      ...OPSTREE_PODS,
      liveness: probe('ping', 1, 10, 1, 3),
      readiness: probe('ping', 1, 10, 1, 3),
      startRole: 'replica',
    },
  },
  opstreeCluster: {
    version: OPSTREE,
    options: { ...OPSTREE_PODS, preStop: 'failover-without-wait' },
  },
  /**
   * The operator replaces a master only after a replica is in sync and has taken over, which
   * `readiness` and `preStop` stand for.
   */
  valkeyOperator: {
    version: 'commit c33988f',
    options: {
      startup: probe('reply', 5, 5, 5, 20),
      liveness: probe('reply', 5, 5, 5, 5),
      readiness: probe('sync', 5, 5, 2, 5),
      preStop: 'failover',
      reconcileMs: 2_000,
    },
  },
  hyperspike: {
    version: 'commit 78116be',
    options: { liveness: probe('reply', 5, 5, 6, 5), readiness: probe('cluster', 5, 5, 2, 5) },
  },
  kubeBlocksRedis: {
    version: KUBE_BLOCKS,
    options: { readiness: KUBE_BLOCKS_PROBE, address: 'hostname', startRole: 'sentinel' },
  },
  /** The script does not start a former master until the Sentinels have replaced it. */
  kubeBlocksValkey: {
    version: KUBE_BLOCKS,
    options: {
      liveness: probe('ping', 30, 10, 5, 6),
      readiness: KUBE_BLOCKS_PROBE,
      address: 'hostname',
      startRole: 'sentinel-failover',
    },
  },
  kubeBlocksSentinel: {
    version: KUBE_BLOCKS,
    options: {
      liveness: KUBE_BLOCKS_PROBE,
      readiness: KUBE_BLOCKS_PROBE,
      address: 'hostname',
      configVolume: 'persistent',
    },
  },
  /** A script in each pod joins a node that the cluster does not know, as an operator would. */
  kubeBlocksCluster: {
    version: KUBE_BLOCKS,
    options: { readiness: KUBE_BLOCKS_PROBE, reconcileMs: 10_000 },
  },
} as const satisfies Readonly<Record<string, LifecycleRow>>;
