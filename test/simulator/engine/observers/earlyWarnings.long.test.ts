/**
 * Provokes the problems that can exist although no client has received an error, in live worlds
 * without simulated clients, and checks the headline and the advice.
 */
import { describe, expect, test } from 'vitest';
import { SERVER_NAMES } from '../../../../src/model/protocol/servers/serverNames.ts';
import { CLUSTER, encoded, IncidentBench, WITH_SENTINELS } from '../../../support/IncidentBench.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { sampleOf } from '../../../support/sampleOf.ts';

const HEALTHY = 'All nodes and all network links are up.';
const DEBUGGABLE = { config: { 'enable-debug-command': 'yes' } };

function adviceOf({ words }: IncidentBench): string {
  return words.causes.map(({ fix }) => fix).join(' ');
}

/** Collects the causes that appear at any time within `ms`. */
function causesWithin(bench: IncidentBench, ms: number): readonly string[] {
  const seen = Array.from({ length: ms / 100 }, () => bench.skip(100).causeIds);
  return [...new Set(seen.flat())];
}

const SATURATED = { code: 'slowCommands', severity: 'error' };

describe('a saturated node', () => {
  test('is named with KEYS, until the clients stop @costly', () => {
    const bench = new IncidentBench({ ...CLUSTER, ...DEBUGGABLE });
    bench.cli(0, 'DEBUG POPULATE 20000 k 10');

    bench.repeat(0, 'KEYS nothing*', 3, 1_800);

    expect(bench.words.state).toMatch(/^A is repeatedly blocked by KEYS, for about [\d.]+ ms/);
    expect(adviceOf(bench)).toContain('SLOWLOG GET');
    expect(bench.skip(3_000).words.state).toContain(`${HEALTHY} A was blocked for 1.80 s by KEYS`);
    expect(bench.words.causes).toEqual([]);
  });

  test.each([
    ['redis-8.8', '0.02', 3],
    ['valkey-9.1', '0.4', 1],
  ] as const)(
    'is named with another command on %s, at %s s per call',
    (server, seconds, clients) => {
      const bench = new IncidentBench({ masters: 2, server, ...DEBUGGABLE });

      bench.repeat(1, `DEBUG SLEEP ${seconds}`, clients, 3_000);

      expect(bench.words.causes).toContainEqual(expect.objectContaining(SATURATED));
      expect(bench.words.state).toMatch(/B is repeatedly blocked by DEBUG/);
    },
  );

  test('is named while it works through one long pipeline', () => {
    const bench = new IncidentBench(DEBUGGABLE);
    bench.connect(0).send(encoded('DEBUG SLEEP 0.05').repeat(60));

    expect(bench.skip(500).words.causes).toContainEqual(expect.objectContaining(SATURATED));
  });

  test('is named when ordinary commands are too many @costly', () => {
    const workload = { clients: 50, ratePerSecond: 200_000 };
    const topology = { mode: 'standalone', masters: 1, replicasPerMaster: 0 } as const;
    const run = new ObservedRun({ workload, topology, config: { 'cluster-enabled': 'no' } });

    expect(run.to(3_000).summary.load.problems).toMatchObject([{ kind: 'overload', nodes: [0] }]);
  });

  test('is not reported for one slow command, or for slow commands with long pauses', () => {
    const bench = new IncidentBench(DEBUGGABLE);
    const client = bench.connect(0);
    const seen = ['2', '0.3', '0.3', '0.3', '0.3'].flatMap((seconds) => {
      client.send(encoded(`DEBUG SLEEP ${seconds}`));
      return causesWithin(bench, Number(seconds) * 1_000 + 1_000);
    });

    expect([...new Set(seen)]).toEqual(['busy']);
  });
});

