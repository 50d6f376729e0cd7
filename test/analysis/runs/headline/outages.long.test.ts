/** During an outage, the headline says so and what the deployment is waiting for. */
import { beforeAll, describe, expect, test } from 'vitest';
import { toneOf } from '../../../../src/analysis/runs/headline/toneOf.ts';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import { castOf } from '../../../../src/text/sentences/headline/Cast.ts';
import {
  formatHeadline,
  withoutMeasurements,
} from '../../../../src/text/sentences/headline/headlineWords.ts';
import { IDLE, PLAIN, SENTINEL, scenarioRun, titlesOf } from '../../../support/headlineRuns.ts';
import { headlineIn, situationIn, textOf } from '../../../support/headlineOf.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { partition } from '../../../support/overviewOf.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';

beforeAll(startWords);

/** Returns the steps that the headline names until the failover has ended. */
function stepsOf(run: ObservedRun, fromMs: number): readonly string[] {
  const steps = new Set<string>();
  for (let ms = fromMs; run.to(ms).summary.failovers.at(-1)?.waitingFor !== null; ms += 20) {
    const { support } = headlineIn(situationIn(run));
    if (support?.kind === 'wait') steps.add(support.step);
  }
  return [...steps];
}

describe('a failover', () => {
  test('in a cluster has its steps in the second sentence @costly', () => {
    const run = new ObservedRun().to(5_000).kill(0);

    expect(textOf(run.to(6_200))).toBe(
      'Writes to shard A have been failing for 1.20 s. A is down, and the other nodes are waiting for their 2 s timeout to expire.',
    );
    expect(stepsOf(run, 6_220)).toEqual(['timeoutDown', 'agreement', 'schedule', 'delay']);
  });

  test('under Sentinel has its steps in the second sentence @costly', () => {
    const run = new ObservedRun(SENTINEL).to(12_000).kill(0);

    expect(stepsOf(run, 12_020)).toEqual(['timeoutDown', 'quorum', 'electing', 'promoting']);
  });

  test('keeps its shard as the subject until the outage has ended @costly', () => {
    const run = new ObservedRun().to(5_000).kill(0);
    run.until(({ failovers }) => failovers[0]?.outcome === 'won', 6_000);

    expect(textOf(run)).toMatch(/rites to shard A have been .* A\/1 has replaced A as master, but/);
  });

  test('says that the cluster is down only while every slot is @costly', () => {
    const run = new ObservedRun().to(5_000).kill(0);
    const whole = /^The cluster is down \(CLUSTERDOWN\), and writes to shard A have been failing/;
    const partial = new ObservedRun({ config: { 'cluster-require-full-coverage': 'no' } });
    const isDelayed = ({ failovers }: ObservedRun['summary']) =>
      failovers[0]?.waitingFor?.kind === 'delay';

    expect(textOf(run.until(isDelayed, 5_000))).toMatch(whole);
    expect(textOf(partial.to(5_000).kill(0).until(isDelayed, 5_000))).toMatch(/^Writes to shard A/);
  });

  test('describes the master by its present state, not by the first fault', () => {
    const run = new ObservedRun().to(5_000).give(partition([0]));
    expect(textOf(run.to(5_500))).toBe(
      'A is partitioned from other nodes, but it still accepts writes. The other nodes will mark A as PFAIL once a ping goes unanswered for 2 s.',
    );

    expect(textOf(run.give({ type: 'node.pause', node: 0 }).to(6_000))).toMatch(
      /^Writes to shard A have been blocked for 500 ms\. A is paused \(SIGSTOP\), and/,
    );
    expect(textOf(run.kill(0).to(6_500))).toMatch(/ 1\.00 s\. A is down, and/);
  });

  test('is an outage if the partition also separates the master from its clients', () => {
    const run = new ObservedRun().to(5_000).give(partition([0], true));

    expect(textOf(run.to(5_500))).toMatch(/^Writes to shard A have been failing for 500 ms\./);
  });

  test('is announced once for each step, although the length of its outage changes', () => {
    const run = new ObservedRun().to(5_000).kill(0);
    const t = withoutMeasurements(translatorFor('en'));
    const [first, second, third] = [5_300, 6_500, 7_900].map((ms) =>
      formatHeadline(headlineIn(situationIn(run.to(ms))), castOf(run.summary), t),
    );

    expect(second).toBe(first);
    expect(third).not.toBe(first);
  });
});

