/** Draws the deployment of a run: its topology, network, machines and servers. */
import { DEFAULT_SETUP } from '../../../src/model/formats/setup/defaultSetup.ts';
import { expandSetup } from '../../../src/model/formats/setup/expandSetup.ts';
import {
  SENTINEL_SETUP,
  STANDALONE_SETUP,
} from '../../../src/model/formats/setup/sentinelSetup.ts';
import { separateTopology } from '../../../src/model/formats/setup/separateNodes.ts';
import { overSites } from '../../../src/model/formats/setup/sites.ts';
import { withServer } from '../../../src/model/formats/setup/withServer.ts';
import { configureSentinels } from '../../../src/playback/host/live/configureSentinels.ts';
import type { SentinelCounts, TopologySetup } from '../../../src/model/protocol/CountedSetup.ts';
import { holdsData } from '../../../src/model/protocol/deployment.ts';
import type { RunSetup } from '../../../src/model/protocol/RunSetup.ts';
import { SERVER_SIZES } from '../../../src/model/protocol/ServerSize.ts';
import { type RandomSource, below, chance, pick, randomSourceOf } from '../RandomSource.ts';
import type { RunShape } from '../RunShape.ts';
import { drawConfig } from './drawConfig.ts';
import { drawWorkload } from './drawWorkload.ts';
import { onSharedMachines } from './onSharedMachines.ts';
import { supervised } from './supervision.ts';
import { withOwnServers } from './versions.ts';

const BASES = { cluster: DEFAULT_SETUP, sentinel: SENTINEL_SETUP, replication: STANDALONE_SETUP };
/** The bridge's nodes have their own machines, but share one IP address. */
const BRIDGE = { ip: '127.0.0.1', firstPort: 30_001, startWallUs: 1.8e15 };

export function drawSetup(random: RandomSource, shape: RunShape): RunSetup {
  const { mode, server, workload, features } = shape;
  const base = BASES[mode];
  // The bridge does not know its clients' credentials, so it cannot predict the effect of `mistakes`.
  const sharesMachines = features.has('shared') && (chance(random, 65) || features.has('mistakes'));
  const isBridge =
    workload === 'external' ||
    (features.has('shared') && !sharesMachines && workload !== 'application');
  const isMixed = features.has('versions') && chance(random, 50);
  const topology = { ...base.topology, ...drawTopology(random, shape) };
  let setup = withServer(
    expandSetup({
      ...base,
      seed: random.streams.seed,
      topology: features.has('typed') ? separateTopology(topology) : topology,
      config: {
        ...base.config,
        ...(isBridge && { 'protected-mode': 'no' }),
        ...drawConfig(random, shape),
      },
      workload: drawWorkload(random, shape),
      ...(isBridge && { live: BRIDGE }),
      ...(features.has('links') && { network: drawNetwork(random) }),
      ...(features.has('tuning') && {
        machine: pick(random, ['typical', 'recorded', 'free'] as const),
      }),
      ...(workload === 'load' && { serverSize: 'small' }),
      ...(workload === 'traffic' && { serverSize: pick(random, SERVER_SIZES) }),
    }),
    server,
  );
  if (features.has('password')) setup = configureSentinels(setup, null);
  if (features.has('typed')) setup = withIdleSentinels(setup);
  if (mode === 'sentinel' && chance(random, 40)) setup = withPriorities(random, setup);
  if (isMixed) setup = withOwnServers(random, setup);
  if (sharesMachines) setup = onSharedMachines(random, setup, pick(random, [3, 4, 6]));
  if (features.has('settled') || features.has('dozens') || features.has('hundreds'))
    setup = settle(random, setup);
  // Between sites, moving thousands of slots one by one would take many minutes.
  if (workload !== 'load' && !(mode === 'cluster' && features.has('operations')))
    setup = overSites(setup, pick(random, [1, 1, 1, 2, 3]), 5_000);
  if (features.has('instances')) setup = withClientSites(setup);
  if (features.has('probes')) return supervised(random, setup);
  const supervisor = pick(random, ['kubernetes', 'docker', 'systemd'] as const);
  return features.has('supervised') ? { ...setup, supervision: { supervisor } } : setup;
}