describe('a replication link that keeps dropping', () => {
  test.each(sampleOf(SERVER_NAMES, 2))(
    'names CLIENT KILL and its node from the third drop on, on %s',
    (server) => {
      for (const [node, type, name] of [
        [0, 'replica', 'A'],
        [1, 'master', 'A/1'],
      ] as const) {
        const bench = new IncidentBench({ replicas: 1, server });
        const states = [1, 2, 3].map(() => {
          bench.cli(node, `CLIENT KILL TYPE ${type}`);
          return bench.skip(3_000).words.state;
        });

        expect(states.slice(0, 2)).toEqual([HEALTHY, HEALTHY]);
        expect(states[2]).toMatch(/^A\/1 keeps losing its replication link to A: /);
        expect(states[2]).toContain(`CLIENT KILL was run on ${name}.`);
        expect(bench.skip(15_000).words.state).toBe(HEALTHY);
      }
    },
  );

  test('names repl-timeout, and stays reported between the drops', () => {
    const bench = new IncidentBench(CLUSTER);
    bench.cli(4, 'CONFIG SET repl-timeout 3');

    expect(bench.skip(40_000).words.state).toMatch(/^B\/1 keeps losing .* its repl-timeout is 3 s/);
    for (let second = 0; second < 20; second++)
      expect(bench.skip(1_000).causeIds).toEqual(['replTimeoutTooShort']);
  });

  test('names the output buffer limit', () => {
    const limit = {
      'client-output-buffer-limit': 'replica 32kb 0 0',
      'repl-backlog-size': '16384',
    };
    const bench = new IncidentBench({
      replicas: 1,
      config: { ...limit, 'repl-diskless-sync-delay': '0' },
    });
    for (let write = 0; write < 3; write++) {
      bench.cli(0, `SET k ${'x'.repeat(200_000)}`);
      bench.skip(3_000);
    }

    expect(bench.causeIds).toEqual(['repeatedOverflow']);
  });

  test('blames no command or setting if the network is the cause', () => {
    const bench = new IncidentBench({
      replicas: 1,
      config: { 'repl-timeout': '3', 'repl-ping-replica-period': '1' },
    });
    for (let cut = 0; cut < 3; cut++) {
      bench.control('CUT 7000 7001');
      bench.skip(6_000).control('HEAL');
      bench.skip(6_000);
    }

    expect(bench.causeIds).toEqual(['linkInterrupted']);
  });
});

describe('cluster bus links that keep dropping', () => {
  test('name the send buffer limit', () => {
    const config = { 'cluster-link-sendbuf-limit': '1048576' };
    const bench = new IncidentBench({ ...CLUSTER, nodeTimeoutMs: 15_000, config });
    for (let burst = 0; burst < 3; burst++) {
      bench.control('PAUSE 7004');
      bench.connect(0).send(encoded(`PUBLISH news ${'x'.repeat(1_000_000)}`).repeat(12));
      bench.run(500);
      bench.control('RESUME 7004');
      bench.skip(2_000);
    }

    expect(bench.words.state).toMatch(
      /^The cluster bus links of A keep .*cluster-link-sendbuf-limit/,
    );
  });

  test('are reported after the third failure flag', () => {
    const bench = new IncidentBench(CLUSTER);
    const seen = [1, 2, 3].map(() => {
      bench.control('CUT 7000 7001');
      bench.skip(4_000).control('HEAL');
      return bench.skip(4_000).causeIds;
    });

    expect(seen).toEqual([[], [], ['pingsUnanswered']]);
  });
});

