import { describe, expect, test } from 'vitest';
import { listFieldMetrics } from '../../../../../src/analysis/runs/experiments/checkMetrics.ts';
import { numericFieldsOf } from '../../../../../src/analysis/runs/experiments/probes/fieldMeter.ts';
import { METRIC_NAMES } from '../../../../../src/model/formats/questions/metrics.ts';
import { SERVER_NAMES } from '../../../../../src/model/protocol/servers/serverNames.ts';
import { engineApi } from '../../../../../src/simulator/engine/engineApi.ts';
import { writeObserver } from '../../../../../src/simulator/engine/clients/writeObserver.ts';
import { writeIn } from '../../../../../src/simulator/engine/keyspace/workloadValues.ts';
import { ProbeBench } from '../../../../support/ProbeBench.ts';

const { observers } = engineApi;
const LIGHT = 'clients 1; rate 2; reads 0';
const READING = 'read-from replicas; keys 50; rate 200';

test('measuring every metric changes neither the state nor the trace of a run @costly', () => {
  const faults = ['0 cut A from all', '6 kill B/1'];
  const all = [...METRIC_NAMES, ...listFieldMetrics('info'), ...listFieldMetrics('clusterInfo')];
  const [plain, probed] = [[], all].map((metrics) => {
    const run = new ProbeBench({ settings: `${READING}; rate 20`, faults, metrics }).run(8);
    run.probe.endWindow();
    run.run(2).read('lostKeysPercent');
    return [engineApi.hashWorld(run.sandbox.world), run.sandbox.eventsFrom(0)];
  });

  expect(probed).toEqual(plain);
});

test('a run has only the costly metrics that its plan asks for', () => {
  const run = new ProbeBench({ settings: LIGHT, metrics: ['busBytesPerSecond'] }).run(1);

  const { probed = {} } = run.probe.read(run.sandbox.summarize());

  expect(Object.keys(probed)).toEqual(['availabilityPercent', 'busBytesPerSecond']);
});

test('the end of the window freezes the availability, but not the losses', () => {
  const settings = `replicas 0; ${LIGHT}; keys 300`;
  const metrics = ['lostKeysPercent'] as const;
  const run = new ProbeBench({ settings, faults: ['3 kill A'], metrics }).run(2);

  run.probe.endWindow();
  run.run(5);

  expect(run.read('availabilityPercent')).toBe(100);
  expect(run.read('lostKeysPercent')).toBeGreaterThan(25);
});

describe('availabilityPercent', () => {
  test.each([1, 2, 3])(
    'is the share of the moments without an unavailable shard, seed %i',
    (seed) => {
      const faults = ['0..3 kill A', '1..4 kill B/1', '9..12 pause C', '14..16 resume C'];
      const run = new ProbeBench({ settings: 'rate 100', faults, metrics: [], seed });
      let available = 0;

      run.run(25, 10_000, () => {
        const { writes, outages } = observers.availability(run.sandbox.world);
        available += Number(writes.length === 0 && outages.every(({ isOver }) => isOver));
      });

      expect(available).toBeLessThan(2_300);
      expect(Math.abs(run.read('availabilityPercent') - available / 25)).toBeLessThan(1);
    },
  );

  test('includes the outages that a long run no longer keeps', () => {
    const settings = 'mode replication; replicas 0; clients 1; rate 1';
    const run = new ProbeBench({ settings, metrics: [] });

    for (let second = 0; second < 1_200; second++) {
      run.sandbox.apply({ type: 'node.pause', node: 0 });
      run.run(0.25, 250_000).sandbox.apply({ type: 'node.resume', node: 0 });
      run.run(0.75, 750_000).probe.sample();
    }

    expect(observers.availability(run.sandbox.world).completeFromUs).toBeGreaterThan(0);
    expect(run.read('availabilityPercent')).toBeCloseTo(75, 0);
  });
});

describe('the traffic of the cluster bus', () => {
  const metrics = ['busMessagesPerSecond', 'busBytesPerSecond'] as const;

  test('equals the growth of the counters in CLUSTER INFO', () => {
    const run = new ProbeBench({ settings: `server valkey-9.1; ${LIGHT}`, metrics });
    const count = (): number[] =>
      ['messages', 'bytes'].map((what) => run.sumOf('CLUSTER INFO', `cluster_stats_${what}_sent`));
    const before = count();

    run.run(20);

    for (const [at, after] of count().entries()) {
      const perSecond = (after - (before[at] as number)) / 6 / 20;
      expect(run.read(metrics[at] as (typeof metrics)[0]) / perSecond).toBeCloseTo(1, 2);
    }
  });

  test('is not distorted by a restart, which resets the counters', () => {
    const [steady = 0, restarted = 0] = [[], ['20 kill B/1', '20.5 restart B/1']].map((faults) =>
      new ProbeBench({ settings: LIGHT, faults, metrics }).run(40).read('busMessagesPerSecond'),
    );

    expect(restarted / steady).toBeCloseTo(1, 1);
  });
});

