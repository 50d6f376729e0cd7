import { expect, test } from 'vitest';
import {
  majorityGauge,
  quorumGauge,
  mostUrgentView,
} from '../../../../src/page/charts/failureDetection/sentinelWatch.ts';
import { peerView, sentinelView } from '../../../support/sentinelView.ts';

const isNeverGone = (): boolean => false;
const S1 = 3;
const S2 = 4;
const S3 = 5;

test("the master's gauge shows the Sentinels that mark it down, and a killed Sentinel keeps its segment", () => {
  const view = sentinelView({ isSdown: true, quorum: 1, peers: [peerView(S2), peerView(S3)] });
  expect(quorumGauge(view, (node) => node === S3)).toEqual({
    segments: ['yes', 'open', 'gone'],
    needed: 1,
  });
});

test("a candidate Sentinel's gauge shows only the votes of the current epoch", () => {
  const own = { epoch: 3, votedFor: S1, voteEpoch: 3 };
  const peers = [peerView(S2, { votedFor: S3 }), peerView(S3, { isDown: true })];
  const gauge = majorityGauge(sentinelView({ ...own, peers }), isNeverGone);
  expect(gauge.segments).toEqual(['yes', 'spent', 'gone']);

  const before = majorityGauge(sentinelView({ ...own, voteEpoch: 2 }), isNeverGone);
  expect(before.segments).toEqual(['open', 'open', 'open']);
});

test('a Sentinel with several masters shows the gauge of its latest failover, or else of the least healthy master', () => {
  const well = sentinelView({ master: 0 });
  const down = sentinelView({ master: 1, isSdown: true });
  const first = sentinelView({ master: 2, step: 'wait_start', stepSinceUs: 10 });
  const second = sentinelView({ master: 6, step: 'wait_start', stepSinceUs: 20 });
  expect(mostUrgentView([well, down], S1)).toBe(down);
  expect(mostUrgentView([well, down, first, second], S1)).toBe(second);
  expect(mostUrgentView([well], S2)).toBeUndefined();
});
