import { expect, test } from 'vitest';
import { SimulatedServer } from './SimulatedServer.ts';

test('a simulated server records only its own replication stream', () => {
  const earlier = new SimulatedServer(1, { appendonly: 'yes' });
  const later = new SimulatedServer(2, { appendonly: 'yes' });

  later.run(['SET', 'k', 'v']);

  expect(later.takePropagated()).toEqual([{ db: 0, argv: ['SET', 'k', 'v'] }]);
  expect(earlier.takePropagated()).toEqual([]);
});