describe('convergenceS', () => {
  /** The ID, the failure flag and the slots of each line of CLUSTER NODES. */
  const viewOf = (run: ProbeBench, node: number): string =>
    observers
      .inspectNode(run.sandbox.world, node, 'clusterNodes')
      .text.trim()
      .split('\n')
      .map((line) => line.split(' '))
      .map(([id, , flags = '', ...rest]) => [id, /fail\??/.exec(flags), rest.slice(5)].join())
      .toSorted()
      .join('\n');

  test.each([
    ['a failover', ['0 kill A'], 0],
    ['a failed replica', ['0 kill A/1'], 0],
    ['a restart', ['0 kill A', '8 restart A'], 8],
    ['a healed partition', ['0 cut A, B/1 from all', '8 heal'], 8],
    ['a manual failover', ['0 A/1> CLUSTER FAILOVER'], 0],
  ])('after %s is when the replies to CLUSTER NODES last changed', (_, faults, lastS) => {
    const run = new ProbeBench({ settings: LIGHT, faults, metrics: ['convergenceS'] });
    let views: readonly string[] = [];
    let changedUs = 0;

    run.run(16, 10_000, () => {
      const now = run.nodes.map((node) => viewOf(run, node));
      if (now.join() !== views.join()) changedUs = run.sandbox.nowUs;
      views = now;
    });

    expect(new Set(views).size).toBe(1);
    expect(run.read('convergenceS')).toBeCloseTo((changedUs - run.faultUs) / 1e6 - lastS, 1);
  });

  test('does not depend on whether the views converge before the window ends', () => {
    const [early, late] = [1, 10].map((seconds) =>
      new ProbeBench({ settings: LIGHT, faults: ['0 kill A'], metrics: ['convergenceS'] })
        .run(seconds)
        .read('convergenceS'),
    );

    expect(early).toBe(late);
  });

  test.each([
    [[], 0],
    [['0 cut A from all'], Infinity],
  ])('after the faults %j is %d', (faults, seconds) => {
    const run = new ProbeBench({ settings: LIGHT, faults, metrics: ['convergenceS'] }).run(8);

    expect(run.read('convergenceS')).toBe(seconds);
  });
});

describe('stale reads', () => {
  const metrics = ['staleReadPercent', 'p99StalenessMs'] as const;

  /** Judges each read by the replies alone, which is possible because one client has one command in flight. */
  function judgeReplies(play: () => ProbeBench) {
    const original = writeObserver.current;
    const acks = new Map<number, { write: number; atUs: number }[]>();
    const reads: { atUs: number; ageMs: number | null }[] = [];
    writeObserver.current = {
      ...original,
      acked(world, write, key) {
        acks.set(key, [...(acks.get(key) ?? []), { write, atUs: world.nowUs }]);
        original.acked(world, write, key);
      },
      read(world, key, expected, value, endpoint) {
        const all = acks.get(key) ?? [];
        const returned = value === null ? 0 : writeIn(key, value);
        const next = all[all.findIndex(({ write }) => write === returned) + 1];
        reads.push({ atUs: world.nowUs, ageMs: next ? (world.nowUs - next.atUs) / 1e3 : null });
        original.read(world, key, expected, value, endpoint);
      },
    };
    try {
      const run = play();
      return { run, reads: reads.filter(({ atUs }) => atUs > run.faultUs) };
    } finally {
      writeObserver.current = original;
    }
  }

  test.each([50, 400, 1_500])(
    'agree with the replies at a replication delay of %i ms',
    (delayMs) => {
      const settings = `${READING}; clients 1; replication-delay ${delayMs}`;

      const { run, reads } = judgeReplies(() => new ProbeBench({ settings, metrics }).run(10));

      const ages = reads.flatMap(({ ageMs }) => ageMs ?? []).toSorted((a, b) => a - b);
      const p99 = ages[Math.ceil(0.99 * ages.length) - 1] ?? NaN;
      expect(run.read('staleReadPercent')).toBeCloseTo((100 * ages.length) / reads.length, 6);
      expect(run.read('p99StalenessMs') / p99).toBeCloseTo(1, 2);
      expect(p99 / delayMs).toBeCloseTo(1, 0);
    },
  );

  test.each([
    ['', 0],
    ['reads 0', NaN],
  ])('with the settings "%s" are %d', (settings, value) => {
    const run = new ProbeBench({ settings, metrics }).run(2);

    expect(metrics.map((metric) => run.read(metric))).toEqual([value, value]);
  });
});

