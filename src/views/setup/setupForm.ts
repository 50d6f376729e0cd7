/** The form's state and its translation to and from a `CountedSetup`. Numbers stay text until they are right. */
import {
  ENGINE_VERSION,
  type ClientLibrary,
  type MachineName,
  type ReplayCommand,
  type WorkloadSetup,
} from '../../protocol/RunSetup.ts';
import type { CountedSetup, SentinelCounts, TopologySetup } from '../../protocol/CountedSetup.ts';
import type { RunSetup, SitesSetup } from '../../protocol/RunSetup.ts';
import { USUAL_SITE_LATENCY_US } from '../../formats/setup/sites.ts';
import { inSites, siteCount } from '../../store/sites.ts';
import type { NodeLine } from '../../formats/texts/clusterNodes/NodeLine.ts';
import { runOfNodes, type RunOfNodes } from '../../formats/texts/clusterNodes/runOfNodes.ts';
import { runOfFile } from '../../formats/texts/sentinelConf/runOfFile.ts';
import type { SentinelFile } from '../../formats/texts/sentinelConf/SentinelFile.ts';
import type { Mode } from '../../protocol/deployment.ts';
import { REDIS_DEFAULTS } from './configRows.ts';
import { topologyRows, type NumberName, type NumberRow } from './setupRows.ts';

export interface SetupForm {
  readonly mode: Mode;
  /** There are several masters although there is no cluster. */
  readonly hasShards: boolean;
  /** Sentinels know the replicas from the start. */
  readonly knowReplicas: boolean;
  /** A sentinel.conf that says what they watch; it comes before the numbers. */
  readonly file: SentinelFile | null;
  /** Somebody's own cluster, which comes before the numbers. */
  readonly nodes: readonly NodeLine[] | null;
  /** Where the hosts of the run that the form began with stand. */
  readonly sites: SitesSetup | null;
  readonly numbers: Readonly<Record<NumberName, string>>;
  readonly config: Readonly<Record<string, string>>;
  readonly isStrangers: boolean;
  /** All nodes of a formed cluster boot at once; else it has run for an hour. */
  readonly isCold: boolean;
  readonly machine: MachineName;
  readonly readFromReplicas: boolean;
  /** Clients ask no Sentinel where their master is. */
  readonly fixedAddress: boolean;
  /** Null = clients of our own. */
  readonly library: ClientLibrary | null;
  readonly replay: readonly ReplayCommand[] | null;
}

/** The counts that a form shows once somebody chooses a mode that the open run is not in. */
const USUAL_SENTINELS: SentinelCounts = {
  count: 3,
  quorum: 2,
  downAfterMs: 2_000,
  knowReplicas: true,
};
const USUAL = { masters: 3, replicas: 1, copies: 2 } as const;
const USUAL_TIMEOUT = { 'cluster-node-timeout': '2000' } as const;
/** Redis's own. */
export const DOWN_AFTER_MS = 30_000;
export const FAILOVER_TIMEOUT_MS = 180_000;

export function formOf(setup: CountedSetup): SetupForm {
  const { topology, network, workload } = setup;
  const mode = modeOf(topology);
  return {
    mode,
    hasShards: mode !== 'cluster' && topology.masters > 1,
    knowReplicas: (topology.sentinels ?? USUAL_SENTINELS).knowReplicas === true,
    file: null,
    nodes: null,
    sites: network.sites ?? null,
    numbers: {
      ...numbersOf(topology, mode),
      seed: String(setup.seed),
      latency: String(network.latencyUs / 1_000),
      jitter: String(network.jitterUs / 1_000),
      loss: String(network.lossPermille / 10),
      bandwidth: String(Math.round(network.bandwidthBps / 1_000_000)),
      clientLatency: String(network.clientLatencyUs / 1_000),
      sites: String(siteCount(network.sites ?? null)),
      siteLatency: String((network.sites?.latencyUs ?? USUAL_SITE_LATENCY_US) / 500),
      clients: String(workload.clients),
      rate: String(workload.ratePerSecond),
      keySpace: String(workload.keySpace),
      readPercent: String(workload.readPercent),
      valueBytes: String(workload.valueBytes),
      pipeline: String(workload.pipeline),
      timeout: String(workload.timeoutMs ?? 0),
      wait: String(workload.waitMs ?? 0),
    },
    config: { ...REDIS_DEFAULTS, ...(mode === 'cluster' ? {} : USUAL_TIMEOUT), ...setup.config },
    isStrangers: topology.start === 'strangers',
    isCold: setup.settled === undefined,
    machine: setup.machine,
    readFromReplicas: workload.readFromReplicas,
    fixedAddress: workload.fixedAddress === true,
    library: workload.library ?? null,
    replay: workload.replay,
  };
}

function modeOf({ mode, sentinels }: TopologySetup): Mode {
  if (mode !== 'standalone') return 'cluster';
  return sentinels === undefined ? 'replication' : 'sentinel';
}

function numbersOf(topology: TopologySetup, mode: Mode) {
  const { masters, replicasPerMaster, emptyNodes, sentinels = USUAL_SENTINELS } = topology;
  const isCluster = mode === 'cluster';
  return {
    masters: String(isCluster || masters > 1 ? masters : USUAL.masters),
    replicas: String(isCluster ? replicasPerMaster : USUAL.replicas),
    copies: String(isCluster ? USUAL.copies : replicasPerMaster),
    emptyNodes: String(emptyNodes),
    sentinels: String(sentinels.count),
    quorum: String(sentinels.quorum),
    downAfter: String(sentinels.downAfterMs),
    failoverTimeout: String(sentinels.failoverTimeoutMs ?? FAILOVER_TIMEOUT_MS),
    parallelSyncs: String(sentinels.parallelSyncs ?? 1),
  };
}

