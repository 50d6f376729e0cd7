/** Generates a small deployment, two to five faults, and the moments at which its page is checked. */
import { SECOND_US } from '../../src/base/timeUnits.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { overSites } from '../../src/formats/setup/sites.ts';
import { withServer } from '../../src/formats/setup/withServer.ts';
import type { TopologySetup } from '../../src/protocol/CountedSetup.ts';
import type { Mode } from '../../src/protocol/deployment.ts';
import { NO_WORKLOAD, type RunSetup, type WorkloadSetup } from '../../src/protocol/RunSetup.ts';
import { SERVER_NAMES, type ServerName } from '../../src/protocol/servers/serverNames.ts';
import { DEFAULT_SETUP } from '../../src/formats/setup/defaultSetup.ts';
import { SENTINEL_SETUP, STANDALONE_SETUP } from '../../src/formats/setup/sentinelSetup.ts';
import { randomSourceOf } from '../simulation/drawFaults.ts';
import { below, chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { drawServer } from '../simulation/drawServer.ts';
import { onSharedMachines } from '../simulation/onSharedMachines.ts';

/**
 * Generator 1 gives each node its own machine and address, cuts no single link, and migrates no
 * slot. Generator 2 starts no operation. Both reproduce the regression seeds that they found.
 */
export type RunGenerator = 1 | 2 | 3;

export interface ScreenRun {
  readonly generator: RunGenerator;
  readonly mode: Mode;
  readonly setup: RunSetup;
  readonly replicationDelayUs: number;
  /** Each fault is chosen when its time has come, so that it can aim at the master of that time. */
  readonly faults: readonly PlannedFault[];
  readonly operationsUs: readonly number[];
  readonly pausesUs: readonly number[];
}

export interface PlannedFault {
  readonly atUs: number;
  /** The time at which the fault is undone, or Infinity. */
  readonly undoAtUs: number;
}

const MODES: readonly Mode[] = ['cluster', 'cluster', 'sentinel', 'sentinel', 'replication'];
/** The bridge's nodes have their own machines, but share one IP address. */
const PLACEMENTS = ['own', 'own', 'shared', 'shared', 'bridge'] as const;
type Placement = (typeof PLACEMENTS)[number];
const BRIDGE = { ip: '127.0.0.1', firstPort: 30_001, startWallUs: 1.8e15 };
const BASES = { cluster: DEFAULT_SETUP, sentinel: SENTINEL_SETUP, replication: STANDALONE_SETUP };
/** By this time, every process has started, and can be asked. */
const BOOTED_US = SECOND_US / 5;
/** By this time, the deployment serves its clients and the Sentinels know each other. */
const READY_US = 4 * SECOND_US;
/** The Sentinels take about 12 s to turn a master that has come back into a replica. */
const AFTERMATH_US = 15 * SECOND_US;
const PAUSES = 6;

export function drawScreenRun(
  seed: number,
  server?: ServerName,
  generator: RunGenerator = 3,
): ScreenRun {
  const random = randomSourceOf({ seed }, 'screen');
  const mode = pick(random, MODES);
  const drawnServer = generator === 1 ? drawServer(random) : pick(random, SERVER_NAMES);
  const placement = generator === 1 ? 'own' : pick(random, PLACEMENTS);
  const timeoutMs = pick(random, [1_000, 1_000, 2_000]);
  const setup = withServer(drawSetup(random, mode, placement, timeoutMs), server ?? drawnServer);
  const failoverUs = 2_000 * timeoutMs + SECOND_US;
  const drawGapUs = (): number => 1 + below(random, failoverUs * pick(random, [0.1, 1, 1, 2]));
  let atUs = READY_US;
  const faults = Array.from({ length: 2 + below(random, 4) }, (_, at) => {
    atUs += at === 0 ? below(random, SECOND_US) : drawGapUs();
    return { atUs, undoAtUs: chance(random, 55) ? atUs + drawGapUs() + drawGapUs() : Infinity };
  });
  const changesUs = faults.flatMap(Object.values).filter(Number.isFinite) as number[];
  const lastUs = Math.max(...changesUs);
  const pausesUs = [
    ...Array.from({ length: PAUSES - 2 }, () => pick(random, changesUs) + drawGapUs()),
    Math.max(BOOTED_US, 1 + below(random, lastUs)),
    lastUs + 1 + below(random, AFTERMATH_US),
  ].toSorted((a, b) => a - b);
  const replicationDelayUs = pick(random, [0, 0, 0, 200_000]);
  const run = { generator, mode, setup, replicationDelayUs, faults, pausesUs, operationsUs: [] };
  return generator === 3 && chance(random, 50) ? withOperations(random, run) : run;
}

/** Adds up to three operations, each with a pause. Faults hide their headlines, so fewer are kept. */
function withOperations(random: RandomSource, run: ScreenRun): ScreenRun {
  const drawGapUs = (): number => 1 + below(random, SECOND_US * pick(random, [0.1, 1, 3]));
  const operationsUs = run.faults
    .slice(0, 1 + below(random, 3))
    .map(({ atUs }) => atUs + drawGapUs() * pick(random, [-1, 1]));
  const pausesUs = [
    ...operationsUs.map((atUs) => atUs + drawGapUs()),
    ...run.pausesUs.slice(operationsUs.length),
  ].toSorted((a, b) => a - b);
  return { ...run, operationsUs, pausesUs, faults: run.faults.filter(() => chance(random, 50)) };
}

function drawSetup(
  random: RandomSource,
  mode: Mode,
  placement: Placement,
  timeoutMs: number,
): RunSetup {
  const base = BASES[mode];
  const setup = expandSetup({
    ...base,
    seed: random.streams.seed,
    ...(placement === 'bridge' && { live: BRIDGE }),
    topology: { ...base.topology, ...drawTopology(random, mode, timeoutMs) },
    config: {
      ...base.config,
      ...(placement === 'bridge' && { 'protected-mode': 'no' }),
      ...pick(random, [{}, {}, { save: '' }, { appendonly: 'yes' }]),
      ...(chance(random, 10) && { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '2' }),
      ...(mode === 'cluster' && {
        'cluster-node-timeout': String(timeoutMs),
        'cluster-require-full-coverage': pick(random, ['yes', 'yes', 'no']),
      }),
    },
    workload: chance(random, 10) ? NO_WORKLOAD : drawWorkload(random, base.workload),
  });
  const hosted =
    placement === 'shared' ? onSharedMachines(random, setup, pick(random, [3, 4, 6])) : setup;
  const placed = overSites(hosted, pick(random, [1, 1, 1, 1, 2, 3]), 5_000);
  const supervisor = pick(random, ['kubernetes', 'docker', 'systemd'] as const);
  return chance(random, 20) ? { ...placed, supervision: { supervisor } } : placed;
}

function drawTopology(random: RandomSource, mode: Mode, timeoutMs: number): Partial<TopologySetup> {
  if (mode === 'cluster')
    return pick(random, [
      ...Array.from({ length: 5 }, () => ({ masters: 3, replicasPerMaster: 1 })),
      { masters: 3, replicasPerMaster: 2 },
      { masters: 3, replicasPerMaster: 0 },
      { masters: 4, replicasPerMaster: 1 },
    ]);
  const replicasPerMaster = pick(random, [1, 2, 2, 2, 3]);
  if (mode === 'replication') return { replicasPerMaster };
  const sentinels = {
    ...pick(random, [
      ...Array.from({ length: 4 }, () => ({ count: 3, quorum: 2 })),
      { count: 2, quorum: 1 },
      { count: 5, quorum: 3 },
    ]),
    downAfterMs: timeoutMs + 500,
    ...(chance(random, 60) && { failoverTimeoutMs: 4_000 }),
    knowReplicas: true as const,
  };
  return { replicasPerMaster, sentinels };
}

/** With so many keys, a write is rarely overwritten, so the stored keys show what became of it. */
function drawWorkload(random: RandomSource, base: WorkloadSetup): WorkloadSetup {
  return {
    ...base,
    clients: pick(random, [2, 4]),
    ratePerSecond: pick(random, [20, 40]),
    readPercent: pick(random, [0, 0, 50]),
    keySpace: 1_000_000,
  };
}