describe('replicationLagMs', () => {
  const metrics = ['replicationLagMs'] as const;

  test.each([200, 2_000])('is close to a replication delay of %i ms', (delayMs) => {
    const run = new ProbeBench({ settings: `replication-delay ${delayMs}`, metrics }).run(10);

    expect(run.read('replicationLagMs') / delayMs).toBeCloseTo(1, 1);
  });

  test('is within a second of the time for which a replica was cut off', () => {
    const run = new ProbeBench({ faults: ['0 cut A/1 from A'], metrics }).run(5);

    expect(run.read('replicationLagMs')).toBeCloseTo(5_000, -3);
  });

  test('counts from its start for a replica that has restarted empty', () => {
    const settings = 'mode replication; repl-diskless-sync-delay 3';
    const run = new ProbeBench({ settings, faults: ['0 kill A/1', '1 restart A/1'], metrics });

    expect(run.run(10).read('replicationLagMs')).toBeLessThan(4_500);
  });
});

test('fullSyncs equals the growth of sync_full in INFO', () => {
  const faults = [
    '0 kill A/1',
    '0 kill B/1',
    '1 restart A/1 as redis-7.0 without data',
    '2 restart B/1',
  ];
  const run = new ProbeBench({ settings: LIGHT, faults, metrics: ['fullSyncs'] });
  const before = run.sumOf('INFO', 'sync_full');

  run.run(10);

  expect(run.read('fullSyncs')).toBe(run.sumOf('INFO', 'sync_full') - before);
  expect(run.read('fullSyncs')).toBe(1);
});

describe('lostKeysPercent', () => {
  const metrics = ['lostKeysPercent'] as const;
  const sizeOf = (run: ProbeBench, node: number): number =>
    Number(/\d+/.exec(run.ask(node, 'DBSIZE')));

  test.each([
    ['stays down', ['0 kill A']],
    ['restarts empty, although the clients write its keys again', ['0 kill A', '1 restart A']],
  ])('is the DBSIZE of a master that %s', (_, faults) => {
    const run = new ProbeBench({ settings: 'replicas 0; save ""; keys 300', faults, metrics });
    const [a = 0, b = 0, c = 0] = run.nodes.map((node) => sizeOf(run, node));

    expect(Math.abs(run.run(15).read('lostKeysPercent') - (100 * a) / (a + b + c))).toBeLessThan(
      0.5,
    );
  });

  test.each(['0 kill A', '0 A/1> CLUSTER FAILOVER'])('is 0 after %s', (fault) => {
    const run = new ProbeBench({ settings: `${LIGHT}; keys 300`, faults: [fault], metrics });

    expect(run.run(15).read('lostKeysPercent')).toBe(0);
  });

  test('is 100 if a master restarts empty and its replicas copy it', () => {
    const settings = `mode sentinel; save ""; ${LIGHT}; keys 300`;
    const run = new ProbeBench({ settings, faults: ['0 kill A', '0.1 restart A'], metrics });

    expect(run.run(15).read('lostKeysPercent')).toBe(100);
  });
});

describe('a field of INFO or CLUSTER INFO', () => {
  test('is the mean over the running servers that report it', () => {
    const metrics = [
      'info.connected_slaves',
      'info.slave_priority',
      'clusterInfo.cluster_known_nodes',
      'clusterInfo.cluster_stats_messages_auth-req_sent',
      'clusterInfo.cluster_stats_bytes_sent',
    ] as const;

    const run = new ProbeBench({ settings: LIGHT, faults: ['0 kill A'], metrics }).run(8);

    const requests = run.sumOf('CLUSTER INFO', 'cluster_stats_messages_auth-req_sent');
    expect(requests).toBeGreaterThan(0);
    expect(metrics.map((metric) => run.read(metric))).toEqual([2 / 5, 100, 6, requests / 5, NaN]);
  });

  test.each(SERVER_NAMES)('of %s is in the list of fields', (server) => {
    const settings = `server ${server}; ${LIGHT}; appendonly yes; min-replicas-to-write 1`;
    const run = new ProbeBench({ settings, faults: ['0 kill A'], metrics: [] }).run(1);

    const unlisted = (['info', 'clusterInfo'] as const).flatMap((command) =>
      observers
        .infoReplies(run.sandbox.world, command)
        .flatMap((reply) => [...numericFieldsOf(reply).keys()])
        .filter((field) => !listFieldMetrics(command).some((one) => one === `${command}.${field}`)),
    );

    // These two are hexadecimal, and only look numeric while they are zero.
    expect(new Set(unlisted)).toEqual(new Set(['redis_git_sha1', 'master_replid2']));
  });
});