/** The run that the form describes. */
export function setupOf(form: SetupForm): CountedSetup {
  const number = (name: NumberName) => Number(form.numbers[name]);
  const us = (name: NumberName) => Math.round(number(name) * 1_000);
  return {
    engineVersion: ENGINE_VERSION,
    seed: number('seed'),
    scenario: 'custom',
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
    ...(canSettle(form) && !form.isCold && { settled: true }),
  };
}

/** Only the members of a formed cluster have a past to start from. */
export function canSettle(form: SetupForm): boolean {
  return form.mode === 'cluster' && (!form.isStrangers || form.nodes !== null);
}

function topologyOf(form: SetupForm): TopologySetup {
  const { mode, hasShards, numbers, isStrangers } = form;
  const isCluster = mode === 'cluster';
  return {
    masters: isCluster || hasShards ? Number(numbers.masters) : 1,
    replicasPerMaster: Number(isCluster ? numbers.replicas : numbers.copies),
    emptyNodes: Number(numbers.emptyNodes),
    start: isCluster && isStrangers ? 'strangers' : 'formed',
    ...(isCluster ? {} : { mode: 'standalone' }),
    ...(mode === 'sentinel' ? { sentinels: sentinelsOf(form) } : {}),
  };
}

/** Settings at Redis's default are left to it. */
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
 * Directives that the form shows are left to Redis at their default; those it does not show stay, unless they are a
 * cluster's and there is none.
 */
export function configOf({ mode, config }: SetupForm): CountedSetup['config'] {
  const isCluster = mode === 'cluster';
  const kept = Object.entries(config).filter(
    ([directive, value]) =>
      value !== REDIS_DEFAULTS[directive] &&
      directive !== 'cluster-enabled' &&
      (isCluster || !directive.startsWith('cluster-')),
  );
  return { ...(isCluster && { 'cluster-enabled': 'yes' }), ...Object.fromEntries(kept) };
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
  };
}

/** The run that starts: as the form has it, or as a sentinel.conf or CLUSTER NODES describes it. */
export function runOf(form: SetupForm): CountedSetup | RunSetup {
  const { sites, siteLatency } = form.numbers;
  return inSites(
    runInOnePlace(form),
    Number(sites),
    Math.round(Number(siteLatency) * 500),
    form.sites,
  );
}

export function runInOnePlace(form: SetupForm): CountedSetup | RunSetup {
  const file = fileOf(form);
  const own = clusterOf(form);
  if (own !== null) return own.setup;
  return file === null ? setupOf(form) : runOfFile(setupOf(form), file).setup;
}

/** Somebody's own cluster with the form's settings. */
export function clusterOf(form: SetupForm): RunOfNodes | null {
  const nodes = nodesOf(form);
  return (
    nodes && runOfNodes(nodes, setupOf(form), configOf(form), form.isCold ? 'cold' : 'settled')
  );
}

function nodesOf({ mode, nodes }: SetupForm): readonly NodeLine[] | null {
  return mode === 'cluster' ? nodes : null;
}

function fileOf({ mode, file }: SetupForm): SentinelFile | null {
  return mode === 'sentinel' ? file : null;
}

/** Numbers that the form asks for; what a file knows is not asked. */
export function rowsOf(form: SetupForm): readonly NumberRow[] {
  if (nodesOf(form) !== null) return [];
  const rows = topologyRows(form.mode, form.hasShards);
  const masters = fileOf(form)?.masters;
  if (masters === undefined) return rows;
  const isOpen = {
    copies: masters.some(({ replicas }) => replicas.length === 0),
    sentinels: masters.every(({ peers }) => peers.length === 0),
  };
  return rows.filter(({ name }) => name in isOpen && isOpen[name as keyof typeof isOpen]);
}

/** Whether what was done in the run can be done in the form's: nodes keep their places in it. */
export function hasSameNodes(form: SetupForm, { topology }: CountedSetup): boolean {
  const wanted = setupOf(form).topology;
  return (
    fileOf(form) === null &&
    nodesOf(form) === null &&
    wanted.masters === topology.masters &&
    wanted.replicasPerMaster === topology.replicasPerMaster &&
    wanted.emptyNodes === topology.emptyNodes &&
    wanted.mode === topology.mode &&
    wanted.sentinels?.count === topology.sentinels?.count
  );
}

/** Whether the running cluster can simply be given the form's workload instead of a new run. */
export function isOnlyWorkloadChanged(form: SetupForm, setup: CountedSetup): boolean {
  const rest = (one: SetupForm) =>
    JSON.stringify([
      { ...setupOf({ ...one, isCold: false }), workload: null },
      one.numbers.sites,
      one.numbers.siteLatency,
    ]);
  const isChanged = JSON.stringify(workloadOf(form)) !== JSON.stringify(setup.workload);
  const isCounted = fileOf(form) === null && nodesOf(form) === null;
  const isSameStart = !form.isCold || setup.settled === undefined;
  return isChanged && isCounted && isSameStart && rest(form) === rest(formOf(setup));
}
