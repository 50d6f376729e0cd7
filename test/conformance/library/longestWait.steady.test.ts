/** A simulation falls behind its client's timers on a busy machine, so these tests give both one clock. */
import { expect, test } from 'vitest';
import { startSentinel } from '../../../src/node/bridge/library/index.ts';
import type { FaultTestRun, World } from '../../../src/node/bridge/library/slotscope.d.ts';
import { connect, runFault } from './faultRuns.ts';

const RETRY_MS = 4_000;

test.concurrent.for(['lost-reply', 'crash-with-lag'] as const)(
  'a row shows the time that a command waited in its client under %s',
  async (fault) => {
    const body = async (run: FaultTestRun<World>): Promise<void> => {
      const redis = connect(run, { retryStrategy: () => RETRY_MS });
      await run.during(async () => [await redis.set('a', '1'), await redis.get('b')]);
    };
    const row = await runFault(fault, startSentinel, body, { holdMs: 30_000, timeoutMs: 30_000 });

    expect(row.longestWaitMs).toBeGreaterThan(RETRY_MS - 100);
    expect(row.table).not.toContain('under 2 s');
  },
);
