/** Tests the timeline's default and added tracks, and that its details give the same figures. */
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { outagesOf } from '../../../../src/analysis/runs/outcome.ts';
import { lengthUs } from '../../../../src/model/protocol/failover/outages.ts';
import { stalledClients } from '../../../../src/page/charts/failover/stalledClients.ts';
import { formatDuration } from '../../../../src/model/base/formatTime.ts';
import { clientSecond } from '../../../../src/simulator/engine/index.ts';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import { applyClientSeconds } from '../../../../src/page/store/clientSeconds.ts';
import { expectedWholeUs } from '../../../../src/page/charts/failover/measurePhases.ts';
import type { TrackName } from '../../../../src/page/store/layout.ts';
import type { LaneRow } from '../../../../src/page/views/timeline/failover/laneRows.ts';
import {
  labelsAt,
  withStableLabels,
} from '../../../../src/page/views/timeline/failover/runningLabels.ts';
import { phaseCsv } from '../../../../src/page/views/timeline/phases/PhaseTable.tsx';
import { withAddedRows } from '../../../../src/page/views/timeline/addedRows.ts';
import { AUTOMATIC, rowsRange } from '../../../../src/page/views/timeline/camera.ts';
import { episodeOf } from '../../../../src/page/views/timeline/readTimeline.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { partition, timelineOf } from '../../../support/overviewOf.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { workspace } from '../../../support/workspace.ts';

beforeAll(startWords);

const A = 0;
const labelsOf = (row: LaneRow | undefined) => row?.spans.map(({ labels }) => labels[0]);

function rowsWith(run: ObservedRun, ...tracks: readonly TrackName[]): ReadonlyMap<string, LaneRow> {
  const words = { nameOf: String, textOf: String, sumOf: String, faultLabel: String };
  const additions = { tracks, words, focus: null, event: null, future: null };
  const { nodes, requests, added } = timelineOf(run, AUTOMATIC, {
    tracks,
    add: (rows, facts) => withAddedRows(workspace.session, rows, facts, additions),
  });
  return new Map([...nodes, ...requests, ...added].map((row) => [row.title, row]));
}

test('a partition shows the old master, the network and the writes that are at risk', () => {
  const run = new ObservedRun()
    .to(3_000)
    .give(partition([A]))
    .to(8_000);
  const rows = rowsWith(run, 'roles');

  expect([...rows.keys()]).toEqual([
    'Node A',
    'Node A/1',
    'Network',
    'Writes to shard A',
    'Writes to B and C',
  ]);
  expect(labelsOf(rows.get('Node A'))).toEqual([
    'master',
    'rejects writes: it cannot reach a majority of masters',
  ]);
  expect(labelsOf(rows.get('Network'))).toEqual(['A is partitioned from the other nodes']);
  expect(labelsOf(rows.get('Writes to shard A'))).toEqual([
    'accepted',
    `${run.summary.ledger.atRisk} writes acknowledged, now at risk`,
    expect.stringMatching(/^unavailable for /),
    'accepted by A/1',
  ]);
});

test('by default, a failover has only rows for writes, and no request rate', () => {
  const run = new ObservedRun().to(3_000).kill(A).to(8_000);

  expect([...rowsWith(run).keys()]).toEqual(['Writes to shard A', 'Writes to B and C']);
  expect(timelineOf(run).drops).toBeNull();
  expect(timelineOf(run, AUTOMATIC, { tracks: ['requests'] }).drops).not.toBeNull();
});

test('shards in different states have their own rows, and the failing ones come first', () => {
  const run = new ObservedRun().to(3_000).kill(2).to(3_500).kill(A).to(4_000);
  const rows = rowsWith(run);

  expect([...rows].map(([title, { spans }]) => [title, spans.at(-1)?.look])).toEqual([
    ['Writes to shard A', 'failing'],
    ['Writes to shard C', 'failing'],
    ['Writes to shard B', 'served'],
  ]);
  expect(timelineOf(run, AUTOMATIC, { look: 'strip' }).requests.map(({ title }) => title)).toEqual([
    'Writes to shard A',
    'Writes to shard C',
  ]);
});

test('a shared row gives a length that is true of each of its shards', () => {
  const run = new ObservedRun().to(3_000).kill(A).to(8_000);
  const lengths = outagesOf(run.summary).flatMap((one) => (one.shard === A ? [] : lengthUs(one)));

  expect(new Set(lengths.map(formatDuration)).size).toBe(2);
  expect(labelsOf(rowsWith(run).get('Writes to B and C'))).toContain(
    `longest outage: ${formatDuration(Math.max(...lengths))} (CLUSTERDOWN)`,
  );
});

