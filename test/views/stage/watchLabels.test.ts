import { expect, test } from 'vitest';
import { watchLabels } from '../../../src/views/stage/watchLabels.ts';
import { peerView, sentinelView } from '../../support/sentinelView.ts';
import { sentinelScene } from '../../support/sentinelScene.ts';

const MASTER = 0;
const S1 = 3;
const S2 = 4;
const S3 = 5;

function labelsOf(scene: ReturnType<typeof sentinelScene>, node: number): readonly string[] {
  return (watchLabels(scene).get(node) ?? []).map(({ text }) => text);
}

test('a Sentinel that waits for an answer says for how long already', () => {
  const sentinels = [sentinelView({ silentSinceUs: 1_000_000 })];
  expect(labelsOf(sentinelScene({ sentinels, nowUs: 2_700_000 }), S1)).toEqual([
    'waiting for A: 1.7 of 2 s',
  ]);
  // A PING that was just sent does not count as unanswered.
  expect(labelsOf(sentinelScene({ sentinels, nowUs: 1_000_400 }), S1)).toEqual(['A: healthy']);
});

test("the master's label shows the Sentinels' majority view and whether it may be wrong", () => {
  const sentinels = [sentinelView({ isSdown: true, isOdown: true, agreed: 2 })];
  expect(labelsOf(sentinelScene({ sentinels, killed: [MASTER] }), MASTER)).toEqual([
    'A is down (ODOWN)',
    '2 of 3 Sentinels agree',
  ]);
  expect(labelsOf(sentinelScene({ sentinels }), MASTER)[0]).toBe('A is marked as down (ODOWN)');
});

test('a Sentinel that needs votes from failed Sentinels is labelled as unable to act', () => {
  const asks = { isSdown: true, isOdown: true, step: 'wait_start', votes: 1, epoch: 1 } as const;
  const own = { ...asks, votedFor: S1, voteEpoch: 1, peers: [peerView(S2), peerView(S3)] };
  const sentinels = [sentinelView(own)];
  expect(labelsOf(sentinelScene({ sentinels, killed: [MASTER] }), S1)).toEqual([
    'candidate: 1 of 2 votes',
  ]);
  expect(labelsOf(sentinelScene({ sentinels, killed: [MASTER, S2, S3] }), S1)).toEqual([
    'no majority: 1 of 2 votes',
  ]);
});

test('replicas are labelled with their eligibility while their master is down', () => {
  const replicas = [
    { node: 1, isDown: false, ineligible: null, priority: 100, offset: 118_402 },
    { node: 2, isDown: false, ineligible: 'priorityZero', priority: 0, offset: 118_402 },
  ] as const;
  const sentinels = [sentinelView({ isSdown: true, isOdown: true, replicas })];
  const scene = sentinelScene({ sentinels, killed: [MASTER] });
  expect(labelsOf(scene, 1)[0]).toMatch(/^offset 118\s402 · priority 100$/);
  expect(labelsOf(scene, 2)).toEqual(['not eligible: priority 0']);

  const promoting = sentinelView({ ...sentinels[0], step: 'wait_promotion', promoted: 1 });
  const next = sentinelScene({ sentinels: [promoting], killed: [MASTER] });
  expect([labelsOf(next, 1), labelsOf(next, 2)]).toEqual([['chosen'], []]);
});
