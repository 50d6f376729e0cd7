/**
 * Tests the failover timeline with simulated runs. Its numbers must agree with the outcome module
 * and the headline.
 */
import { beforeAll, describe, expect, test } from 'vitest';
import { outcomeOf } from '../../../../src/analysis/runs/outcome.ts';
import { lengthUs } from '../../../../src/model/protocol/failover/outages.ts';
import { shownMs } from '../../../../src/model/protocol/failover/failoverPhases.ts';
import { formatDuration } from '../../../../src/model/base/formatTime.ts';
import { STANDALONE_SETUP } from '../../../../src/model/formats/setup/sentinelSetup.ts';
import { textOf as headlineOf } from '../../../support/headlineOf.ts';
import { partition, restart, timelineOf, type ShownTimeline } from '../../../support/overviewOf.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { pageTextsOf } from '../../../support/pageTextsOf.ts';
import { ObservedRun, type ObservedOptions } from '../../../support/observedRun.ts';
import { GUARDED } from '../../../support/sentinelSetup.ts';
import { scriptedRun } from '../../../support/cardsOf.ts';

beforeAll(startWords);

const [A, B, A1] = [0, 1, 3];
const FAULT_US = 3_000_000;
const UNMONITORED = { ...GUARDED, topology: STANDALONE_SETUP.topology };

/** A run at the moment of its first fault. Both timeouts are 2 s. */
const healthy = (options: ObservedOptions = {}): ObservedRun => new ObservedRun(options).to(3_000);
const statesOf = ({ phases }: ShownTimeline) => phases.map(({ name, state }) => `${name} ${state}`);
const marksOf = ({ marks }: ShownTimeline) => marks.map(({ label }) => label);
const labelsOf = ({ requests }: ShownTimeline, row: number) =>
  requests[row]?.spans.map(({ labels }) => labels[0]);
const looksOf = ({ requests }: ShownTimeline, row: number) =>
  requests[row]?.spans.map(({ look }) => look);
const phaseOf = ({ phases }: ShownTimeline, wanted: string) =>
  phases.find(({ name }) => name === wanted);

/** The sum of the lengths that are printed beside the phases. */
function printedMs({ phases, framed }: ShownTimeline): number {
  return phases
    .filter(({ name, endUs }) => endUs >= 0 && name !== 'reconfigure')
    .reduce((sum, phase) => sum + shownMs(phase, framed?.startUs ?? 0), 0);
}

/** @returns the outage as the page prints it */
function expectPhasesToBeOutage(run: ObservedRun): string {
  const timeline = timelineOf(run);
  const outageUs = lengthUs(outcomeOf(run.summary, FAULT_US).outage);
  const outage = formatDuration(outageUs);

  expect(printedMs(timeline)).toBe(Math.round(outageUs / 1_000));
  expect(marksOf(timeline)[0]).toBe(`Writes resume, +${outage}`);
  expect(labelsOf(timeline, 0)).toContainEqual(
    expect.stringContaining(`unavailable for ${outage} (`),
  );
  return outage;
}

