/** The timeline of faults that overlap. */
import { beforeAll, expect, test } from 'vitest';
import { AUTOMATIC } from '../../../../src/page/views/timeline/camera.ts';
import { groupMarks } from '../../../../src/page/charts/time/groupMarks.ts';
import { countFaults } from '../../../../src/page/views/timeline/failover/axisMarks.ts';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { scriptedRun } from '../../../support/cardsOf.ts';
import { timelineOf } from '../../../support/overviewOf.ts';

beforeAll(startWords);

const TWO_KILLS = ['4 kill A', '5.5 kill B'];

test.each(['full', 'strip'] as const)(
  'two masters that are killed in turn have a marker, a lane and phases each: %s',
  (look) => {
    const run = scriptedRun('masters 5', TWO_KILLS, 14);
    const { marks, requests, framed, phasesTitle } = timelineOf(run, AUTOMATIC, { look });
    const lanes = requests.filter(({ phases }) => phases !== undefined);

    expect(marks.map(({ label }) => label)).toEqual(
      expect.arrayContaining(['A killed', 'B killed']),
    );
    expect(framed?.view.fromUs).toBeLessThan(4_000_000);
    expect(phasesTitle).toBe('Phases, shard B');
    expect(lanes.map(({ title, phases }) => [title, phases?.[0]?.startUs])).toEqual([
      ['Writes to shard B', 5_500_000],
      ['Writes to shard A', 4_000_000],
    ]);
    expect(
      lanes.map(({ spans }) =>
        spans.flatMap(({ labels }) => labels).find((one) => one.startsWith('accepted by')),
      ),
    ).toEqual(['accepted by B/1', 'accepted by A/1']);
  },
);

test('a single failover leaves the collapsed timeline with one lane', () => {
  const run = scriptedRun('mode cluster', ['4 kill A'], 12);
  const { requests, phasesTitle } = timelineOf(run, AUTOMATIC, { look: 'strip' });

  expect(requests.map(({ title, phases }) => [title, phases])).toEqual([
    ['Writes to shard A', undefined],
  ]);
  expect(phasesTitle).toBe('Failover');
});

test('a fault that starts no failover has a marker too', () => {
  const run = scriptedRun('mode cluster', ['4 cut A from all', '5 kill C/1', '6.6 heal'], 9);

  expect(timelineOf(run).marks.map(({ label }) => label)).toEqual(
    expect.arrayContaining(['A partitioned', 'kill C/1', 'heal']),
  );
});

test.each([
  ['mode cluster', ['4 cut B from all', '14 heal']],
  ['mode cluster', ['4 cut A from all and clients', '14 heal']],
  ['masters 5', TWO_KILLS],
  ['mode sentinel; min-replicas-to-write 1; min-replicas-max-lag 1', ['12 cut A from all']],
  ['mode sentinel', ['12 pause A']],
])('the end of an outage has no other length than its bar: %s, %j', (settings, faults) => {
  const { marks, requests } = timelineOf(scriptedRun(settings, faults, 22));
  const lengths = marks.flatMap(({ label }) => /resume, \+(.*)/.exec(label)?.[1] ?? []);
  const bars = requests[0]?.spans.flatMap(({ look, labels }) => (look === 'failing' ? labels : []));

  expect(bars).not.toEqual([]);
  for (const length of lengths) expect(bars?.join()).toContain(length);
});

test('restarts do not count as faults', () => {
  const faults = [4, 5, 6].flatMap((atS) => [`${atS} kill A/1`, `${atS + 0.5} restart A/1`]);
  const { marks } = timelineOf(scriptedRun('mode cluster', faults, 7));
  const labelsOf = (shown: typeof marks): readonly string[] =>
    groupMarks(shown, { fromUs: 0, toUs: 600_000_000 }, 40, (...counts) =>
      countFaults(translatorFor('en'), ...counts),
    ).flatMap(({ label }) => label || []);

  expect(labelsOf(marks)).toEqual(['3 faults']);
  expect(labelsOf(marks.filter((mark) => mark.faults === 0))).toEqual(['3 repairs']);
});

test('a paused master that is then killed has one episode, and has not come back', () => {
  const { episodes } = scriptedRun('mode replication', ['4 pause A', '6 kill A'], 8).summary;

  expect(episodes).toMatchObject([
    { master: 0, startUs: 4_000_000, endUs: -1, phases: [{ name: 'operator', state: 'blocked' }] },
  ]);
});

test('a message fault is marked where it loses its message, not where it begins to wait', () => {
  const run = scriptedRun('mode cluster', ['4 pause A', '4.5 lose next vote from B to A/1'], 9);
  const lost = run.sink.events.find(({ kind }) => kind === 'message.lost');

  expect(lost?.atUs).toBeGreaterThan(6_000_000);
  expect(timelineOf(run).marks.find(({ label }) => label === 'lose message')?.value).toBe(
    lost?.atUs,
  );
});

test('a failure that ends without a promotion is not counted as a failover', () => {
  const run = scriptedRun('mode cluster', ['4 kill A', '10 kill A/1', '15 restart A/1'], 21);

  expect(timelineOf(run, { ...AUTOMATIC, mode: 'whole' }).note).toBe(
    '1 completed failover in this run',
  );
});
