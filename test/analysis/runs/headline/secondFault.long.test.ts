/** The headline describes the present and the latest incident, whatever happened before. */
import { beforeAll, describe, expect, test } from 'vitest';
import { toneOf } from '../../../../src/analysis/runs/headline/toneOf.ts';
import { outcomeOf } from '../../../../src/analysis/runs/outcome.ts';
import { lengthUs } from '../../../../src/model/protocol/failover/outages.ts';
import { formatInteger } from '../../../../src/model/base/formatQuantity.ts';
import { formatDuration } from '../../../../src/model/base/formatTime.ts';
import { translatorFor } from '../../../../src/text/i18n/translate.ts';
import { explainWords } from '../../../../src/text/sentences/explainWords.ts';
import { headlineIn, headlineTextIn, situationIn, textOf } from '../../../support/headlineOf.ts';
import { IDLE, PLAIN, SENTINEL, titlesOf } from '../../../support/headlineRuns.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { partition, restart } from '../../../support/overviewOf.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';

beforeAll(startWords);

const HEAL = { type: 'link.heal', fault: 'all' } as const;
const DELAY = { type: 'replication.delay', delayUs: 500_000 } as const;

const lostIn = ({ summary }: ObservedRun): string => formatInteger(summary.ledger.lost);

describe('the outcome of a failover', () => {
  test('leads with the promotion, and leaves the missing replica to the card', () => {
    const run = new ObservedRun().to(5_000).kill(0).to(12_000);
    const length = formatDuration(lengthUs(outcomeOf(run.summary).outage));

    expect(textOf(run)).toBe(
      `A/1 replaced A as master after an outage of ${length}. No acknowledged write was lost.`,
    );
    expect(headlineTextIn(situationIn(run), 'zh-CN')).toBe(
      `A/1 已接替 A 成为主节点，服务中断了 ${length}。已确认的写入没有丢失。`,
    );
    expect(titlesOf(run)).toEqual(['If A/1 failed now, it would have no replica to take over.']);
  });

  test('counts only its own lost writes, and says why they were lost', () => {
    const run = new ObservedRun().to(5_000).give(DELAY).to(7_000).kill(0).to(14_000);
    const why = 'because the promoted replica lagged behind the old master.';
    const first = run.summary.ledger.lost;
    expect(textOf(run)).toContain(`. ${first} acknowledged writes were lost, ${why}`);

    run.kill(1).to(21_000);
    const second = run.summary.ledger.lost - first;
    expect(textOf(run)).toMatch(/^B\/1 replaced B as master/);
    expect(textOf(run)).toContain(
      `. ${second} acknowledged writes were lost in this incident, ${why}`,
    );

    run
      .give({ ...DELAY, delayUs: 0 })
      .to(23_000)
      .kill(2)
      .to(30_000);
    expect(textOf(run)).toMatch(
      /^C\/1 replaced C as master .*\. No acknowledged write was lost in this incident\.$/,
    );
  });

  test('behind a partition has the writes at risk, and their loss after the heal', () => {
    const run = new ObservedRun()
      .to(5_000)
      .give(partition([0]))
      .to(11_000);
    const { atRisk } = run.summary.ledger;
    expect(textOf(run)).toMatch(/^A\/1 replaced A as master/);
    expect(textOf(run)).toContain(
      `A has not been demoted yet, but it rejects writes; ${atRisk} acknowledged writes are at risk.`,
    );

    expect(textOf(run.give(HEAL).to(16_000))).toBe(
      `The old master A is now a replica of A/1. ${atRisk} acknowledged writes were lost, because clients kept writing to the old master during the partition.`,
    );
  });

  test('is that of the failover that ended last', () => {
    const run = new ObservedRun().to(5_000).kill(0).kill(1).to(13_000).give(restart(0)).to(25_000);

    expect(textOf(run)).toMatch(/^B\/1 replaced B as master after an outage of 1\d\.\d s\./);
  });

  test('says that an old master without its files is a new node', () => {
    const run = new ObservedRun().to(5_000).kill(0).to(12_000);

    expect(textOf(run.give({ type: 'node.restart', node: 0, files: 'lost' }).to(14_000))).toMatch(
      /^The old master A came back as a new node with no slots\./,
    );
  });

  test('says when an operator asked for it', () => {
    const run = new ObservedRun().to(5_000).type(3, 'CLUSTER FAILOVER').to(7_000);

    expect(textOf(run)).toMatch(/^A\/1 replaced A (as master )?in a manual failover/);
  });

  test('no longer holds once CLUSTER FAILOVER has made the old master a master again', () => {
    const run = new ObservedRun().to(5_000).kill(0).to(12_000).give(restart(0)).to(20_000);
    expect(headlineIn(situationIn(run)).failover).toMatchObject({ master: 0, winner: 3 });

    const { lead, failover } = headlineIn(situationIn(run.type(0, 'CLUSTER FAILOVER').to(22_000)));
    expect(lead).toMatchObject({ kind: 'replaced', master: 3, winner: 0, isManual: true });
    expect(failover).toBeNull();
  });

  test('gives way to a later fault, and returns when that is repaired', () => {
    const run = new ObservedRun().to(5_000).kill(0).to(11_000).kill(4).to(11_500);
    expect(textOf(run)).toMatch(
      /^At least \d+ writes are not on any replica, and B and A\/1 could not fail over now\. Replica B\/1 is down\.$/,
    );

    expect(textOf(run.give(restart(4)).to(19_000))).toMatch(/^A\/1 replaced A as master/);
  });
});

