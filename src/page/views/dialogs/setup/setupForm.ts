/**
 * The form's state, and its conversion to and from a `CountedSetup`. Numbers are kept as strings
 * until they are valid.
 */
import {
  ENGINE_VERSION,
  type ClientLibrary,
  type MachineName,
  type ReplayCommand,
  type WorkloadSetup,
} from '../../../../model/protocol/RunSetup.ts';
import type {
  CountedSetup,
  SentinelCounts,
  TopologySetup,
} from '../../../../model/protocol/CountedSetup.ts';
import type { RunSetup, SitesSetup } from '../../../../model/protocol/RunSetup.ts';
import { separateTopology } from '../../../../model/formats/setup/separateNodes.ts';
import { DEFAULT_SITE_LATENCY_US } from '../../../../model/formats/setup/sites.ts';
import { inSites, siteCount, withClientsInSites } from '../../../store/sites.ts';
import { configInMode } from '../../../../analysis/twin/plan/configInMode.ts';
import { MONITOR_DEFAULTS } from '../../../../analysis/twin/plan/TwinLayout.ts';
import type { Mode } from '../../../../model/protocol/deployment.ts';
import type { SupervisionSetup } from '../../../../model/protocol/supervisor/Supervision.ts';
import { defaultsOn } from './configRows.ts';
import type { NumberName } from './setupRows.ts';
import { withServer } from '../../../../model/formats/setup/withServer.ts';
import { DEFAULT_SERVER, type ServerName } from '../../../../model/protocol/servers/serverNames.ts';

export interface SetupForm {
  readonly mode: Mode;
  readonly server: ServerName;
  /** Whether the deployment has several masters although Cluster is not enabled. */
  readonly hasShards: boolean;
  /** Whether the Sentinels know the replicas from the start. */
  readonly knowReplicas: boolean;
  /** The assignment of nodes to sites in the run whose settings the form was initialized with. */
  readonly sites: SitesSetup | null;
  /** Whether the clients are in the sites. It starts as false only for a run whose sites have none. */
  readonly hasClientSites: boolean;
  readonly numbers: Readonly<Record<NumberName, string>>;
  readonly config: Readonly<Record<string, string>>;
  readonly startsUnjoined: boolean;
  /**
   * Whether the cluster starts cold, meaning that all its nodes boot at the same time. Otherwise it
   * starts in a steady state, as if it had been running for a while.
   */
  readonly isCold: boolean;
  readonly machine: MachineName;
  readonly readFromReplicas: boolean;
  /** Whether clients use a fixed address instead of asking a Sentinel. */
  readonly fixedAddress: boolean;
  /** The client library to imitate, or null for the generic client. */
  readonly library: ClientLibrary | null;
  readonly replay: readonly ReplayCommand[] | null;
  /** The form keeps these four from the open run. The Clients panel changes them. */
  readonly traffic: WorkloadSetup['traffic'];
  readonly application: WorkloadSetup['application'];
  readonly instances: WorkloadSetup['instances'];
  readonly serverSize: CountedSetup['serverSize'];
  /** All stated options of the supervisor, including those that have no field. */
  readonly supervision: SupervisionSetup | undefined;
}

/**
 * The default node counts, which the form shows when the user switches to a mode other than that of
 * the open run.
 */
const DEFAULT_SENTINELS: SentinelCounts = {
  count: 3,
  quorum: 2,
  downAfterMs: 2_000,
  knowReplicas: true,
};
const DEFAULT_COUNTS = { masters: 3, replicas: 1, copies: 2 } as const;
const DEFAULT_TIMEOUT = { 'cluster-node-timeout': '2000' } as const;
const FAILOVER_TIMEOUT_MS = MONITOR_DEFAULTS['failover-timeout'];