test('the rows stay the same while an outage goes on, and its label follows each summary', () => {
  const run = new ObservedRun().to(3_000).kill(A);
  const rowAt = (ms: number) => timelineOf(run.to(ms)).requests.map(withStableLabels)[0];
  const row = rowAt(4_200);

  expect(rowAt(4_370)).toEqual(row);
  expect(row?.spans.map((span) => labelsAt(translatorFor('en'), span, run.summary)[0])).toContain(
    'unavailable for 1.37 s so far (master down)',
  );
});

test('after a rewind, an ongoing outage has its length at the cursor', () => {
  const run = new ObservedRun().to(3_000).kill(A).to(4_800);
  const [row] = timelineOf(run, AUTOMATIC, { cursorUs: 4_250_000 }).requests;

  expect(labelsOf(row)?.at(-1)).toBe('unavailable for 1.25 s so far (master down)');
});

test('the rows of healthy shards say when the clients are waiting for another shard', () => {
  const run = new ObservedRun();
  const secondAt = (ms: number) => clientSecond(run.to(ms).world);
  const seconds = [secondAt(2_000), secondAt(3_000)];
  run.kill(A);
  seconds.push(secondAt(4_000));
  applyClientSeconds(workspace.session, { seconds, reset: true });
  onTestFinished(() => applyClientSeconds(workspace.session, { seconds: [], reset: true }));

  expect(stalledClients(run.summary.clients)?.shards).toEqual([A]);
  expect(seconds[2]?.okSamples?.reduce((sum, ok) => sum + ok)).toBe(seconds[2]?.ok);
  expect(labelsOf(rowsWith(run).get('Writes to B and C'))).toContain(
    'available, but the clients are waiting for shard A',
  );
});

test('the election track covers the delay and the vote', () => {
  const { phases, phaseTracks } = timelineOf(new ObservedRun().to(3_000).kill(A).to(8_000));

  expect(phaseTracks.map(({ title }) => title)).toEqual([
    'Detection',
    'Agreement',
    'Election',
    'Client recovery',
  ]);
  expect(phaseTracks[2]).toMatchObject({
    startUs: phases[2]?.startUs,
    endUs: phases[3]?.endUs,
    explanation: expect.stringMatching(/^A\/1 waits \d+ ms, then wins the vote$/),
  });
});

test('the added tracks show every node and shard, with failure flags and votes', () => {
  const rows = rowsWith(new ObservedRun().to(3_000).kill(A).to(8_000), 'nodes', 'migrations');

  expect([...rows.keys()].filter((title) => title.startsWith('Node '))).toHaveLength(6);
  expect(labelsOf(rows.get('Failure flags on A'))?.at(-1)).toBe('5 of 5 nodes have marked it FAIL');
  expect(rows.get('Node B')?.spans.map(({ look }) => look)).toEqual(['master', 'granted']);
  expect(labelsOf(rows.get('Writes to shard C'))?.[1]).toContain('CLUSTERDOWN');
  expect(labelsOf(rows.get('Slot migrations'))).toEqual(['none in this time range']);
});

test('after SIGTERM, the details count from the signal as the tracks do', () => {
  const run = new ObservedRun({ server: 'valkey-9.1' }).to(3_000);
  const { framed, episode: key } = timelineOf(
    run.give({ type: 'node.shutdown', node: A }).to(8_000),
  );
  const episode = episodeOf(run.summary, key);
  if (episode === null || framed === null) throw new Error('expected a failover');
  const summed = phaseCsv(workspace.session, episode).slice(1, -1);

  expect(summed[0]?.slice(0, 3)).toEqual(['shutdown', 'done', framed.startUs / 1e6]);
  expect(summed.reduce((sum, row) => sum + Number(row[3]), 0)).toBeCloseTo(
    (framed.endUs - framed.startUs) / 1_000,
  );
  expect(expectedWholeUs(episode)?.[1]).toBeGreaterThan(framed.endUs - framed.startUs);
});

test.each([200, 1_234_567, 3.6e9])('the rows are built for all of a range of %i µs', (lengthUs) => {
  const view = { fromUs: 7_654_321, toUs: 7_654_321 + lengthUs };
  const range = rowsRange(view);

  expect(range.fromUs).toBeLessThanOrEqual(view.fromUs);
  expect(range.toUs).toBeGreaterThanOrEqual(view.toUs + lengthUs);
});
