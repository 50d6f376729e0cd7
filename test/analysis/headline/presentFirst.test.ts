/** The headline's and EXPLAIN's sentences about outages, unsafe writes and unsafe states. */
import { beforeAll, describe, expect, test } from 'vitest';
import { withoutMeasurements } from '../../../src/analysis/headline/headline.ts';
import { toneOf } from '../../../src/analysis/headline/toneOf.ts';
import { lengthUs, outcomeOf } from '../../../src/analysis/outcome.ts';
import { formatDuration } from '../../../src/charts/time/formatTime.ts';
import { expandSetup } from '../../../src/formats/setup/expandSetup.ts';
import { translatorFor } from '../../../src/i18n/translate.ts';
import { SCENARIO_GROUPS } from '../../../src/scenarios/scenarioGroups.ts';
import { SENTINEL_SETUP, STANDALONE_SETUP } from '../../../src/scenarios/watched.ts';
import { explainWords } from '../../../src/sentences/explainWords.ts';
import { castOf, formatHeadline } from '../../../src/sentences/headline/headlineWords.ts';
import { pageHeadline } from '../../../tools/sentences/presentChecks.ts';
import { Scene } from '../../../tools/sentences/Scene.ts';
import { haltSwarm } from '../../../tools/simulation/haltSwarm.ts';
import { ObservedRun } from '../../support/observedRun.ts';
import { partition, restart } from '../../support/overviewOf.ts';
import { startWords } from '../../support/startWords.ts';

beforeAll(startWords);

const PLAIN = {
  topology: STANDALONE_SETUP.topology,
  config: { ...STANDALONE_SETUP.config, 'cluster-enabled': 'no' },
};
const IDLE = { workload: { clients: 0 } };

function sceneOf({ world, sink }: ObservedRun): Scene {
  const given = [{ atUs: 0, input: { type: 'node.kill', node: 0 } } as const];
  return new Scene(world.shared.setup, { world, events: sink.events, given });
}

function textOf(run: ObservedRun): string {
  return pageHeadline(sceneOf(run));
}

function warningsOf(run: ObservedRun): readonly string[] {
  return explainWords(sceneOf(run), null, translatorFor('en')).causes.map(({ title }) => title);
}

/** Returns the headlines of a built-in scenario at these seconds. */
function scenarioTexts(wanted: string, ...seconds: readonly number[]): readonly string[] {
  const all = SCENARIO_GROUPS.flatMap(({ scenarios }) => scenarios);
  const { setup: given, inputs } = all.find(({ name }) => name === wanted)!.choices[0]!;
  const setup = 'processes' in given ? given : expandSetup(given);
  const moments = seconds.map((second) => second * 1_000_000);
  return Array.from(haltSwarm({ setup, inputs }, moments), (halt) =>
    pageHeadline(new Scene(setup, halt)),
  );
}

