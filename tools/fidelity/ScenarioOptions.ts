/** The options of an experiment, for the command line and for recorded files. */
import type { CRASHES, CUTS, KEPT, SYNCS } from './replicate/variants.ts';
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
  /** ranks: hold back the last replica of the victim. */
  readonly spread: boolean;
  /** stale: the stop's length in node-timeouts. */
  readonly factor: number;
  /** minority: min-replicas-to-write. */
  readonly minReplicas: number;
  /** meet: who meets whom. */
  readonly topology: 'star' | 'chain';
  /** idle: measured seconds after the warm-up. */
  readonly seconds: number;
  readonly warmSeconds: number;
  /** sentinel-*: how many, and how many must agree. */
  readonly sentinels: number;
  readonly quorum: number;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  /** sentinel-split: min-replicas-max-lag, s. */
  readonly maxLag: number;
  /** sentinel-split: a Sentinel is cut off with the master. */
  readonly withSentinel: boolean;
  /** manual: the word after CLUSTER FAILOVER. */
  readonly mode: (typeof FAILOVER_MODES)[number];
  /** migration: what the second shard loses. */
  readonly killed: (typeof KILLED)[number];
  /** reshard: how many slots move, and how many keys a MIGRATE takes. */
  readonly slots: number;
  readonly pipeline: number;
  /** reshard: what a slot takes at least, for a machine that was slower; 0 = it goes as fast as it can. */
  readonly slotMs: number;
  /** reshard: what a client learns anew after MOVED, one slot or the whole map. */
  readonly refresh: (typeof REFRESHES)[number];
  readonly keysPerSlot: number;
  readonly valueBytes: number;
  /** reshard: clients use all slots; false = those that move. */
  readonly isUniform: boolean;
  /** repl-cut: how long, and how. */
  readonly cutMs: number;
  readonly cut: (typeof CUTS)[number];
  /** repl-sync: what the master holds, in values of `valueBytes`, and how it hands it over. */
  readonly keys: number;
  readonly sync: (typeof SYNCS)[number];
  /** repl-wipe: when the dead master is started again. */
  readonly restartDelayMs: number;
  /** *-crash: the process alone, or its machine with all that is on its way. */
  readonly crash: (typeof CRASHES)[number];
  /** *-crash: writes a second of all clients; 0 = as fast as they are answered. */
  readonly writeRate: number;
  /** repl-crash: clients ask for a replica by WAIT 1. */
  readonly asksReplica: boolean;
  /** disk-crash: what the server keeps on its disk. */
  readonly kept: (typeof KEPT)[number];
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
