/** The first write to a new master is reported only if a client writes to it. */
import { beforeAll, expect, test } from 'vitest';
import type { WorkloadSetup } from '../../../src/protocol/RunSetup.ts';
import { startWords } from '../../support/startWords.ts';
import { pageTextsOf } from '../../support/pageTextsOf.ts';
import { ObservedRun } from '../../support/observedRun.ts';
import { GUARDED } from '../../support/sentinelSetup.ts';

beforeAll(startWords);

/** A and one Sentinel are partitioned for 12 s, and A learns of the failover 25 s later. */
function replacedBehindCut(workload: Partial<WorkloadSetup>): ObservedRun {
  const run = new ObservedRun({ ...GUARDED, workload }).to(12_000);
  run.give({ type: 'link.cut', from: [0, 3], to: [1, 2, 4, 5], ways: 'both', clients: false });
  return run.to(24_000).give({ type: 'link.heal', fault: 'all' }).to(50_000);
}

test.each([
  ['no client writes', { clients: 0 }],
  ['clients know only the old address', { fixedAddress: true }],
] as const)('%s', (_name, workload) => {
  const run = replacedBehindCut(workload);

  expect(run.sentinelFailover).toMatchObject({ outcome: 'won', writeOkAtUs: -1 });
  expect(pageTextsOf(run).panel).not.toContain('first write');
});

test('clients that ask the Sentinels', () => {
  const run = replacedBehindCut({});

  expect(run.sentinelFailover.writeOkAtUs).toBeGreaterThan(0);
  expect(pageTextsOf(run).panel).toContain('It accepted its first write');
});
