import { expect, test } from 'vitest';
import { LOCK_TWICE } from '../../src/scenarios/lockTwice.ts';
import { PlayedScenario } from '../support/PlayedScenario.ts';

test.each([
  ['partitioned', ['ann', 'ann', 'bob']],
  ['connected', ['ann', 'ann', 'ann']],
])('with B %s the lock is said to be with %j', (label, holders) => {
  const played = new PlayedScenario(LOCK_TWICE, label, 20);

  expect(played.masters).toEqual(['A', 'C', 'B/1']);
  expect(played.replies).toEqual(holders.map((name) => `"${name} has the lock"`));
});
