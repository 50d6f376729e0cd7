import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ReportLog } from '../../../../../src/simulator/engine/cluster/failureDetection/ReportLog.ts';
import { NO_SUBJECT } from '../../../../support/paths/fastPaths.ts';
import { give, livedBy, runFor, settledWorld } from '../../../../support/settledWorld.ts';

const COLUMNS = [0, 1, 30, 31, 32, 33, 63];
const column = fc.constantFrom(...COLUMNS);
const step = fc.record({
  action: fc.constantFrom('add', 'add', 'add', 'withdraw', 'expire', 'forget', 'widen', 'copy'),
  reporter: column,
  subjects: fc.uniqueArray(column),
  ms: fc.nat(20),
});

function setOf(columns: readonly number[]): Int32Array {
  const set = new Int32Array(64);
  for (const each of columns) set[each >> 5] = (set[each >> 5] as number) | (1 << each);
  return set;
}

test('counts are those of a list of reports for each node', async () => {
  const agree = fc.property(fc.array(step, { maxLength: 80, size: 'max' }), (steps) => {
    let log = new ReportLog(64);
    let reports: { reporter: number; subject: number; atMs: number }[] = [];
    let nowMs = 0;
    for (const { action, reporter, subjects, ms } of steps) {
      nowMs += ms;
      if (action === 'add' || action === 'withdraw')
        reports = reports.filter(
          (one) => one.reporter !== reporter || !subjects.includes(one.subject),
        );
      if (action === 'add')
        reports.push(...subjects.map((subject) => ({ reporter, subject, atMs: nowMs })));
      if (action === 'expire') reports = reports.filter(({ atMs }) => atMs >= nowMs - 100);
      if (action === 'forget')
        reports = reports.filter((one) => one.reporter !== reporter && one.subject !== reporter);

      if (action === 'add') log.add(reporter, setOf(subjects), nowMs);
      if (action === 'withdraw') log.withdraw(reporter, setOf(subjects));
      if (action === 'expire') log.expire(nowMs - 100);
      if (action === 'forget') log.forget(reporter);
      if (action === 'widen') log.widen(log.counts.length + 32 * (ms & 1));
      if (action === 'copy') log = log.copy();

      const since = (subject: number) =>
        reports.filter((one) => one.subject === subject && one.atMs >= nowMs - 50);
      expect(COLUMNS.map((subject) => log.countSince(subject, nowMs - 50))).toEqual(
        COLUMNS.map((subject) => since(subject).length),
      );
      const reported = setOf(reports.map(({ subject }) => subject));
      expect(log.reported).toEqual(reported.slice(0, log.counts.length / 32));
      expect(log.total).toBe(reports.length);
      expect(log.subjects).toBe(new Set(reports.map(({ subject }) => subject)).size);
    }
  });

  await fc.assert(agree, { seed: 1, numRuns: 100 });
});

test('the log releases the memory of expired reports, and keeps the others', () => {
  const log = new ReportLog(1_024);
  for (let atMs = -2_000; atMs < 1_000; atMs++) log.add((atMs + 2_000) % 1_000, setOf([7]), atMs);
  const peakBytes = log.bytes;

  log.expire(900);
  log.withdraw(950, setOf([7]));

  expect(log.bytes).toBeLessThan(peakBytes / 5);
  expect([log.countSince(7, 0), log.countSince(7, 990)]).toEqual([99, 10]);
});

test('reports in several pages keep their times and reporters when the log is widened', () => {
  const startMs = 1_600 * 2 ** 30 - 200;
  const log = new ReportLog(512);
  for (let reporter = 0; reporter < 400; reporter++)
    log.add(reporter, setOf([7, 511]), startMs + reporter);
  log.expire(startMs + 130);

  log.widen(1_024);
  log.add(140, setOf([7, 1_000]), startMs + 400);
  log.withdraw(140, setOf([511]));

  expect([7, 511, 1_000].map((node) => log.countSince(node, 0))).toEqual([270, 269, 1]);
  expect(log.copy().countSince(7, startMs + 300)).toBe(101);
  log.expire(startMs + 401);
  expect(log.total).toBe(0);
});

test('140 nodes that lose a master behave as with report lists, and do not trace single reports @costly', () => {
  const worlds = [false, true].map((hasLists) => {
    const world = settledWorld({ masters: 70, timeoutMs: 4_000 });
    // A node that already stores failure reports in lists keeps using lists.
    for (const server of hasLists ? world.servers : [])
      server?.cluster?.failReports.set(NO_SUBJECT, new Map());
    give(world, { type: 'node.kill', node: 0 });
    runFor(world, 9_000);
    give(world, { type: 'node.restart', node: 0, files: 'kept' });
    runFor(world, 3_000);
    return world;
  });
  const [logged, listed] = worlds.map((world) => ({
    lived: livedBy(world),
    kinds: world.trace.events.map(({ kind }) => kind),
  }));

  expect(logged?.lived).toEqual(listed?.lived);
  expect(logged?.kinds).toEqual(listed?.kinds.filter((kind) => kind !== 'node.reported'));
  expect(logged?.kinds).toContain('failover.won');
  expect(listed?.kinds).toContain('node.reported');
});
