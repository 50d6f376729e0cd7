import { expect, test } from 'vitest';
import { newlyTroubled } from '../../../../src/views/picture/cards/followShard.ts';
import { momentOf } from '../../../support/cardsOf.ts';
import { ObservedRun } from '../../../support/observedRun.ts';

test('the picture turns to a shard that fails, but not in the middle of another failover', () => {
  const run = new ObservedRun({ topology: { masters: 5 } }).to(5_000);
  const [b = 0, c = 0] = [1, 2].map((shard) => run.summary.shards[shard]?.nodes[0]);
  const healthy = momentOf(run).summary;
  const bDown = momentOf(run.kill(b).to(5_100), b).summary;
  const bothDown = momentOf(run.kill(c).to(5_200), b).summary;

  expect(newlyTroubled(null, healthy)).toBeUndefined();
  expect(newlyTroubled(healthy, bDown)).toBe(b);
  expect(newlyTroubled(bDown, bothDown)).toBeUndefined();
});

test('the picture turns to the shard of a typed write', () => {
  const run = new ObservedRun().to(5_000);
  const before = momentOf(run).summary;
  const argv = ['SET', 'user:1', 'x'];
  run.give({ type: 'console.command', console: 0, node: 0, argv, follow: true }).to(5_100);

  expect(run.summary.nodes[newlyTroubled(before, momentOf(run).summary) ?? -1]?.name).toBe('B');
});
