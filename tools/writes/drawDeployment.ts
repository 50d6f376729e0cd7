/** Generates a random deployment for checking acknowledged writes. */
import { liveSetup, type LiveOptions } from '../../src/host/live/liveSetup.ts';
import { holdsData } from '../../src/protocol/deployment.ts';
import { NO_WORKLOAD, type RunSetup } from '../../src/protocol/RunSetup.ts';
import { chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { onSharedMachines } from '../simulation/onSharedMachines.ts';

export interface Deployment {
  readonly mode: LiveOptions['mode'];
  readonly setup: RunSetup;
  readonly password: string | null;
  /** The nodes that hold data. */
  readonly servers: readonly number[];
}

export const TIMEOUT_MS = 1_000;

const PERSISTENCE: readonly Readonly<Record<string, string>>[] = [
  { save: '' },
  { save: '' },
  { save: '2 1' },
  { save: '3600 1' },
  { save: '', appendonly: 'yes' },
  { save: '', appendonly: 'yes', appendfsync: 'always' },
  { save: '5 1', appendonly: 'yes', appendfsync: 'no' },
  { save: '', appendonly: 'yes', 'aof-use-rdb-preamble': 'no' },
];

/** The key space is so large that the workload almost never writes a key twice. */
const WORKLOAD = { ...NO_WORKLOAD, clients: 2, ratePerSecond: 20, keySpace: 1e7, valueBytes: 8 };

export function drawDeployment(random: RandomSource, seed: number): Deployment {
  const mode = pick(random, ['cluster', 'cluster', 'cluster', 'sentinel', 'standalone'] as const);
  const password = chance(random, 25) ? 'secret' : null;
  const sentinels = { count: 3, quorum: 2, downAfterMs: TIMEOUT_MS, failoverTimeoutMs: 3_000 };
  const options: LiveOptions = {
    mode,
    masters: mode === 'cluster' ? 3 : mode === 'sentinel' ? 1 : pick(random, [1, 2]),
    replicas: pick(random, mode === 'sentinel' ? [1, 2] : [0, 1, 1, 2]),
    empty: 0,
    sentinels: mode === 'sentinel' ? sentinels : null,
    nodeTimeoutMs: TIMEOUT_MS,
    ip: '127.0.0.1',
    port: 7_000,
    seed,
    config: drawConfig(random, mode, password),
    cpu: 'real',
    startWallUs: 1_700_000_000_000_000,
  };
  const made = liveSetup(options, () => null);
  if (!made.ok) throw new Error(made.error.text);
  const latencyUs = pick(random, [25, 1_000, 20_000]);
  const setup: RunSetup = {
    ...(chance(random, 30) ? onSharedMachines(random, made.value, 3) : made.value),
    network: { ...made.value.network, latencyUs },
    workload: chance(random, 50) ? WORKLOAD : NO_WORKLOAD,
  };
  const servers = [...setup.processes.keys()].filter((node) => holdsData(setup.processes[node]));
  return { mode, setup, password, servers };
}

function drawConfig(
  random: RandomSource,
  mode: Deployment['mode'],
  password: string | null,
): Readonly<Record<string, string>> {
  return {
    ...pick(random, PERSISTENCE),
    ...(password !== null && { requirepass: password, masterauth: password }),
    ...(mode === 'cluster' && { 'cluster-require-full-coverage': 'no' }),
    'repl-diskless-sync': pick(random, ['yes', 'no']),
    'repl-diskless-sync-delay': pick(random, ['0', '1']),
    'repl-diskless-load': pick(random, ['disabled', 'disabled', 'swapdb']),
    'repl-ping-replica-period': '1',
    'repl-timeout': '5',
  };
}