describe('Sentinels that report different masters', () => {
  test.each(sampleOf(SERVER_NAMES, 2))(
    'are reported when each has its own master, on %s',
    (server) => {
      const bench = new IncidentBench({ ...WITH_SENTINELS, server });
      for (const node of [3, 4, 5]) bench.cli(node, 'SENTINEL REMOVE mymaster');
      for (const node of [1, 2]) bench.cli(node, 'REPLICAOF NO ONE');
      for (const node of [0, 1, 2])
        bench.cli(3 + node, `SENTINEL MONITOR mymaster 127.0.0.1 ${7_000 + node} 2`);

      const { state } = bench.skip(20_000).words;

      expect(state).toMatch(
        /^Split brain: .* The Sentinels disagree: .* different masters for mymaster \(A, A\/1, A\/2\)/,
      );
      expect(state).toContain('SENTINEL MONITOR was run on S3.');
      expect(adviceOf(bench)).toMatch(
        /monitor it as mymaster.* on every Sentinel before any other step/,
      );
    },
  );

  test('are reported when one of five monitors another server', () => {
    const sentinels = { count: 5, quorum: 3, downAfterMs: 2_000 };
    const bench = new IncidentBench({ ...WITH_SENTINELS, empty: 1, sentinels });
    const last = bench.world.ports().length - 1;
    const spare = bench.world.nodes().findLast(({ role }) => role === 'master');
    const sentinel = bench.world.nodes().findLast(({ role }) => role === 'sentinel')?.index ?? last;
    bench.cli(sentinel, 'SENTINEL REMOVE mymaster');
    bench.cli(sentinel, `SENTINEL MONITOR mymaster 127.0.0.1 ${spare?.port} 3`);

    expect(bench.skip(5_000).causeIds).toEqual(['differentMasters']);
  });
});

describe('replicas that replicate from each other', () => {
  test.each(sampleOf(SERVER_NAMES, 2))(
    'are reported with the node that still has the keys, on %s',
    (server) => {
      const bench = new IncidentBench({ ...WITH_SENTINELS, server });
      for (const key of [1, 2, 3, 4, 5]) bench.cli(0, `SET k${key} 1`);
      bench.skip(1_000).control('KILL 7000');
      bench.control('RESTART 7000 --replicaof 127.0.0.1 7001');

      expect(bench.skip(60_000).words.state).toBe(
        'Writes have been unavailable for 60.0 s. Replication forms a cycle: the nodes (A, A/1) replicate from each other, so none of them is a master. 5 acknowledged writes are at risk.',
      );
      expect(adviceOf(bench)).toMatch(
        /^Run REPLICAOF NO ONE on A\/1,.* first remove that entry from all Sentinels/,
      );

      for (const node of [3, 4, 5]) bench.cli(node, 'SENTINEL REMOVE mymaster');
      bench.cli(1, 'REPLICAOF NO ONE');
      for (const node of [0, 2]) bench.cli(node, 'REPLICAOF 127.0.0.1 7001');
      for (const node of [3, 4, 5]) bench.cli(node, 'SENTINEL MONITOR mymaster 127.0.0.1 7001 2');
      const master = bench.skip(30_000).control('MASTER') as { port: number };
      expect(bench.cli(master.port - 7_000, 'DBSIZE')).toBe(':5\r\n');
      expect(bench.causeIds).toEqual([]);
    },
  );

  test('are reported in a cycle of three, with the command that closed it', () => {
    const bench = new IncidentBench({ replicas: 3 });
    bench.cli(2, 'REPLICAOF 127.0.0.1 7001');
    bench.skip(8_000).cli(0, 'SLAVEOF 127.0.0.1 7002');

    expect(bench.skip(5_000).causeIds).toEqual(['replicationCycle']);
    expect(bench.words.state).toMatch(/\(A, A\/1, A\/2\) .* SLAVEOF was run on A\.$/);
    expect(adviceOf(bench)).not.toContain('SENTINEL');
  });
});

