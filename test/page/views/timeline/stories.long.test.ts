/** The timeline alone must say what happened in a run with several faults. */
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { applyClientSeconds } from '../../../../src/page/store/clientSeconds.ts';
import { AUTOMATIC } from '../../../../src/page/views/timeline/camera.ts';
import type { LaneRow } from '../../../../src/page/views/timeline/failover/laneRows.ts';
import { wantedHeightPx } from '../../../../src/page/views/timeline/timelineHeight.ts';
import { clientSecond } from '../../../../src/simulator/engine/index.ts';
import { TIMELINE_STORIES, type TimelineStory } from './timelineStories.table.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { scriptedRun } from '../../../support/cardsOf.ts';
import { timelineOf, type ShownTimeline } from '../../../support/overviewOf.ts';
import { workspace } from '../../../support/workspace.ts';

beforeAll(startWords);

function storyOf(title: RegExp): TimelineStory {
  return TIMELINE_STORIES.find((one) => title.test(one.title)) as TimelineStory;
}

/** Returns the timeline as a laptop shows it. */
function timelineOfStory(title: RegExp): ShownTimeline {
  const story = storyOf(title);
  const run = scriptedRun(story.settings, story.faults, story.atS);
  expect(story.hasHappened((kind) => run.sink.events.filter((one) => one.kind === kind))).toBe(
    true,
  );
  return timelineOf(run, AUTOMATIC, { look: 'strip' });
}

function labelsOf(row: LaneRow | undefined): readonly string[] {
  return row?.spans.flatMap(({ labels }) => labels.slice(0, 1)) ?? [];
}

test('after two kills, the other shards have a lane, and each new master is named at the end', () => {
  const { requests, extraRows } = timelineOfStory(/killed in turn/);

  expect(requests.map((row) => [row.title, labelsOf(row).at(-1)])).toEqual([
    ['Writes to shard B', 'accepted by B/1'],
    ['Writes to shard A', 'accepted by A/1'],
    ['Other shards', 'accepted'],
  ]);
  expect(extraRows).toBe(1);
});

test('a replica that is promoted after the partition has healed is named, and all shards have lanes', () => {
  const { requests } = timelineOfStory(/partition heals/);

  expect(labelsOf(requests[0]).at(-1)).toBe('accepted by A/1');
  expect(requests.map(({ title }) => title)).toEqual(['Writes to shard A', 'Writes to B and C']);
});

test('a failed election has a row, and the cut of one link does not take over the timeline', () => {
  const { context, marks, phasesTitle } = timelineOfStory(/election fails/);

  expect(phasesTitle).toBe('Phases, shard A');
  expect(marks.toSorted((a, b) => a.value - b.value).map(({ label }) => label)).toEqual([
    'A killed',
    'partition between A/1 and C',
    'heal',
    'Writes to shard A resume, +13.8 s',
  ]);
  expect(context.map(({ title }) => title)).toEqual(['Elections of A/1']);
  expect(labelsOf(context[0]).slice(0, 4)).toEqual([
    'delay',
    'failed election: too few votes',
    'waits to retry',
    'delay',
  ]);
});

test('a migration stops at the fault, and a shard that stays down has a lane', () => {
  const { context, requests } = timelineOfStory(/slot migration/);
  const target = requests.find(({ title }) => title === 'Writes to shard B');

  expect(context.map((row) => [row.title, ...labelsOf(row)])).toEqual([
    ['Slots migrating to B', 'from A', 'stopped: no further slot has migrated'],
  ]);
  expect(context[0]?.spans.at(-1)?.fromUs).toBeCloseTo(5_000_000, -5);
  expect(labelsOf(target).at(-1)).toBe('unavailable for 5.99 s so far (CLUSTERDOWN)');
});

test('clients wait for the shard that is down at the time, and not for one that fails later', () => {
  const { settings, faults } = storyOf(/slot migration/);
  const run = scriptedRun(settings, faults, 5);
  const seconds = Array.from({ length: 10 }, (_, at) =>
    clientSecond(run.to((5 + at) * 1_000).world),
  );
  applyClientSeconds(workspace.session, { seconds, reset: true });
  onTestFinished(() => applyClientSeconds(workspace.session, { seconds: [], reset: true }));
  const target = timelineOf(run).requests.find(({ title }) => title === 'Writes to shard B');

  expect(labelsOf(target).filter((label) => label.includes('waiting'))).toEqual([
    'available, but the clients are waiting for shard A',
  ]);
});

test('the shards of a lost site share a lane, and their promotions are counted @costly', () => {
  const { context, requests } = timelineOfStory(/20 masters/);

  expect(requests.map(({ title }) => title)).toEqual([
    'Writes to shard AY',
    'Writes, C + 18 more',
    'Writes, A + 39 more',
  ]);
  expect(labelsOf(requests[1])).toContain('longest outage: 5.50 s (main cause: master down)');
  expect(labelsOf(context[0])).toEqual(['replicas promoted in 20 of 20 shards']);
});

test('a single failover adds no row, and several faults add the height of theirs', () => {
  const { context, extraRows } = timelineOf(scriptedRun('mode cluster', ['4 kill A'], 12));
  const needs = { isShort: true, tracks: [], rolloutRows: 0, hasWhatIfs: false };

  expect([context, extraRows]).toEqual([[], 0]);
  expect([0, 2].map((rows) => wantedHeightPx({ ...needs, extraRows: rows }, 650))).toEqual([
    146, 187,
  ]);
});

test('each of 20 faults has a mark, and so has a fault at the instant of a kill', () => {
  const pauses = Array.from({ length: 10 }, (_, at) => `${at + 1} pause C/1 for 0.4 s`);
  const together = scriptedRun('mode cluster', ['4 kill A', '4 kill C/1'], 6);

  expect(timelineOf(scriptedRun('mode cluster', pauses, 11)).marks).toHaveLength(20);
  expect(timelineOf(together).marks.map(({ label }) => label)).toEqual(['A killed', 'kill C/1']);
});

test('in the common lane of a rollout, each long outage names its shard', () => {
  const run = scriptedRun('masters 6; supervisor kubernetes', ['4 rolling restart'], 90);
  const [lane] = timelineOf(run).requests;
  const long = lane?.spans.filter(
    ({ look, fromUs, toUs }) => look === 'failing' && toUs - fromUs > 2e6,
  );

  expect(long?.map(({ subject }) => subject)).toEqual(['F', 'E', 'D', 'C', 'B', 'A']);
});
