import { expect, test } from 'vitest';
import { longestOutage, lengthUs } from '../../../../src/model/protocol/failover/outages.ts';
import { formatDuration } from '../../../../src/model/base/formatTime.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { textOf } from '../../../support/headlineOf.ts';
import { ObservedRun } from '../../../support/observedRun.ts';

await startWords();

test('the headline of a returned master also gives the longest outage, which Test shows', () => {
  const config = { 'cluster-node-timeout': '15000' };
  const run = new ObservedRun({ config, workload: { ratePerSecond: 60 } }).to(20_000);
  run.give({ type: 'link.cut', from: [2, 5], to: [0, 1, 3, 4], ways: 'both', clients: false });
  run.to(50_000).give({ type: 'link.heal', fault: 'all' }).to(100_000);

  const longest = formatDuration(lengthUs(longestOutage(run.summary.availability.outages)));
  expect(textOf(run)).toMatch(/^C came back as master after an outage of 1\d\.\d s \(/);
  expect(textOf(run)).toContain(`(${longest} in another shard)`);
});
