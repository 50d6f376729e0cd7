/** The options of an experiment, for the command line and for recorded files. */
import type { CRASHES, CUTS, PERSISTENCE_MODES, SYNCS } from './replicate/variants.ts';
import type { FAILOVER_MODES, KILLED, REFRESHES } from './operate/variants.ts';

export const SCENARIOS = [
  'kill',
  'drop',
  'stop',
  'ranks',
  'stale',
  'minority',
  'idle',
  'meet',
  'manual',
  'takeover',
  'reshard',
  'migration',
  'repl-cut',
  'repl-sync',
  'repl-wipe',
  'repl-lag',
  'repl-crash',
  'disk-crash',
  'cluster-wipe',
  'sentinel-kill',
  'sentinel-stop',
  'sentinel-split',
] as const;
export type ScenarioName = (typeof SCENARIOS)[number];

export interface ScenarioOptions {
  readonly scenario: ScenarioName;
  readonly masters: number;
  readonly replicas: number;
  readonly nodeTimeoutMs: number;
  /** Added one-way latency between nodes, ms. */
  readonly latencyMs: number;
  /** ranks: make the failed master's last replica lag. */
  readonly spread: boolean;
  /** stale: the length of the pause, in node timeouts. */
  readonly factor: number;
  /** minority: min-replicas-to-write. */
  readonly minReplicas: number;
  /** meet: which nodes send MEET to which. */
  readonly topology: 'star' | 'chain';
  /** idle: measured seconds after the warm-up. */
  readonly seconds: number;
  readonly warmSeconds: number;
  /** sentinel-*: the number of Sentinels and their quorum. */
  readonly sentinels: number;
  readonly quorum: number;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  /** sentinel-split: min-replicas-max-lag, s. */
  readonly maxLag: number;
  /** sentinel-split: a Sentinel is partitioned together with the master. */
  readonly withSentinel: boolean;
  /** manual: the option of CLUSTER FAILOVER. */
  readonly mode: (typeof FAILOVER_MODES)[number];
  /** migration: which node of the second shard is killed. */
  readonly killed: (typeof KILLED)[number];
  /** reshard: the number of slots to migrate, and the number of keys per MIGRATE. */
  readonly slots: number;
  readonly pipeline: number;
  /** reshard: the minimum time per slot, to match a slower machine; 0 for no minimum. */
  readonly slotMs: number;
  /** reshard: whether a client refreshes one slot or the whole slot map after MOVED. */
  readonly refresh: (typeof REFRESHES)[number];
  readonly keysPerSlot: number;
  readonly valueBytes: number;
  /** reshard: whether clients use all slots, or only the migrating ones. */
  readonly isUniform: boolean;
  /** repl-cut: the duration and kind of the partition. */
  readonly cutMs: number;
  readonly cut: (typeof CUTS)[number];
  /** repl-sync: the master's number of keys, with values of `valueBytes`, and the sync method. */
  readonly keys: number;
  readonly sync: (typeof SYNCS)[number];
  /** repl-wipe: the delay before the dead master is restarted. */
  readonly restartDelayMs: number;
  /** *-crash: whether only the process crashes, or its machine too, losing data in flight. */
  readonly crash: (typeof CRASHES)[number];
  /** *-crash: writes per second across all clients, or 0 for as fast as replies arrive. */
  readonly writeRate: number;
  /** repl-crash: whether clients send WAIT 1 after each write. */
  readonly asksReplica: boolean;
  /** disk-crash: the server's persistence mode. */
  readonly kept: (typeof PERSISTENCE_MODES)[number];
}

export const DEFAULT_SCENARIO: ScenarioOptions = {
  scenario: 'kill',
  masters: 3,
  replicas: 1,
  nodeTimeoutMs: 2000,
  latencyMs: 0,
  spread: false,
  factor: 3,
  minReplicas: 0,
  topology: 'star',
  seconds: 30,
  warmSeconds: 8,
  sentinels: 3,
  quorum: 2,
  downAfterMs: 1000,
  failoverTimeoutMs: 10_000,
  maxLag: 10,
  withSentinel: false,
  mode: 'plain',
  killed: 'replica',
  slots: 500,
  pipeline: 10,
  slotMs: 0,
  refresh: 'slot',
  keysPerSlot: 10,
  valueBytes: 20,
  isUniform: false,
  cutMs: 3000,
  cut: 'reset',
  keys: 1000,
  sync: 'diskless0',
  restartDelayMs: 0,
  crash: 'process',
  writeRate: 4_400,
  asksReplica: false,
  kept: 'everysec',
};