describe('in a cluster', () => {
  test('without a fault the timeline follows the present', () => {
    expect(timelineOf(healthy())).toMatchObject({ mode: 'live', framed: null, phases: [] });
  });

  test.each([1, 2, 3])('the phases after a kill add up to the outage, seed %i', (seed) => {
    const run = healthy({ seed }).kill(A).to(9_000);
    const outage = expectPhasesToBeOutage(run);
    const timeline = timelineOf(run);
    const { startUs = 0, endUs = 0 } = phaseOf(timeline, 'delay') ?? {};

    expect(headlineOf(run)).toContain(`after an outage of ${outage}.`);
    expect(statesOf(timeline)).toEqual([
      'detect done',
      'agree done',
      'delay done',
      'vote done',
      'write done',
    ]);
    expect(timeline.phaseTracks.filter(({ isLongest }) => isLongest)).toMatchObject([
      { name: 'detect' },
    ]);
    // The election delay is a fixed 500 ms, plus up to 500 ms at random, plus up to two cron ticks.
    expect(endUs - startUs).toBeGreaterThanOrEqual(500_000);
    expect(endUs - startUs).toBeLessThanOrEqual(1_200_000);
    expect(timeline.note).toBe('Shard A. cluster-node-timeout is 2 s (default 15 s)');
    expect(labelsOf(timeline, 1)).toEqual([
      'accepted',
      expect.stringMatching(/^(unavailable for|longest outage:) .* \(CLUSTERDOWN/),
      'accepted',
    ]);
  });

  test.each([
    ['one slow client', { clients: 1, ratePerSecond: 1 }],
    ['no clients', { clients: 0 }],
  ])('the phases add up to the outage with %s', (_, workload) => {
    const run = healthy({ workload }).kill(A).to(10_000);

    expectPhasesToBeOutage(run);
    expect(looksOf(timelineOf(run), 1)).toEqual(['served', 'failing', 'served']);
  });

  test('masters whose reports have not met yet are all counted as suspecting', () => {
    const run = healthy({ workload: { clients: 0 } })
      .kill(A)
      .to(5_000);
    run.until(({ failovers }) => failovers[0]?.waitingFor?.suspecting === 2, 1_500);

    expect(phaseOf(timelineOf(run), 'agree')?.explanation).toBe(
      '2 masters suspect A, but not all of their reports have arrived',
    );
  });

  test('a finished failover stays in its frame until the user chooses another range', () => {
    const run = healthy({ workload: { ratePerSecond: 20 } })
      .kill(A)
      .to(9_000);
    const { framed, newestUs } = timelineOf(run);
    const live = { mode: 'live', episode: null, newestUs } as const;

    expect(timelineOf(run.to(63_000)).framed).toEqual(framed);
    expect(timelineOf(run, live)).toMatchObject({ framed: null, note: '1 failover in this run' });
    expect(timelineOf(run.kill(B).to(63_100), live).framed).toMatchObject({
      startUs: 63_000_000,
    });
  });

  test('behind a partition the outage is shorter than the failover, and has its own label', () => {
    const run = healthy()
      .give(partition([A]))
      .to(9_000);
    const timeline = timelineOf(run);
    const { outage } = outcomeOf(run.summary, FAULT_US);

    // The old master serves its clients until cluster-node-timeout has passed.
    expect(outage?.fromUs).toBeGreaterThan(FAULT_US + 2_000_000);
    expect(labelsOf(timeline, 0)).toContainEqual(
      expect.stringContaining(`unavailable for ${formatDuration(lengthUs(outage))} (`),
    );
    expect(marksOf(timeline)[0]).toMatch(/^First write on A\/1, \+/);
    expect(printedMs(timeline)).toBe(Math.round(((outage?.toUs ?? 0) - FAULT_US) / 1_000));
  });

  test('a failover ends with the new master’s first write, although a partitioned client still fails', () => {
    // A serves both clients at first, so the outage begins later than the failover.
    const faults = ['3 cut A from all', '3 cut client 1 from A/1', '10 heal'];
    const timeline = timelineOf(scriptedRun('instances 2', faults, 12));

    expect(marksOf(timeline)[0]).toMatch(/^First write on A\/1, \+4\.\d+ s$/);
  });

  test('the ongoing outage of a partitioned client has only that client’s reasons', () => {
    const run = scriptedRun('instances 2', ['3 cut A, client 1 from all, client 2'], 12);

    expect(timelineOf(run).requests[0]?.spans.at(-1)?.labels).toContainEqual(
      expect.stringMatching(
        /^client 1: unavailable for .* so far \(.*CLUSTERDOWN, then master unreachable\)$/,
      ),
    );
  });

  test('the end of a failover names its shard while another shard is still unavailable', () => {
    const run = scriptedRun('', ['3 cut B from clients', '4 kill A'], 15);

    expect(marksOf(timelineOf(run))[0]).toMatch(/^Writes to shard A resume, \+/);
  });

  test('reads do not end a failover whose new master rejects writes', () => {
    const run = healthy({ config: { 'min-replicas-to-write': '1' } })
      .kill(A)
      .to(9_000);

    expect(marksOf(timelineOf(run))).toEqual(['A killed']);
    expect(phaseOf(timelineOf(run), 'write')?.state).toBe('running');
    expectPhasesToBeOutage(run.give(restart(A)).to(12_000));
  });

  test('detection ends when the master comes back, and the wait for writes follows it', () => {
    const run = healthy().kill(A).to(3_500).give(restart(A)).to(7_000);

    expect(phaseOf(timelineOf(run), 'detect')).toMatchObject({
      state: 'abandoned',
      endUs: 3_500_000,
    });
    expectPhasesToBeOutage(run);
  });

  test('the phases end when a paused master resumes, although it is still marked FAIL', () => {
    const run = healthy({ topology: { replicasPerMaster: 0 }, workload: { clients: 0 } });
    run.give({ type: 'node.pause', node: A }).to(7_000);
    run.give({ type: 'node.resume', node: A }).to(14_000);

    expect(printedMs(timelineOf(run))).toBe(4_000);
    expect(marksOf(timelineOf(run))[0]).toBe('Writes resume, +4.00 s');
  });

  test('the phases do not overlap when CLUSTER FAILOVER FORCE skips some of them', () => {
    const run = healthy().kill(A).to(3_100).type(A1, 'CLUSTER FAILOVER FORCE').to(4_500);
    const timeline = timelineOf(run);

    expect(timeline.episodes).toHaveLength(1);
    expect(phaseOf(timeline, 'detect')?.endUs).toBe(phaseOf(timeline, 'vote')?.startUs);
    expectPhasesToBeOutage(run);
  });

  test('CLUSTER FAILOVER TAKEOVER ends a failover that has no majority, without a vote', () => {
    const run = healthy()
      .kill(A)
      .kill(B)
      .to(7_000)
      .type(A1, 'CLUSTER FAILOVER TAKEOVER')
      .to(12_000);
    const timeline = timelineOf(run, {
      mode: 'failover',
      episode: `${A}/${FAULT_US}`,
      newestUs: FAULT_US,
    });

    expect(run.summary.failovers).toMatchObject([
      { outcome: 'won', winner: A1, isForced: true, votes: 0 },
      { outcome: 'won', isForced: false },
    ]);
    expect(statesOf(timeline)).toEqual([
      'detect done',
      'agree abandoned',
      'delay skipped',
      'vote skipped',
      'write done',
    ]);
    expect(headlineOf(run)).toMatch(/(A|B)\/1 replaced \1 as master/);
  });

  test('a promotion by TAKEOVER is not called an election', () => {
    const run = healthy({ workload: { clients: 0 } })
      .kill(A)
      .to(3_100);
    const { headline, panel } = pageTextsOf(run.type(A1, 'CLUSTER FAILOVER TAKEOVER').to(4_000));

    expect(headline).not.toMatch(/elect|vote/);
    expect(headline).toContain('101 ms');
    expect(headline).toContain('A/1 replaced A in a manual failover');
    expect(panel).toContain('A/1 was promoted by CLUSTER FAILOVER.');
  });

  test('every manual failover is counted', () => {
    const run = healthy()
      .type(A1, 'CLUSTER FAILOVER')
      .to(5_000)
      .type(A, 'CLUSTER FAILOVER')
      .to(6_000);
    const timeline = timelineOf(run);

    expect(timeline.episodes).toHaveLength(2);
    expect(statesOf(timeline)).toEqual(['pause done', 'offsets done', 'vote done', 'switch done']);
    expect(marksOf(timeline)).toEqual([
      expect.stringMatching(/^Completed, \+/),
      'Manual failover starts',
    ]);
  });

  test('a manual failover that timed out does not take credit for a later election', () => {
    const run = healthy({ config: { 'cluster-node-timeout': '6000' }, workload: { clients: 0 } });
    run.give({ type: 'node.pause', node: A }).type(A1, 'CLUSTER FAILOVER').to(18_000);

    expect(run.failover).toMatchObject({ outcome: 'won', isForced: false });
    expect(run.summary.handovers).toMatchObject([{ startedAtUs: -1, wonAtUs: -1 }]);
  });
});

describe('with Sentinel', () => {
  test.each([1, 2])('the phases after a kill add up to the outage, seed %i', (seed) => {
    const run = healthy({ ...GUARDED, seed })
      .kill(A)
      .to(12_000);
    const outage = expectPhasesToBeOutage(run);
    const { phases, note } = timelineOf(run);

    expect(headlineOf(run)).toContain(`after an outage of ${outage}.`);
    expect(phases.map(({ name }) => name).join(' ')).toBe(
      'detect agree elect choose promote write reconfigure',
    );
    expect(note).toBe('down-after-milliseconds is 2 s (default 30 s)');
  });

  test('no outage is shown while clients still write to the replaced master', () => {
    const timeline = timelineOf(
      healthy(GUARDED)
        .give(partition([A, 3]))
        .to(10_000),
    );

    expect(phaseOf(timeline, 'promote')?.state).toBe('done');
    expect(phaseOf(timeline, 'write')?.state).toBe('running');
    expect(phaseOf(timeline, 'write')?.explanation).toBe(
      'The simulated clients still use the address of A',
    );
    expect(looksOf(timeline, 0)).toEqual(['served', 'atRisk']);
  });
});

describe('in plain replication', () => {
  test('a dead master waits for an operator, whose command ends the wait', () => {
    const run = healthy(UNMONITORED).kill(A).to(6_000);
    expect(statesOf(timelineOf(run))).toEqual(['operator blocked']);

    const timeline = timelineOf(run.type(1, 'REPLICAOF NO ONE').to(8_000));
    const { outage } = outcomeOf(run.summary, FAULT_US);
    expect(statesOf(timeline)).toEqual(['operator done', 'write done']);
    expect(phaseOf(timeline, 'operator')?.explanation).toBe('An operator promotes A/1');
    expect(timeline.framed).toMatchObject({ startUs: FAULT_US, endUs: outage?.toUs });
  });

  test('a dead replica begins no failover', () => {
    expect(timelineOf(healthy(UNMONITORED).kill(1).to(4_000)).episodes).toEqual([]);
  });
});

test('the reconfiguration claims nothing if no other replica is running', () => {
  const timeline = timelineOf(healthy(GUARDED).kill(2).kill(A).to(10_000));

  expect(phaseOf(timeline, 'reconfigure')?.explanation).toBe('No other replica was reconfigured');
});

test('the start of a failover names only the masters that had the same fault', () => {
  const run = healthy()
    .kill(A)
    .give(partition([B]))
    .to(3_500);
  const [mark] = marksOf(timelineOf(run));

  expect(['A killed', 'B partitioned']).toContain(mark);
});

describe('on Valkey', () => {
  const explanationsOf = (run: ObservedRun) =>
    timelineOf(run).phases.map(({ explanation }) => explanation);

  test('the best replica is not said to wait', () => {
    const run = healthy({ server: 'valkey-9.1' }).kill(A).to(9_000);

    expectPhasesToBeOutage(run);
    expect(phaseOf(timelineOf(run), 'delay')?.explanation).toBe(
      'A/1 is the best replica, so it skips the election delay',
    );
  });

  test('a master that returns without its files is not said to have timed out', () => {
    const run = healthy({ server: 'valkey-9.1' }).kill(A).to(3_300);
    run.give({ type: 'node.restart', node: A, files: 'lost' }).to(5_000);

    expect(explanationsOf(run).slice(0, 2)).toEqual([
      'The node at the address of A has a new ID',
      'A is marked FAIL at once, without reports from other masters',
    ]);
  });

  test.each(['default', 'failover'])(
    'the phases after SIGTERM with %s include the shutdown',
    (how) => {
      const run = healthy({ server: 'valkey-9.1', config: { 'shutdown-on-sigterm': how } });
      run.give({ type: 'node.shutdown', node: A }).to(8_000);

      expectPhasesToBeOutage(run);
      expect(statesOf(timelineOf(run))[0]).toBe('shutdown done');
      expect(marksOf(timelineOf(run)).slice(1)).toEqual(['A shuts down', 'A exited']);
    },
  );

  test('a failover on shutdown claims neither a timeout nor a delay', () => {
    const config = { 'shutdown-on-sigterm': 'failover' };
    const run = healthy({ server: 'valkey-9.1', config });
    run.give({ type: 'node.shutdown', node: A }).to(6_000);

    expect(run.failover.outcome).toBe('won');
    expect(explanationsOf(run).join('\n')).not.toMatch(
      /No reply|majority|delay|operator|A command/,
    );
  });
});

test('a write that the old master acknowledges is not the first write on the new master', () => {
  const run = healthy(GUARDED).give(partition([A, 3]));
  run.type(A, 'CONFIG SET maxmemory 1').to(9_000).type(A, 'CONFIG SET maxmemory 0');
  // The new master never has enough replicas.
  for (const node of [1, 2]) run.type(node, 'CONFIG SET min-replicas-to-write 3');

  expect(run.to(11_000).sentinelFailover).toMatchObject({ outcome: 'won', winnerWriteAtUs: -1 });
  expect(marksOf(timelineOf(run)).join()).not.toContain('First write');
});

test('a master without automatic failover that shuts down is not called killed', () => {
  const run = healthy(UNMONITORED).give({ type: 'node.shutdown', node: A }).to(5_000);

  expect(marksOf(timelineOf(run))).toContain('A exited');
});