describe('an outage', () => {
  test('leads the phases of a failover, and is summed up with CLUSTERDOWN afterwards', () => {
    const run = new ObservedRun().to(5_000).kill(0);

    expect(textOf(run.to(6_200))).toBe(
      'Writes to slots 0–5460 have been failing for 1.20 s. A is down. The other nodes wait 2 s for a reply before they suspect it.',
    );
    const { summary } = run.to(12_000);
    const { outages } = summary.availability;
    const [own] = outages;
    const allDownUs =
      summary.failovers[0]!.wonAtUs - Math.max(...outages.map(({ fromUs }) => fromUs));
    const [, length = '', ms = ''] =
      /for (.+?)\. The whole cluster was down for (\d+) ms/.exec(textOf(run)) ?? [];
    expect(length).toBe(formatDuration(lengthUs(own ?? null)));
    expect(Math.abs(Number(ms) * 1_000 - allDownUs)).toBeLessThan(2_000);
  });

  test('is reported without clients, and after a kill during the startup', () => {
    const run = new ObservedRun(IDLE).to(100);
    expect(textOf(run)).toBe('The nodes are starting, so some or all writes would still fail.');
    expect(toneOf(run.summary)).toBe('neutral');

    expect(textOf(run.kill(0).to(1_100))).toMatch(
      /^Writes to slots 0–5460 have been unavailable for 1.00 s/,
    );
    const { outage } = outcomeOf(run.to(12_000).summary);
    expect(textOf(run)).toContain(`unavailable for ${formatDuration(lengthUs(outage))}.`);
  });

  test('names every master that is down', () => {
    const run = new ObservedRun().to(5_000).kill(0).kill(1).to(15_000);

    expect(textOf(run)).toMatch(
      /^Writes to 2 shards have been failing for 10.0 s\. A and B are down\./,
    );
  });

  test('keeps its length after a heal, behind the lost writes', () => {
    const run = new ObservedRun()
      .to(5_000)
      .give(partition([0]))
      .to(11_000);
    const { outage, lost } = outcomeOf(
      run.give({ type: 'link.heal', fault: 'all' }).to(16_000).summary,
    );

    expect(textOf(run)).toMatch(
      new RegExp(`^${lost} acknowledged writes were lost\\. A has learned`),
    );
    expect(textOf(run)).toContain(`failed for ${formatDuration(lengthUs(outage))}.`);
  });

  test('of clients with a fixed address hides behind no finished failover', () => {
    expect(scenarioTexts('splitWriters', 34)[0]).toMatch(
      /^Writes have been failing for 1\.\d\d s\. A rejects writes: it is now a replica, but clients that know only its address/,
    );
  });

  test('that stops only new connections says so', () => {
    const run = new ObservedRun(PLAIN).to(2_000).type(0, 'CONFIG SET maxclients 1');

    expect(textOf(run.to(3_500))).toMatch(
      /^Requests on new connections have been failing for 1.50 s\. A has reached maxclients\. Existing/,
    );
  });

  test('is judged by reads if the clients only read, but failing writes are still reported', () => {
    const reading = { ...PLAIN, workload: { readPercent: 100 } };
    const run = new ObservedRun(reading).to(2_000).type(0, 'CONFIG SET min-replicas-to-write 3');

    expect(textOf(run.to(3_000))).toMatch(
      /^Writes would fail now\. A rejects writes: min-replicas/,
    );
    expect(textOf(run.kill(0).kill(1).kill(2).to(4_000))).toMatch(
      /^Reads have been failing for 1.00 s/,
    );
  });

  test('is announced once, although its length changes', () => {
    const run = new ObservedRun().to(5_000).kill(0);
    const stageAt = (ms: number): string => {
      const { headline, summary, nodes } = sceneOf(run.to(ms));
      return formatHeadline(
        withoutMeasurements(headline),
        castOf(summary, nodes),
        translatorFor('en'),
      );
    };
    const [first, second, third] = [5_300, 6_500, 7_900].map(stageAt);

    expect(second).toBe(first);
    expect(third).not.toBe(first);
  });
});

