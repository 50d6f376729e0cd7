import { expect, test } from 'vitest';
import { currentFailover } from '../../../src/analysis/story/currentFailover.ts';
import { NO_WAIT, recordedAnatomy } from '../../support/traceFixtures.ts';

const waitingFor = { ...NO_WAIT, kind: 'noReplica' } as const;

test('a failover that waits is spoken of before those that are over', () => {
  const stuck = recordedAnatomy({ id: 1, outcome: 'noFailover', waitingFor });
  const won = recordedAnatomy({ id: 2 });

  expect(currentFailover([stuck, won])).toBe(stuck);
  expect(currentFailover([])).toBeNull();
});

test('of those that are over the one that ended last is spoken of, not the one that began last', () => {
  const won = recordedAnatomy({ id: 1, chain: [4, 90] });
  const returned = recordedAnatomy({ id: 2, outcome: 'returned', chain: [5, 40] });

  expect(currentFailover([won, returned])).toBe(won);
});
