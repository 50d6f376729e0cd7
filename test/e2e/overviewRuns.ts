/** One run of each kind that the Overview is designed for, at moments before, during and after its fault. */
import { engineApi } from '../../src/engine/engineApi.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { SCENARIO_GROUPS } from '../../src/scenarios/scenarioGroups.ts';
import { HostBench } from '../support/hostBench.ts';

const S = 1_000_000;

type ChartId = 'headline' | 'slot-ownership' | 'replication-lag' | 'failover-timeline';

interface Moment {
  readonly atS: number;
  /** English text that each part must show. */
  readonly shows: Partial<Record<ChartId, RegExp>>;
}

export interface OverviewRun {
  readonly kind: string;
  readonly scenario: string;
  /** The index of the scenario's variant. */
  readonly choice?: number;
  /** Inputs to add to the scenario's own. */
  readonly inputs?: readonly TimedInput[];
  readonly moments: readonly Moment[];
}

const KILL_A: readonly TimedInput[] = [{ atUs: 14 * S, input: { type: 'node.kill', node: 0 } }];

export const OVERVIEW_RUNS: readonly OverviewRun[] = [
  {
    kind: 'a killed master',
    scenario: 'three',
    inputs: KILL_A,
    moments: [
      { atS: 13, shows: { 'slot-ownership': /All 16384 slots are served.*0–5460/ } },
      { atS: 15, shows: { 'failover-timeline': /Waiting for cluster-node-timeout \(2\ss\)/ } },
      {
        atS: 80,
        shows: {
          headline: /A\/1 replaced A as master\. Writes to slots 0–5460 failed for/,
          'replication-lag': /No replica|Replica down/,
          'failover-timeline': /Detection.*Agreement.*Election delay.*Vote.*Client recovery/,
        },
      },
    ],
  },
  {
    kind: 'a partition',
    scenario: 'minority',
    moments: [
      { atS: 9.5, shows: { headline: /A is partitioned/, 'replication-lag': /Peak: [\d.]+\sKiB/ } },
      {
        atS: 14,
        shows: { headline: /at risk/, 'slot-ownership': /Two masters claim\s5461 slots/ },
      },
      { atS: 25, shows: { headline: /\d+ writes lost/ } },
    ],
  },
  {
    kind: 'a blocked failover',
    scenario: 'noMajority',
    moments: [{ atS: 16, shows: { 'failover-timeline': /Blocked: 2 masters must agree/ } }],
  },
  {
    kind: 'resharding',
    scenario: 'grow',
    choice: 1,
    moments: [
      { atS: 15, shows: { 'slot-ownership': /All 16384 slots are served/ } },
      { atS: 19, shows: { 'slot-ownership': /of \d+ slots migrated/ } },
    ],
  },
  {
    kind: 'Sentinel',
    scenario: 'watched',
    inputs: KILL_A,
    moments: [
      { atS: 13, shows: { 'slot-ownership': /The Sentinels name A for mymaster/ } },
      { atS: 16.2, shows: { 'slot-ownership': /ODOWN/ } },
      { atS: 25, shows: { 'failover-timeline': /SDOWN.*ODOWN.*leader.*promotes/s } },
    ],
  },
  {
    kind: 'plain replication',
    scenario: 'plain',
    inputs: KILL_A,
    moments: [
      { atS: 13, shows: { 'slot-ownership': /No automatic failover/ } },
      { atS: 18, shows: { 'slot-ownership': /Promote A\/\d: REPLICAOF NO ONE/ } },
    ],
  },
  {
    kind: 'a full sync',
    scenario: 'slowLink',
    moments: [{ atS: 11.5, shows: { 'replication-lag': /Full sync \d+\s%/ } }],
  },
  {
    kind: '30 nodes',
    scenario: 'ten',
    inputs: KILL_A,
    moments: [
      { atS: 15, shows: { 'replication-lag': /Worst \d of 10 shards.*A\/1/ } },
      { atS: 25, shows: { headline: /replaced A as master/ } },
    ],
  },
  {
    kind: 'hundreds of nodes',
    scenario: 'rackLost',
    moments: [
      { atS: 12, shows: { 'slot-ownership': /Master down/ } },
      { atS: 33, shows: { 'failover-timeline': /\d+ of 40/ } },
    ],
  },
];

/** A link that opens the run, paused at that moment. */
export function linkTo(run: Omit<OverviewRun, 'kind' | 'moments'>, atS: number): string {
  const scenarios = SCENARIO_GROUPS.flatMap((group) => group.scenarios);
  const choice = scenarios.find(({ name }) => name === run.scenario)?.choices[run.choice ?? 0];
  if (choice === undefined) throw new Error(`there is no scenario ${run.scenario}`);
  const setup = 'processes' in choice.setup ? choice.setup : expandSetup(choice.setup);
  const bench = new HostBench(engineApi);
  bench.get('run.open', {
    setup,
    inputs: [...choice.inputs, ...(run.inputs ?? [])],
    atUs: atS * S,
  });
  return bench.get('run.link', null);
}