describe('an unsafe state', () => {
  test('follows the failover that lost writes', () => {
    const run = new ObservedRun().to(5_000).give({ type: 'replication.delay', delayUs: 500_000 });

    expect(textOf(run.to(7_000).kill(0).to(14_000))).toMatch(
      /^\d+ acknowledged writes were lost\. A\/1 replaced A as master\. A\/1 has no replica/,
    );
  });

  test('follows from promoting a replica by hand and restarting the old master', () => {
    const run = new ObservedRun(PLAIN).to(3_000).kill(0).type(1, 'REPLICAOF NO ONE');
    expect(textOf(run.to(5_000))).toContain(
      'A/2 still replicates from the old master A, not from A/1.',
    );

    const warnings = [
      'Split brain: A and A/1 act as masters for the same keys.',
      'A/2 was wiped by a full sync from A, which had restarted empty.',
    ];
    expect(textOf(run.give(restart(0)).to(9_000))).toContain(warnings.join(' '));
    expect(textOf(run)).not.toContain('are up');
    expect(warningsOf(run)).toEqual(warnings);
    expect(toneOf(run.summary)).not.toBe('safe');
  });

  test('is a replica that has rejected writes, even after the error has ended', () => {
    const run = new ObservedRun(PLAIN).to(8_000);
    run.type(1, 'CONFIG SET maxmemory 1 replica-ignore-maxmemory no');
    run.to(9_000).type(1, 'CONFIG SET maxmemory 0');
    const warning = 'A/1 has rejected replicated writes. A failover to it would lose them.';

    expect(textOf(run.to(10_000))).toContain(warning);
    expect(warningsOf(run)).toEqual([warning]);
    expect(toneOf(run.summary)).not.toBe('safe');
  });

  test('is not reported for a master that restarts with its data', () => {
    const config = { ...PLAIN.config, appendonly: 'yes', appendfsync: 'always' };
    const run = new ObservedRun({ ...PLAIN, config }).to(3_000).kill(0);

    expect(run.give(restart(0)).to(8_000).summary.hazards).toBeUndefined();
    expect(toneOf(run.summary)).toBe('safe');
  });

  test('is reported without clients if no Sentinel is reachable', () => {
    const run = new ObservedRun({ ...PLAIN, topology: SENTINEL_SETUP.topology, ...IDLE }).to(3_000);
    const warning = 'Clients cannot reach any Sentinel to look up the master.';
    run.give({ type: 'link.cut', from: [3, 4, 5], to: [], ways: 'both', clients: true }).to(3_500);

    expect(textOf(run).startsWith(warning)).toBe(true);
    expect(warningsOf(run)).toContain(warning);
  });

  test('is reported without clients if no replica can be promoted', () => {
    const run = new ObservedRun(IDLE)
      .to(5_000)
      .type(3, 'CONFIG SET cluster-replica-no-failover yes');
    const warning =
      'A cannot fail over right now. A/1 cannot be promoted: its cluster-replica-no-failover is yes.';

    expect(textOf(run.to(6_000)).startsWith(warning)).toBe(true);
    expect(warningsOf(run)).toEqual([warning]);
  });
});

test('a blocked failover names the masters that have no vote', () => {
  const run = new ObservedRun({ ...IDLE, config: { 'cluster-allow-replica-migration': 'no' } }).to(
    5_000,
  );
  for (const node of [0, 1, 2, 3, 4, 5]) run.type(node, 'CLUSTER DELSLOTSRANGE 5461 16383');
  run.to(5_050).type(0, 'CLUSTER ADDSLOTSRANGE 5461 16383').to(10_000).kill(0).to(15_000);

  expect(textOf(run)).toContain(
    'a majority of the masters that own slots (1), and only 0 can vote. B and C own no slots, so they have no vote.',
  );
});

test('a paused replica and its lag matter more than a slow link', () => {
  const slow = { type: 'link.slow', from: [3], to: [0, 1, 2, 4, 5], addedUs: 100_000 } as const;
  const run = new ObservedRun().to(5_000).give(slow).to(6_000);

  expect(textOf(run.give({ type: 'node.pause', node: 3 }).to(9_000))).toMatch(
    /Replica A\/1 is paused \(SIGSTOP\)\. A\/1 is 3\.\d\d s \([\d.]+ KiB\) behind A\.$/,
  );
});

test('a later fault is reported beside a finished failover', () => {
  const run = new ObservedRun().to(5_000).kill(0).to(11_000).kill(4).to(11_500);

  expect(textOf(run)).toContain('A/1 replaced A as master. B/1 is down.');
});

test('a full sync over a slow link is named while it runs, and keeps its duration', () => {
  const [during, after] = scenarioTexts('slowLink', 12, 16);

  expect(during).toMatch(
    /^Writes have been .* A full sync from A to A\/1 has been running for .* network link/,
  );
  expect(after).toMatch(/The full sync from A to A\/1 took 4\.\d\d s\./);
});