test('the outage of the first master is not attributed to the second', () => {
  const run = new ObservedRun().to(5_000).kill(0).to(6_250).kill(2).to(6_251);

  expect(textOf(run)).toMatch(
    /^Writes to shard A have been failing for 1\.25 s, and shard C is affected too\./,
  );
});

test('a second failover under Sentinel names the new master, and an old loss is not repeated @costly', () => {
  const run = new ObservedRun(SENTINEL).to(12_000).kill(0).to(25_000);
  const first = run.sentinelFailover.winner;
  run.give(partition([first])).to(32_000);
  const [old, next] = [first, run.sentinelFailover.winner].map((node) => `A/${node}`);
  const atRisk = formatInteger(run.summary.ledger.atRisk);
  expect(textOf(run)).toBe(
    `Split brain: ${next} replaced ${old} as master, but ${old} still accepts writes. ${old} stays a master at least until the partition heals; ${atRisk} acknowledged writes are at risk.`,
  );
  const { state } = explainWords(situationIn(run), null, translatorFor('en'));
  expect(state.match(/at risk/g)).toHaveLength(1);

  expect(headlineIn(situationIn(run)).offers).toEqual([{ action: 'heal', node: -1 }]);
  expect(textOf(run.give(HEAL).to(33_000))).toContain('until a Sentinel demotes it');
  expect(textOf(run.to(55_000))).toContain(
    `The old master ${old} is now a replica of ${next}. ${lostIn(run)} acknowledged writes were lost`,
  );
  expect(textOf(run.give(restart(0)).to(56_000))).toBe(
    `Split brain: ${next} is the current master, but A also accepts writes. A stays a master until a Sentinel demotes it.`,
  );
  expect(textOf(run.to(75_000))).toBe(
    `The old master A is now a replica of ${next}. No acknowledged write was lost in this incident.`,
  );
});

