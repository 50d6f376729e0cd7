/** One run of each kind that the Overview is designed for, at moments before, during and after its fault. */
import { SECOND_US as S } from '../../src/model/base/timeUnits.ts';
import type { TimedInput } from '../../src/model/protocol/WorldInput.ts';
import type { ScenarioRun } from './linkTo.ts';
import { joined, like } from './strings.ts';

type ChartId =
  | 'headline'
  | 'headline-bar'
  | 'ledger'
  | 'slot-ownership'
  | 'picture'
  | 'failover-timeline';

interface Moment {
  readonly atS: number;
  /** English text that each part must show. */
  readonly shows: Partial<Record<ChartId, RegExp>>;
}

export interface OverviewRun extends ScenarioRun {
  readonly kind: string;
  readonly moments: readonly Moment[];
}

const ALL_SERVED = like('cards.unwritable_zero', { all: 16384 });

const KILL_A: readonly TimedInput[] = [{ atUs: 14 * S, input: { type: 'node.kill', node: 0 } }];

export const OVERVIEW_RUNS: readonly OverviewRun[] = [
  {
    kind: 'a killed master',
    scenario: 'three',
    inputs: KILL_A,
    moments: [
      { atS: 13, shows: { picture: joined('0–5460', /.*/, ALL_SERVED) } },
      {
        atS: 15,
        shows: {
          'failover-timeline': like('failover.detect_running', {
            setting: 'cluster-node-timeout',
            timeout: '2 s',
          }),
        },
      },
      {
        atS: 80,
        shows: {
          headline: like('headline.replacedAfter', { master: 'A' }),
          picture: /Has no running replica/,
          'failover-timeline': /Detection.*Agreement.*Election.*Client recovery/,
        },
      },
    ],
  },
  {
    kind: 'a partition',
    scenario: 'minority',
    moments: [
      {
        atS: 9.5,
        shows: {
          headline: /A is partitioned/,
          picture: /No link (to its master )?\d\d+ (writes )?behind/,
        },
      },
      {
        atS: 14,
        shows: {
          ledger: /at risk/,
          picture: like('cards.contested_other', { count: 5461 }),
        },
      },
      { atS: 25, shows: { ledger: /\d+ writes lost/ } },
    ],
  },
  {
    kind: 'a blocked failover',
    scenario: 'noMajority',
    moments: [
      {
        atS: 16,
        shows: {
          'failover-timeline': like('headline.obstacle_noMajority', { votes: '2 votes' }),
        },
      },
    ],
  },
  {
    kind: 'resharding',
    scenario: 'grow',
    choice: 1,
    moments: [
      { atS: 15, shows: { picture: ALL_SERVED } },
      { atS: 19, shows: { picture: /\d+( of |\/)\d+ (slots|keys)/ } },
    ],
  },
  {
    kind: 'Sentinel',
    scenario: 'watched',
    inputs: KILL_A,
    moments: [
      {
        atS: 13,
        shows: { picture: /Master: A/ },
      },
      { atS: 16.2, shows: { picture: /ODOWN/ } },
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
    moments: [{ atS: 11.5, shows: { picture: /Full sync \d+\s%/ } }],
  },
  {
    kind: '30 nodes',
    scenario: 'ten',
    inputs: KILL_A,
    moments: [
      { atS: 15, shows: { picture: /Master down: A.*A\/1.*No link/ } },
      { atS: 25, shows: { headline: like('headline.replacedAfter', { master: 'A' }) } },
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
