/** Tests the timeline of a rollout with simulated runs. */
import { beforeAll, expect, test } from 'vitest';
import { withOtherRollout } from '../../../../src/analysis/runs/compare/withOtherRollout.ts';
import { DEFAULT_DEPLOYMENTS } from '../../../../src/model/formats/settings/defaultDeployments.ts';
import { readSettings } from '../../../../src/model/formats/settings/readSettings.ts';
import { countSetup } from '../../../../src/model/formats/setup/countSetup.ts';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import type { LaneRow } from '../../../../src/page/views/timeline/failover/laneRows.ts';
import { eventText } from '../../../../src/page/views/shared/labels/eventText.ts';
import { FollowedModel } from '../../../../src/page/views/shared/runData/FollowedModel.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { timelineOf } from '../../../support/overviewOf.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { namesOf } from '../../../../src/page/store/nodeNames.ts';
import { workspace } from '../../../support/workspace.ts';

beforeAll(startWords);

const ROLLOUT = { type: 'rollout.start', failsOver: false } as const;

function runOf(settings: string, ms = 5_000): ObservedRun {
  const { setup } = readSettings(
    expandSetup(DEFAULT_DEPLOYMENTS.cluster),
    'rate 20; supervisor kubernetes',
    settings,
  );
  return new ObservedRun({ base: countSetup(setup) }).to(ms);
}

const titlesOf = (rows: readonly LaneRow[]) => rows.map(({ title, note }) => `${title}, ${note}`);
const looksOf = (row: LaneRow | undefined) => [...new Set(row?.spans.map(({ look }) => look))];

test('a rollout has a row for each node in its order, and each outage leads to its failover', () => {
  const run = runOf('').give(ROLLOUT).to(50_000);
  const { mode, nodes, requests, episodes, framed, newestUs } = timelineOf(run);
  const outage = requests[2]?.spans.find(({ look }) => look === 'failing');
  const failover = timelineOf(run, { mode: 'failover', episode: outage?.episode ?? '', newestUs });

  expect(mode).toBe('rollout');
  expect(titlesOf(nodes)).toEqual(
    ['C/1', 'B/1', 'A/1', 'C', 'B', 'A'].map((name, at) => `Node ${name}, pod ${5 - at}`),
  );
  expect(looksOf(nodes[0])).toEqual(
    expect.arrayContaining(['replica', 'stopped', 'master', 'ready']),
  );
  expect(framed?.view.fromUs).toBeLessThan(5_000_000);
  expect(framed?.view.toUs).toBeGreaterThan(
    run.summary.availability.outages.at(-1)?.toUs ?? Infinity,
  );
  expect(outage?.episode).toBe(episodes[0]);
  expect([failover.mode, failover.requests[0]?.title]).toEqual(['failover', 'Writes to shard C']);
  // A later failover is framed by itself.
  expect(timelineOf(run.give({ type: 'node.stop', node: 3 }).to(52_000)).mode).toBe('failover');
});

test('a node has the role with which its new pod starts, and its full sync', () => {
  const run = runOf('mode sentinel; volume ephemeral', 12_000);
  const { nodes } = timelineOf(
    run.give({ type: 'host.drain', node: 0, failsOver: false }).to(25_000),
  );

  expect(looksOf(nodes[0])).toEqual(['master', 'stopped', 'replica', 'fullSync', 'ready']);
});

test('a rollout of many nodes is shown in parts, which follow the cursor', () => {
  const run = runOf('masters 32; cluster-node-timeout 15000; pod-start 0', 1_000)
    .give(ROLLOUT)
    .to(14_000);
  const [now, earlier] = [timelineOf(run), timelineOf(run, undefined, { cursorUs: 2_000_000 })];

  expect(now.note).toMatch(/^Steps 9 to 16 of 64\./);
  expect(now.nodes.map(({ note }) => note)).toEqual(
    [55, 54, 53, 52, 51, 50, 49, 48].map((pod) => `pod ${pod}`),
  );
  expect(looksOf(now.nodes[0])).toContain('ready');
  expect(earlier.nodes[0]?.note).toBe('pod 63');
  expect(now.requests.map(({ title }) => title)).toEqual(['Writes']);
});

test('an automatic restart is neither a manual action nor a fault of the user', () => {
  const run = runOf('mode replication').kill(0).to(9_000);
  const { phaseTracks } = timelineOf(run);
  const texts = run.sink.events.map((event) =>
    eventText(workspace.session, event, namesOf(workspace.session), String, translatorFor('en')),
  );

  expect(phaseTracks[0]?.title).toBe('Restart');
  expect(new FollowedModel(workspace.session).read(0)?.faults.count).toBe(1);
  expect(texts).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^A will be restarted in [\d.]+ m?s$/),
      'Kubernetes restarts A with its files',
      'A starts as a master',
    ]),
  );
});

test('the comparison changes only the rollout that is shown', () => {
  const setup = expandSetup(DEFAULT_DEPLOYMENTS.cluster);
  const inputs = [1, 2].map((atUs) => ({ atUs, input: ROLLOUT }));

  expect(withOtherRollout({ setup, inputs }, 2).inputs.map(({ input }) => input)).toEqual([
    ROLLOUT,
    { ...ROLLOUT, failsOver: true },
  ]);
});
