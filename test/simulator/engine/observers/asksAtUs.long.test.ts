import { expect, test } from 'vitest';
import { ObservedRun } from '../../../support/observedRun.ts';

/** The event loop's timers are this late at most, over the ticks of one delay. */
const SLACK_US = 10_000;

test('the countdown of an election ends at the cron tick in which the candidate asks for votes', () => {
  const errorsUs = Array.from({ length: 12 }, (_, seed) => {
    const options = { seed, topology: { replicasPerMaster: 2 }, workload: { clients: 0 } };
    const run = new ObservedRun({ ...options, server: 'redis-7.0' }).to(3_000).kill(0);
    run.until(({ failovers }) => failovers[0]?.race?.candidates.length === 2, 6_000);
    const { candidate, untilUs = NaN } = run.failover.waitingFor ?? {};
    const asked = run.to(8_000).sink.events.find(({ kind }) => kind === 'failover.started');

    expect(asked?.node).toBe(candidate);
    return Math.abs((asked?.atUs ?? NaN) - untilUs);
  });

  expect(Math.max(...errorsUs)).toBeLessThan(SLACK_US);
});