describe('a blocked failover', () => {
  test('names every master that lacks a majority', () => {
    const run = new ObservedRun().to(5_000).kill(0).kill(1).to(15_000);

    expect(textOf(run)).toMatch(
      /^The cluster is down .* A and B cannot fail over: an election needs 2 votes, and only one master can vote\.$/,
    );
  });

  test('has EXPLAIN name the masters that have no vote', () => {
    const config = { 'cluster-allow-replica-migration': 'no' };
    const run = new ObservedRun({ ...IDLE, config }).to(5_000);
    for (const node of [0, 1, 2, 3, 4, 5]) run.type(node, 'CLUSTER DELSLOTSRANGE 5461 16383');
    run.to(5_050).type(0, 'CLUSTER ADDSLOTSRANGE 5461 16383').to(10_000).kill(0).to(15_000);

    expect(titlesOf(run)[0]).toContain(
      'needs one vote, and no master can vote. B and C own no slots, so they have no vote.',
    );
  });

  test('under Sentinel names the missing quorum, or the replica that is not eligible', () => {
    const few = new ObservedRun(SENTINEL).to(12_000).kill(4).kill(5).kill(0).to(16_000);
    const barred = new ObservedRun(SENTINEL)
      .to(1_000)
      .kill(2)
      .type(1, 'CONFIG SET replica-priority 0');

    expect(textOf(few)).toMatch(/The Sentinels cannot replace A: a quorum of 2 Sentinels/);
    expect(textOf(barred.to(25_000).kill(0).to(30_000))).toMatch(
      /The Sentinels have no replica to promote: replica A\/1 is ineligible because its replica-priority is 0/,
    );
  });
});

describe('without automatic failover', () => {
  test.each([
    [[], 'there is no automatic failover, so an operator must restart it or promote a replica.'],
    [[1], 'there is no automatic failover, so an operator must restart it or promote a replica.'],
    [[1, 2], 'has no usable replica, so an operator must restart it.'],
  ])('with the replicas %j down, the headline asks for an operator', (replicas, text) => {
    const run = new ObservedRun(PLAIN).to(8_000);
    for (const node of [...replicas, 0]) run.kill(node);

    expect(textOf(run.to(9_000))).toContain(text);
  });

  test('a replica that has not synced is not proposed for promotion', () => {
    const run = new ObservedRun(PLAIN).to(8_000).kill(2).kill(0).kill(1);
    run.give({ type: 'node.restart', node: 1, files: 'kept' }).to(9_000);

    expect(textOf(run)).toContain('A is down and no running replica has synced with it');
  });
});

describe('an outage', () => {
  test('is reported without clients, and after a kill during the startup', () => {
    const run = new ObservedRun(IDLE).to(100);
    expect(textOf(run)).toBe('The nodes are still starting, so writes may fail.');
    expect(toneOf(run.summary)).toBe('neutral');

    expect(textOf(run.kill(0).to(1_100))).toMatch(
      /^Writes to shard A have been unavailable for 1.00 s/,
    );
    expect(textOf(run.to(12_000))).toContain(
      'Replica A/1 cannot replace master A, because it has not completed its first sync',
    );
  });

  test('of clients with a fixed address hides behind no finished failover @costly', () => {
    expect(textOf(scenarioRun('splitWriters', 34))).toMatch(
      /^\d+ acknowledged writes were lost, .* A rejects writes/,
    );
  });

  test('that stops only new connections says so', () => {
    const run = new ObservedRun(PLAIN).to(2_000).type(0, 'CONFIG SET maxclients 1');

    expect(textOf(run.to(3_500))).toBe(
      'Requests on new connections have been failing for 1.50 s. A has reached maxclients, but existing connections stay open.',
    );
  });

  test('is judged by reads if the clients only read, but failing writes are still reported', () => {
    const reading = { ...PLAIN, workload: { readPercent: 100 } };
    const run = new ObservedRun(reading).to(2_000).type(0, 'CONFIG SET min-replicas-to-write 3');

    expect(textOf(run.to(3_000))).toMatch(
      /^Writes would fail now\. A rejects writes: it has fewer/,
    );
    expect(textOf(run.kill(0).kill(1).kill(2).to(4_000))).toMatch(
      /^Reads have been failing for 1.00 s/,
    );
  });

  test('during a full sync over a slow link names the full sync', () => {
    expect(textOf(scenarioRun('slowLink', 12))).toMatch(
      /^Writes have been .* A full sync to A\/1 is running, and shares the network link of A/,
    );
  });

  test('after every node has restarted without its files asks for a new cluster', () => {
    const run = new ObservedRun(IDLE).to(5_000);
    for (const node of [0, 1, 2, 3, 4, 5]) run.kill(node);
    for (const node of [0, 1, 2, 3, 4, 5]) run.give({ type: 'node.restart', node, files: 'lost' });

    expect(textOf(run.to(8_000))).toContain('an operator must create the cluster again.');
  });
});

describe('the second sentence', () => {
  test('names every master that rejects writes for the same reason', () => {
    const run = new ObservedRun().to(5_000);
    for (const master of [0, 1]) run.type(master, 'CONFIG SET min-replicas-to-write 2');

    expect(textOf(run.to(6_000))).toMatch(
      /is affected too\. A and B reject writes, because they have fewer in-sync replicas than/,
    );
  });

  test('leaves out the timeout if the outage began before the master failed', () => {
    const run = new ObservedRun().to(5_000).type(0, 'CONFIG SET min-replicas-to-write 2');

    expect(textOf(run.to(8_000).kill(0).to(9_000))).toMatch(
      /failing for [\d.]+ s\. A is now down, and the other nodes have not detected that yet\.$/,
    );
  });
});