/** Has its own random stream, so that it changes no other choice of a seed. */
function withClientSites(setup: RunSetup): RunSetup {
  const random = randomSourceOf(setup, 'clientSites');
  const { network, workload } = setup;
  if (network.sites === undefined || !chance(random, 70)) return setup;
  const used = [...new Set(network.sites.ofHost)];
  const ofInstance = Array.from({ length: workload.instances ?? 1 }, () => pick(random, used));
  return { ...setup, network: { ...network, sites: { ...network.sites, ofInstance } } };
}

function drawTopology(random: RandomSource, shape: RunShape): Partial<TopologySetup> {
  const { mode, features, workload } = shape;
  const isAnySize = features.has('sizes');
  // The page is checked after every typed line, so each further node is expensive.
  if (mode === 'cluster' && features.has('typed'))
    return { masters: 3, replicasPerMaster: pick(random, [0, 1, 1]) };
  if (mode === 'cluster') {
    const replicasPerMaster = pick(random, isAnySize ? [0, 1, 2, 3] : [0, 1, 1, 1, 1, 1, 2]);
    const nodes = features.has('hundreds')
      ? 100 + below(random, 198)
      : features.has('dozens')
        ? 21 + below(random, 37)
        : 0;
    const masters =
      Math.ceil(nodes / (1 + replicasPerMaster)) ||
      pick(random, isAnySize ? [1, 2, 3, 4, 5, 6] : [3, 3, 3, 3, 4]);
    return { masters, replicasPerMaster };
  }
  // The check of real clients' writes takes any master that a Sentinel names as serving every key.
  const masters =
    isAnySize && !(mode === 'sentinel' && workload === 'external') ? pick(random, [1, 1, 2]) : 1;
  const replicasPerMaster = isAnySize ? below(random, 5) : pick(random, [1, 2, 2, 2, 3]);
  return {
    masters,
    replicasPerMaster,
    ...(mode === 'sentinel' && { sentinels: drawSentinels(random, shape) }),
  };
}

function drawSentinels(random: RandomSource, { features, timeoutMs }: RunShape): SentinelCounts {
  const count = pick(random, features.has('sizes') ? [1, 2, 3, 4, 5] : [2, 3, 3, 3, 3, 5]);
  return {
    count,
    // Operations adjust only a quorum that began as a majority.
    quorum:
      features.has('operations') || chance(random, 80)
        ? Math.floor(count / 2) + 1
        : 1 + below(random, count),
    downAfterMs: timeoutMs + 500,
    ...(!features.has('slowRetries') && {
      failoverTimeoutMs: pick(random, [4_000, 4_000, 10_000]),
    }),
    ...(features.has('tuning') ? { parallelSyncs: pick(random, [1, 5]) } : { knowReplicas: true }),
  };
}

function drawNetwork(random: RandomSource): RunSetup['network'] {
  const latencyUs = pick(random, [30, 100, 250, 250, 1000, 5000, 25_000]);
  return {
    latencyUs,
    jitterUs: Math.floor(latencyUs / pick(random, [2, 4, 10])),
    lossPermille: pick(random, [0, 0, 0, 0, 1, 5, 20]),
    bandwidthBps: pick(random, [0, 0, 0, 0, 100_000_000]),
    clientLatencyUs: pick(random, [50, 250, 1000, 10_000]),
  };
}

function withIdleSentinels(setup: RunSetup): RunSetup {
  const processes = setup.processes.map((one) => (holdsData(one) ? one : { ...one, config: {} }));
  return { ...setup, processes };
}

function withPriorities(random: RandomSource, setup: RunSetup): RunSetup {
  const processes = setup.processes.map((one) =>
    holdsData(one)
      ? {
          ...one,
          config: { ...one.config, 'replica-priority': pick(random, ['0', '1', '1', '2', '100']) },
        }
      : one,
  );
  return { ...setup, processes };
}

/** Starts a cluster in its steady state. Some masters get a replication offset beyond 32 bits. */
function settle(random: RandomSource, setup: RunSetup): RunSetup {
  const processes = setup.processes.map((process) => {
    const member = process.files?.nodesConf;
    if (typeof member !== 'object' || member.replicaOf !== undefined || chance(random, 50))
      return process;
    const offset = pick(random, [1, 5_000, 2 ** 31, 2 ** 40]) + below(random, 1_000);
    return { ...process, files: { nodesConf: { ...member, offset } } };
  });
  return { ...setup, processes, settled: true };
}
