/** Share links and Compare links still give the events that the released engine simulated. */
import { expect, test } from 'vitest';
import { engineApi } from '../../src/engine/engineApi.ts';
import { readPairLink } from '../../src/formats/runs/pairLink.ts';
import { HostBench } from '../support/hostBench.ts';
import { historyOf, resultsOf } from './history.ts';
import { KEPT_COMPARE, KEPT_RUNS } from './keptRuns.ts';

function historyIn(bench: HostBench): readonly string[] {
  bench.wait(1_000);
  const traces = bench.events('trace');
  const start = traces.findLastIndex(({ reset }) => reset);
  return historyOf(traces.slice(Math.max(0, start)).flatMap(({ events }) => events));
}

function newBench(): HostBench {
  const bench = new HostBench(engineApi);
  bench.returnsFrames = false;
  return bench;
}

test.each(KEPT_RUNS.filter(({ history }) => history !== undefined))(
  'a link gives the recorded history: $name',
  ({ link, history, changedCounts }) => {
    const bench = newBench();

    const { shared, summary } = bench.get('run.openLink', { link });

    expect([...historyIn(bench), ...resultsOf(summary)]).toEqual(history);
    expect(shared?.found).toEqual(shared?.expected && { ...shared.expected, ...changedCounts });
  },
);

test.each([0, 1] as const)('side %i of a Compare link gives the recorded history', (side) => {
  const read = readPairLink(KEPT_COMPARE.link);
  if (!read.ok) throw new Error(read.error.text);
  const { link, history } = KEPT_COMPARE.runs[side];
  const alone = newBench().get('run.openLink', { link });
  const bench = newBench();

  const { setup } = bench.get('run.open', { ...read.value.pair[side], atUs: alone.nowUs });

  expect(setup).toEqual(alone.setup);
  expect(historyIn(bench)).toEqual(history);
});

test.each([
  ['mixedRedisVersions', 'redis-8.8'],
  ['mixedRedisAndValkey', 'valkey-9.1'],
])('the link %s opens in the middle of an upgrade to %s', (file, server) => {
  const link = KEPT_RUNS.find(({ name }) => name === `962a6d75/links/${file}`)?.link ?? '';

  const { summary, shared } = newBench().get('run.openLink', { link });

  expect(shared?.engineVersion).toBe(5);
  expect(new Set(summary.versions?.servers)).toEqual(new Set(['redis-7.0', server]));
});
