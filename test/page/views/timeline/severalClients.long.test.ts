/** The outages of clients on both sides of a partition. */
import { beforeAll, expect, test } from 'vitest';
import { CLAIM_METRICS } from '../../../../src/analysis/runs/claims/claimMetrics.ts';
import type { RunFacts } from '../../../../src/model/protocol/claims/RunFacts.ts';
import { linkFault } from '../../../../src/page/store/faultActions.ts';
import { isolateWithClient } from '../../../../src/page/store/isolateWithClient.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { textOf } from '../../../support/headlineOf.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { timelineOf } from '../../../support/overviewOf.ts';
import { runOf } from '../../../support/pairs/pairBench.ts';

beforeAll(startWords);

const { setup } = runOf([], 'mode sentinel\nmin-replicas-to-write 1\nmin-replicas-max-lag 2');

/** From 5 s on, client 1 is with the old master, which rejects writes once its replicas lag. */
function isolated(): ObservedRun {
  const run = new ObservedRun({ setup }).to(5_000);
  const cut = linkFault('isolate', [0], [1, 2, 3, 4, 5]);
  for (const input of isolateWithClient([cut], setup.workload) ?? []) run.give(input);
  return run;
}

function healed(): ObservedRun {
  return isolated().to(15_000).give({ type: 'link.heal', fault: 'all' }).to(30_000);
}

test('the headline names the client that fails, with the length of its own outage', () => {
  expect(textOf(isolated().to(6_000))).toMatch(
    /^On client 2, writes have been failing for 1\.0\d s/,
  );
  expect(textOf(isolated().to(12_000))).toMatch(
    /^On client 1, writes have been failing for [45]\./,
  );
});

test('the player has a row for each side, and only the old master’s side has the lost writes', () => {
  const { requests } = timelineOf(healed(), undefined, { look: 'player' });
  const lossesOf = ({ spans }: (typeof requests)[number]) =>
    spans.filter(({ look, fromUs, toUs }) => look === 'lost' && toUs - fromUs > 100_000);

  expect(requests.map(({ title }) => title)).toEqual(['Client 1', 'Client 2']);
  expect(requests.map((row) => lossesOf(row).length)).toEqual([1, 0]);
  expect(requests[1]?.spans.at(-1)?.labels).toContain('accepted by A/1');
});

test('a heal after a minute leaves the timeline on the phases @costly', () => {
  const run = isolated().to(65_000).give({ type: 'link.heal', fault: 'all' }).to(80_000);
  const { startUs = 0, endUs = 0, view } = timelineOf(run).framed ?? {};

  expect((endUs - startUs) / ((view?.toUs ?? Infinity) - (view?.fromUs ?? 0))).toBeGreaterThan(
    0.15,
  );
});

test('each client has its own outage, the failover ends with the majority, and the lost writes have a band', () => {
  const { requests, marks } = timelineOf(healed());
  const [shard, second] = requests;

  expect(requests.map(({ title }) => title)).toEqual(['Writes', 'Client 2']);
  expect(shard?.spans.filter(({ look }) => look === 'lost')).toHaveLength(1);
  expect(shard?.spans.findLast(({ look }) => look === 'failing')?.labels[0]).toMatch(
    /^client 1: unavailable for [78]\.\d+ s \(NOREPLICAS/,
  );
  expect(second?.spans[0]?.labels[0]).toMatch(/^unavailable for [34]\.\d+ s \(master unreachable/);
  expect(marks.map(({ label }) => label)).toContainEqual(
    expect.stringMatching(/^Recovery of client 2, \+[34]\.\d+ s$/),
  );
});

test('a lesson of an earlier format is still judged by the time in which any client failed', () => {
  const { summary } = healed();
  const { outages } = summary.availability;
  const measure = (more: object): readonly (number | null)[] => {
    const facts = { setup: { ...setup, ...more }, summary, sinceUs: 0 } as unknown as RunFacts;
    return [CLAIM_METRICS.longestOutageS, CLAIM_METRICS.lastFailoverOutageS].map(({ read }) =>
      read(facts),
    );
  };
  const [majority, minority] = outages.map(({ fromUs, toUs }) => (toUs - fromUs) / 1e6);
  const joined = ((outages[1]?.toUs ?? NaN) - (outages[0]?.fromUs ?? NaN)) / 1e6;

  expect(outages.map(({ instances }) => instances)).toEqual([[1], [0]]);
  expect(measure({})).toEqual([minority, majority]);
  expect(measure({ engine11Rules: true })).toEqual([joined, joined]);
});