describe('an unsafe state', () => {
  test('follows from promoting a replica by hand and restarting the old master', () => {
    const run = new ObservedRun(PLAIN).to(3_000).kill(0).to(4_000).type(1, 'REPLICAOF NO ONE');
    expect(textOf(run.to(6_000))).toMatch(
      /^A\/1 replaced A as master after .*\. A\/2 still replicates from the old master A, not from A\/1\.$/,
    );

    const split = 'Split brain: A and A/1 act as masters for the same keys.';
    expect(textOf(run.give(restart(0)).to(12_000))).toContain(
      `${split} An operator must keep one master`,
    );
    expect(titlesOf(run)).toEqual([
      split,
      'A/2 was wiped by a full sync from A, which had restarted empty.',
    ]);
    expect(toneOf(run.summary)).not.toBe('safe');
  });

  test('is a replica that has rejected writes, even after the error has ended', () => {
    const run = new ObservedRun(PLAIN).to(8_000);
    run.type(1, 'CONFIG SET maxmemory 1 replica-ignore-maxmemory no');
    run.to(9_000).type(1, 'CONFIG SET maxmemory 0');
    const warning = 'A/1 has rejected replicated writes, so a failover to it would lose them.';

    expect(textOf(run.to(10_000))).toBe(warning);
    expect(titlesOf(run)).toEqual([warning]);
    expect(toneOf(run.summary)).not.toBe('safe');
  });

  test('is not reported for a master that restarts with its data', () => {
    const config = { ...PLAIN.config, appendonly: 'yes', appendfsync: 'always' };
    const run = new ObservedRun({ ...PLAIN, config }).to(3_000).kill(0).to(4_000);

    expect(textOf(run.give(restart(0)).to(12_000))).toMatch(
      /^Writes are available again after an outage of 1\.\d\d s\. No acknowledged write was lost\.$/,
    );
    expect(toneOf(run.summary)).toBe('safe');
  });

  test('is reported without clients if no Sentinel is reachable', () => {
    const run = new ObservedRun({ ...SENTINEL, ...IDLE }).to(3_000);
    const warning = 'Clients cannot reach any Sentinel to look up the master.';
    run.give({ type: 'link.cut', from: [3, 4, 5], to: [], ways: 'both', clients: true }).to(3_500);

    expect(textOf(run)).toBe(
      `A network partition separates S1, S2 and S3 from the clients. ${warning}`,
    );
    expect(titlesOf(run)).toContain(warning);
  });

  test('that no replica can be promoted is listed by EXPLAIN, but is not the headline', () => {
    const run = new ObservedRun(IDLE).to(5_000);
    run.type(3, 'CONFIG SET cluster-replica-no-failover yes').to(6_000);

    expect(textOf(run)).toBe('All nodes and all network links are up.');
    expect(titlesOf(run)).toEqual([
      'If A failed now, A/1 could not replace it, because it is configured with cluster-replica-no-failover yes.',
    ]);
  });

  test('of replication supports a recent outcome, and leads once that is old', () => {
    const run = new ObservedRun().to(5_000).type(4, 'CONFIG SET masterauth wrong');
    run.type(1, 'CLIENT KILL TYPE replica').to(8_000).kill(0).to(15_000);
    const problem = 'B/1 is not in sync with B';

    expect(textOf(run)).toMatch(new RegExp(`^A/1 replaced A as master .*\\. ${problem}`));
    expect(textOf(run.to(30_000))).toMatch(new RegExp(`^${problem}: it sends a password`));
  });
});

test('the latest of two faults is reported, and a slow link has its latency', () => {
  const slow = { type: 'link.slow', from: [3], to: [0, 1, 2, 4, 5], addedUs: 100_000 } as const;
  const run = new ObservedRun().to(5_000).give(slow).to(6_000);
  expect(textOf(run)).toMatch(/^Traffic from A\/1 to 5 other nodes has 100 ms of added latency\./);

  expect(headlineTextIn(situationIn(run), 'zh-CN')).toMatch(/^从 A\/1 到其他 5 个节点的网络延迟/);

  expect(textOf(run.give({ type: 'node.pause', node: 3 }).to(7_000))).toMatch(
    / A could not fail over now\. Replica A\/1 is paused \(SIGSTOP\)\.$/,
  );
});
