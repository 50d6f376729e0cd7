/** Tests the slot ownership, current master and replication lag charts with simulated runs. */
import { beforeAll, describe, expect, test } from 'vitest';
import { translatorFor } from '../../../src/i18n/translate.ts';
import { nameOf } from '../../../src/store/nodeNames.ts';
import { findingsOf } from '../../../src/views/overview/ownershipWords.ts';
import { readLag } from '../../../src/views/overview/readLag.ts';
import { readSentinelReports } from '../../../src/views/overview/readSentinelReports.ts';
import { readOwnership } from '../../../src/views/overview/readOwnership.ts';
import { openOnPage, partition, restart } from '../../support/overviewOf.ts';
import { startWords } from '../../support/startWords.ts';
import { ObservedRun, type ObservedOptions } from '../../support/observedRun.ts';
import { GUARDED } from '../../support/sentinelSetup.ts';

beforeAll(startWords);

const [A, B, C, A1] = [0, 1, 2, 3];
const healthy = (options: ObservedOptions = {}): ObservedRun =>
  new ObservedRun({ workload: { ratePerSecond: 30 }, ...options }).to(3_000);

describe('slot ownership', () => {
  const ownershipOf = (run: ObservedRun) => readOwnership(...openOnPage(run));
  const findings = (run: ObservedRun) =>
    findingsOf(translatorFor('en'), ownershipOf(run).segments, nameOf).map(({ text }) => text);

  test('a healthy cluster has three ranges, as redis-cli --cluster create assigns them', () => {
    const run = healthy();

    expect(ownershipOf(run)).toMatchObject({
      unwritable: 0,
      migration: null,
      segments: [
        { first: 0, last: 5460, owner: A, state: 'served', previous: -1 },
        { first: 5461, last: 10_922, owner: B, state: 'served', previous: -1 },
        { first: 10_923, last: 16_383, owner: C, state: 'served', previous: -1 },
      ],
    });
    expect(findings(run)).toEqual(['3 masters own 5461–5462 slots each']);
  });

  test('a kill stops the slots of one master, FAIL stops all, and the promotion moves them', () => {
    const run = healthy().kill(A).to(3_500);
    expect(ownershipOf(run).unwritable).toBe(5461);
    expect(findings(run)).toEqual(['Master down: A (slots 0–5460)']);

    // cluster-require-full-coverage is on, and the election starts no sooner than 500 ms after FAIL.
    run.until(({ failovers }) => (failovers[0]?.failAtUs ?? -1) >= 0, 5_000);
    expect(ownershipOf(run.to(run.world.nowUs / 1_000 + 300)).unwritable).toBe(16_384);

    expect(ownershipOf(run.to(9_000)).unwritable).toBe(0);
    expect(findings(run)).toEqual(['Moved from A to A/1: slots 0–5460']);
  });

  test('slots that two masters claim are writable on the majority side', () => {
    const run = healthy()
      .give(partition([A]))
      .to(9_000);
    const { unwritable, segments } = ownershipOf(run);

    expect(unwritable).toBe(0);
    expect(segments.map(({ state }) => state)).toEqual(['contested', 'served', 'served']);
    expect(findings(run)[0]).toMatch(/^Two masters claim slots 0–5460: A\b.* A\/1$/);
  });

  test('a reshard shows the slots that have moved, and those that remain', () => {
    const run = healthy();
    const [from, to] = run.summary.nodes.map(({ id }) => id);
    const options = `--cluster-from ${from} --cluster-to ${to} --cluster-slots 100 --cluster-yes`;
    run.type(A, `redis-cli --cluster reshard 10.0.0.1:7000 ${options}`);
    run.until(({ operators }) => operators[0]?.done === 30, 2_000);

    expect(ownershipOf(run)).toMatchObject({
      unwritable: 0,
      openSlots: [],
      migration: {
        done: 30,
        total: 100,
        remaining: [{ first: 30, last: 99, source: A, target: B }],
      },
    });
    expect(ownershipOf(run.to(6_000)).migration).toBeNull();
    expect(findings(run)).toEqual(['Moved from A to B: slots 0–99']);
  });

  test('a slot that was left open is listed', () => {
    const run = healthy();
    run.type(A, `CLUSTER SETSLOT 7 MIGRATING ${run.summary.nodes[B]?.id}`).to(3_100);

    expect(ownershipOf(run)).toMatchObject({ openSlots: [7], migration: null });
  });
});

describe('the master according to each Sentinel', () => {
  const opinionsOf = (run: ObservedRun) =>
    readSentinelReports(...openOnPage(run)).all.map(
      ({ master, state, isOutdated }) => `${master} ${state}${isOutdated ? ' outdated' : ''}`,
    );

  test('a dead master is named until the failover, and is never said to be up', () => {
    const run = healthy(GUARDED);
    expect(opinionsOf(run)).toEqual(['0 up', '0 up', '0 up']);
    expect(opinionsOf(run.kill(A).to(4_000))).toEqual(['0 silent', '0 silent', '0 silent']);

    const { winner } = run.to(12_000).sentinelFailover;
    expect(opinionsOf(run)).toEqual(Array.from({ length: 3 }, () => `${winner} up`));
  });

  test('a Sentinel on the minority side keeps naming the old master', () => {
    const run = healthy(GUARDED)
      .give(partition([A, 3]))
      .to(12_000);
    const { winner } = run.sentinelFailover;

    expect(opinionsOf(run)).toEqual(['0 up outdated', `${winner} up`, `${winner} up`]);
  });

  test('one Sentinel of three reaches SDOWN only', () => {
    const run = healthy(GUARDED).kill(4).kill(5).kill(A).to(7_000);

    expect(opinionsOf(run)).toEqual(['0 sdown', '-1 absent', '-1 absent']);
  });
});

describe('the rows of replication lag', () => {
  const rowsOf = (run: ObservedRun) =>
    readLag(...openOnPage(run)).rows.map(
      ({ letter, replica, state }) => `${letter} ${replica} ${state}`,
    );

  test('the row of a shard follows a failover and the return of the old master', () => {
    const run = healthy();
    expect(rowsOf(run)).toEqual(['A 3 connected', 'B 4 connected', 'C 5 connected']);
    expect(rowsOf(run.kill(A).to(3_500))[0]).toBe('A 3 masterDown');
    expect(rowsOf(run.to(9_000))[0]).toBe('A -1 noReplica');
    expect(rowsOf(run.give(restart(A)).to(12_000))[0]).toBe('A 0 connected');
  });

  test('a dead replica keeps its row', () => {
    expect(rowsOf(healthy().kill(A1).to(3_500))[0]).toBe('A 3 replicaDown');
  });

  test('outside a cluster a killed replica keeps its row, and a killed master has none', () => {
    const run = healthy(GUARDED).kill(1).to(3_500);
    expect(rowsOf(run)).toContain('A 1 replicaDown');
    expect(rowsOf(run.kill(A).to(3_600))).toEqual(['A 1 replicaDown', 'A 2 masterDown']);
  });

  test('of ten shards the one in trouble comes first, and six are omitted', () => {
    const run = healthy({ topology: { masters: 10 } })
      .kill(7)
      .to(3_500);

    expect(rowsOf(run)[0]).toBe('H 17 masterDown');
    expect(readLag(...openOnPage(run)).omitted).toBe(6);
  });
});