export function formOf(setup: CountedSetup): SetupForm {
  const { topology, network, workload, server = DEFAULT_SERVER } = setup;
  const mode = modeOf(topology);
  return {
    mode,
    server,
    hasShards: mode !== 'cluster' && topology.masters > 1,
    knowReplicas: (topology.sentinels ?? DEFAULT_SENTINELS).knowReplicas === true,
    sites: network.sites ?? null,
    hasClientSites: network.sites === undefined || network.sites.ofInstance !== undefined,
    numbers: {
      ...numbersOf(topology, mode),
      seed: String(setup.seed),
      latency: String(network.latencyUs / 1_000),
      jitter: String(network.jitterUs / 1_000),
      loss: String(network.lossPermille / 10),
      bandwidth: String(Math.round(network.bandwidthBps / 1_000_000)),
      clientLatency: String(network.clientLatencyUs / 1_000),
      sites: String(siteCount(network.sites ?? null)),
      siteLatency: String((network.sites?.latencyUs ?? DEFAULT_SITE_LATENCY_US) / 500),
      clients: String(workload.clients),
      rate: String(workload.ratePerSecond),
      keySpace: String(workload.keySpace),
      readPercent: String(workload.readPercent),
      valueBytes: String(workload.valueBytes),
      pipeline: String(workload.pipeline),
      timeout: String(workload.timeoutMs ?? 0),
      wait: String(workload.waitMs ?? 0),
    },
    config: {
      ...defaultsOn(server),
      ...(mode === 'cluster' ? {} : DEFAULT_TIMEOUT),
      ...setup.config,
    },
    startsUnjoined: topology.start === 'strangers',
    isCold: setup.settled === undefined,
    machine: setup.machine,
    readFromReplicas: workload.readFromReplicas,
    fixedAddress: workload.fixedAddress === true,
    library: workload.library ?? null,
    replay: workload.replay,
    traffic: workload.traffic,
    application: workload.application,
    instances: workload.instances,
    serverSize: setup.serverSize,
    supervision: setup.supervision,
  };
}

/** Changes the form's server. Directives that had their default value take the new default. */
export function formOnServer(form: SetupForm, server: ServerName): SetupForm {
  const previous = defaultsOn(form.server);
  const own = Object.entries(form.config).filter(([name, value]) => value !== previous[name]);
  return { ...form, server, config: { ...defaultsOn(server), ...Object.fromEntries(own) } };
}

function modeOf({ mode, sentinels }: TopologySetup): Mode {
  if (mode !== 'standalone') return 'cluster';
  return sentinels === undefined ? 'replication' : 'sentinel';
}

function numbersOf(topology: TopologySetup, mode: Mode) {
  const { masters, replicasPerMaster, emptyNodes, sentinels = DEFAULT_SENTINELS } = topology;
  const isCluster = mode === 'cluster';
  return {
    masters: String(isCluster || masters > 1 ? masters : DEFAULT_COUNTS.masters),
    replicas: String(isCluster ? replicasPerMaster : DEFAULT_COUNTS.replicas),
    copies: String(isCluster ? DEFAULT_COUNTS.copies : replicasPerMaster),
    emptyNodes: String(emptyNodes),
    sentinels: String(sentinels.count),
    quorum: String(sentinels.quorum),
    downAfter: String(sentinels.downAfterMs),
    failoverTimeout: String(sentinels.failoverTimeoutMs ?? FAILOVER_TIMEOUT_MS),
    parallelSyncs: String(sentinels.parallelSyncs ?? 1),
  };
}

/** Converts the form's fields to the setup of a simulation run. */
export function setupOf(form: SetupForm): CountedSetup {
  const number = (name: NumberName) => Number(form.numbers[name]);
  const us = (name: NumberName) => Math.round(number(name) * 1_000);
  return {
    engineVersion: ENGINE_VERSION,
    seed: number('seed'),
    scenario: 'custom',
    ...withServer({}, form.server),
    topology: topologyOf(form),
    config: configOf(form),
    network: {
      latencyUs: us('latency'),
      jitterUs: us('jitter'),
      lossPermille: Math.round(number('loss') * 10),
      bandwidthBps: number('bandwidth') * 1_000_000,
      clientLatencyUs: us('clientLatency'),
    },
    machine: form.machine,
    workload: workloadOf(form),
    ...(form.serverSize && { serverSize: form.serverSize }),
    ...(canSettle(form) && !form.isCold && { settled: true }),
    ...(form.supervision && { supervision: form.supervision }),
  };
}

/**
 * Whether the form's run can start in a steady state, which is possible only for an already formed
 * cluster.
 */
export function canSettle(form: SetupForm): boolean {
  return form.mode === 'cluster' && !form.startsUnjoined;
}