describe('a manual failover that timed out', () => {
  test.each(['redis-7.0', 'redis-8.8'] as const)(
    'says that the master owns no slots, on %s',
    (server) => {
      const bench = new IncidentBench({ ...CLUSTER, empty: 2, server });
      for (const node of [6, 7]) bench.cli(node, 'CLUSTER MEET 127.0.0.1 7000');
      bench.skip(4_000).cli(7, `CLUSTER REPLICATE ${bench.idOf(6)}`);
      bench.skip(4_000).cli(7, 'CLUSTER FAILOVER');

      expect(bench.skip(4_000).causeIds).toEqual([]);
      expect(bench.skip(3_000).words.state).toMatch(
        /^The manual failover of D .* timed out: D owns no slots/,
      );
      expect(adviceOf(bench)).toBe('Assign slots to D first.');

      bench.cli(7, 'CLUSTER FAILOVER TAKEOVER');
      expect(bench.skip(7_000).causeIds).toEqual([]);
    },
  );

  test.each([
    ['handoverUnanswered', ['PAUSE 7000']],
    ['handoverWithoutVotes', ['PAUSE 7001', 'PAUSE 7002']],
  ])('is explained by %s', (id, faults) => {
    const bench = new IncidentBench({ ...CLUSTER, nodeTimeoutMs: 60_000 });
    for (const fault of faults) bench.control(fault);
    bench.cli(3, 'CLUSTER FAILOVER');

    expect(bench.skip(6_000).causeIds).toEqual([id]);
  });

  test('says that the replica did not catch up with FAILOVER', () => {
    const bench = new IncidentBench({ replicas: 1 });
    bench.control('PAUSE 7001');
    bench.cli(0, 'SET k 1');
    bench.cli(0, 'FAILOVER TIMEOUT 500');
    bench.skip(1_000).control('RESUME 7001');

    expect(bench.words.state).toMatch(
      /^The manual failover of A \(FAILOVER\) timed out: the replica did not/,
    );
  });
});

test('after all addresses have changed, the advice has only commands that a Cluster accepts', () => {
  const bench = new IncidentBench({ ...CLUSTER, config: { appendonly: 'yes' } });
  const nodes = [0, 1, 2, 3, 4, 5];
  for (const node of nodes) bench.control(`KILL ${7_000 + node}`);
  for (const node of nodes) bench.control(`RESTART ${7_000 + node} AT ${7_010 + node}`);

  expect(bench.skip(15_000).causeIds).toEqual(['peersMoved', 'nothingListens']);
  expect(adviceOf(bench)).toMatch(/CLUSTER MEET.*CLUSTER REPLICATE/);
  expect(adviceOf(bench)).not.toContain('REPLICAOF');

  for (const node of nodes.slice(1)) bench.cli(0, `CLUSTER MEET 127.0.0.1 ${7_010 + node}`);
  bench.skip(30_000);
  for (const node of [0, 1, 2]) bench.cli(3 + node, `CLUSTER REPLICATE ${bench.idOf(node)}`);
  expect(bench.skip(20_000).causeIds).toEqual([]);
});

describe.each(sampleOf(SERVER_NAMES, 2))(
  'ordinary failovers on %s raise no early warning',
  (server) => {
    const ORDINARY = /^(slotsUncovered|inMinority|clientsPaused|loading)$/;
    const unusualWithin = (bench: IncidentBench, ms: number): readonly string[] =>
      causesWithin(bench, ms).filter((id) => !ORDINARY.test(id));

    test.each([
      ['Cluster', CLUSTER, 'OWNER b'],
      ['Sentinel', WITH_SENTINELS, 'MASTER'],
    ])('%s, three times in a row', (_, options, query) => {
      const bench = new IncidentBench({ ...options, server });
      for (let round = 0; round < 3; round++) {
        const { port } = bench.control(query) as { port: number };
        bench.control(`KILL ${port}`);
        expect(unusualWithin(bench, 6_000)).toEqual([]);
        bench.control(`RESTART ${port}`);
        expect(unusualWithin(bench, 12_000).filter((id) => id !== 'masterOrphaned')).toEqual([]);
      }
    });

    test('CLUSTER FAILOVER in all shards at once, and FAILOVER', () => {
      const cluster = new IncidentBench({ ...CLUSTER, server });
      const plain = new IncidentBench({ replicas: 2, server });
      for (const node of [3, 4, 5]) {
        cluster.connect(node).send(encoded('CLUSTER FAILOVER'));
        cluster.skip(300);
      }
      plain.connect(0).send(encoded('FAILOVER'));

      expect([...unusualWithin(cluster, 7_000), ...unusualWithin(plain, 3_000)]).toEqual([]);
    });
  },
);