function topologyOf(form: SetupForm): TopologySetup {
  const { mode, hasShards, numbers, startsUnjoined } = form;
  const isCluster = mode === 'cluster';
  const topology: TopologySetup = {
    masters: isCluster || hasShards ? Number(numbers.masters) : 1,
    replicasPerMaster: Number(isCluster ? numbers.replicas : numbers.copies),
    emptyNodes: Number(numbers.emptyNodes),
    start: 'formed',
    ...(isCluster ? {} : { mode: 'standalone' }),
    ...(mode === 'sentinel' ? { sentinels: sentinelsOf(form) } : {}),
  };
  return isCluster && startsUnjoined ? separateTopology(topology) : topology;
}

/** Returns the form's Sentinel settings, omitting those that have Redis's default value. */
function sentinelsOf({ numbers, knowReplicas }: SetupForm): SentinelCounts {
  const failoverTimeoutMs = Number(numbers.failoverTimeout);
  const parallelSyncs = Number(numbers.parallelSyncs);
  return {
    count: Number(numbers.sentinels),
    quorum: Number(numbers.quorum),
    downAfterMs: Number(numbers.downAfter),
    ...(failoverTimeoutMs !== FAILOVER_TIMEOUT_MS && { failoverTimeoutMs }),
    ...(parallelSyncs !== 1 && { parallelSyncs }),
    ...(knowReplicas && { knowReplicas }),
  };
}

/**
 * Returns the form's directives, omitting those that have their default value. Directives that the
 * form does not show are kept, except for cluster directives when Cluster is off.
 */
export function configOf({ mode, config, server }: SetupForm): CountedSetup['config'] {
  const defaults = defaultsOn(server);
  const changed = Object.entries(config).filter(([name, value]) => value !== defaults[name]);
  return configInMode(Object.fromEntries(changed), mode);
}

export function workloadOf(form: SetupForm): WorkloadSetup {
  const number = (name: NumberName) => Number(form.numbers[name]);
  return {
    clients: number('clients'),
    ratePerSecond: number('rate'),
    keySpace: number('keySpace'),
    readPercent: number('readPercent'),
    valueBytes: number('valueBytes'),
    pipeline: number('pipeline'),
    readFromReplicas: form.readFromReplicas,
    replay: form.replay,
    ...(form.library !== null && { library: form.library }),
    ...(number('timeout') > 0 && { timeoutMs: number('timeout') }),
    ...(number('wait') > 0 && { waitMs: number('wait') }),
    ...(form.fixedAddress && { fixedAddress: true }),
    ...(form.traffic && form.replay === null && number('rate') > 0 && { traffic: form.traffic }),
    ...(form.application && form.replay === null && { application: form.application }),
    ...(form.instances !== undefined && { instances: form.instances }),
  };
}

/** Returns the run to start, from the form's fields. */
export function runOf(form: SetupForm): CountedSetup | RunSetup {
  const { sites, siteLatency } = form.numbers;
  const latencyUs = Math.round(Number(siteLatency) * 500);
  const previous = form.sites && (form.hasClientSites ? form.sites : withoutClients(form.sites));
  const placed = inSites(setupOf(form), Number(sites), latencyUs, previous);
  return form.hasClientSites ? withClientsInSites(placed) : placed;
}

function withoutClients({ ofInstance: _previous, ...sites }: SitesSetup): SitesSetup {
  return sites;
}

/**
 * Whether the run that the form describes has the same node indices as the current run. If so, the
 * current run's faults and commands can be replayed in the new run.
 */
export function hasSameNodes(form: SetupForm, { topology }: CountedSetup): boolean {
  const wanted = setupOf(form).topology;
  return (
    wanted.masters === topology.masters &&
    wanted.replicasPerMaster === topology.replicasPerMaster &&
    wanted.emptyNodes === topology.emptyNodes &&
    wanted.mode === topology.mode &&
    wanted.sentinels?.count === topology.sentinels?.count
  );
}

/**
 * Whether only the workload changed, so that it can be applied to the running cluster without a new
 * run.
 */
export function isOnlyWorkloadChanged(form: SetupForm, setup: CountedSetup): boolean {
  const rest = (one: SetupForm) =>
    JSON.stringify([
      { ...setupOf({ ...one, isCold: false }), workload: null },
      one.numbers.sites,
      one.numbers.siteLatency,
      one.hasClientSites,
    ]);
  const isChanged = JSON.stringify(workloadOf(form)) !== JSON.stringify(setup.workload);
  const isSameStart = !form.isCold || setup.settled === undefined;
  return isChanged && isSameStart && rest(form) === rest(formOf(setup));
}
