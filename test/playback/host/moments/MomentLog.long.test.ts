import { expect, test } from 'vitest';
import { LAB_RECIPES } from '../../../../src/content/scenarios/labRecipes.ts';
import { SECOND_US as S } from '../../../../src/model/base/timeUnits.ts';
import { labSetup } from '../../../../src/model/formats/setup/labSetup.ts';
import { failoversOf } from '../../../../src/model/protocol/failover/episodeSources.ts';
import type { TraceEvent } from '../../../../src/model/protocol/Trace.ts';
import { Run } from '../../../../src/playback/host/Run.ts';
import { WHOLE_EVENTS_MAX } from '../../../../src/playback/host/trace/EventList.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import '../../../../src/simulator/lab/register.ts';
import { drawRun } from '../../../../tools/simulation/draw/drawRun.ts';
import { listInputs } from '../../../../tools/simulation/RunPlan.ts';
import { DEFAULT_RUN } from '../../../support/defaultRun.ts';
import { HostBench } from '../../../support/hostBench.ts';
import { briefly, momentsOf } from '../../../support/momentsOf.ts';
import { runOf } from '../../../support/pairs/pairBench.ts';
import { IS_SWEEP, SAMPLE_SEED } from '../../../support/sampleOf.ts';

const FAILOVER = ['suspicion A', 'fail A', 'election A', 'promotion A', 'recovery A'];
const KILL_A = { type: 'node.kill', node: 0 } as const;

function openAt(settings: string, faults: readonly string[], atUs: number): HostBench {
  const bench = new HostBench(engineApi);
  const { setup, inputs } = runOf(faults, settings);
  bench.get('run.open', { setup, inputs, atUs });
  return bench;
}

test.each([
  [
    'a killed master',
    '',
    ['5 kill A', '20 restart A'],
    ['fault A', ...FAILOVER, 'heal A', 'sync A'],
  ],
  [
    'a partition, in which the minority suspects the other masters',
    '',
    ['5 isolate A', '20 heal'],
    ['fault A', ...FAILOVER, 'heal', 'sync A', 'loss A'],
  ],
  ['a killed replica', '', ['5 kill A/1'], ['fault A/1']],
  ['a rejected fault', '', ['5 resume B'], []],
  [
    'a manual failover',
    '',
    ['5 A/1> CLUSTER FAILOVER'],
    ['command A/1', 'election A', 'promotion A', 'sync A'],
  ],
  ['Sentinel', 'mode sentinel; replicas 1', ['5 kill A'], ['fault A', ...FAILOVER]],
  [
    'SENTINEL FAILOVER, which needs no election',
    'mode sentinel; replicas 1',
    ['5 S1> SENTINEL FAILOVER mymaster'],
    ['command S1', 'promotion A', 'sync A', 'loss A'],
  ],
  [
    'a promotion by hand',
    'mode replication',
    ['5 kill A', '10 A/1> REPLICAOF NO ONE'],
    ['fault A', 'promotion A', 'command A/1', 'recovery A'],
  ],
])('the moments of %s', (_, settings, faults, expected) => {
  expect(briefly(momentsOf(settings, faults))).toEqual(expected);
});

test.each(['', 'mode sentinel'])('with "%s", the moments agree with the episode', (settings) => {
  const bench = openAt(settings, ['5 kill A'], 20 * S);
  const moments = bench.get('run.moments', null);
  const [episode] = bench.get('run.attach', null).summary.episodes;
  const find = (kind: string) => moments.find((one) => one.kind === kind);

  const ends = episode?.phases.map(({ endUs }) => endUs);
  for (const kind of ['suspicion', 'fail', 'promotion']) expect(ends).toContain(find(kind)?.atUs);
  const { fromUs = 0, toUs = 0 } = episode?.outage ?? {};
  expect(find('recovery')).toMatchObject({ master: 'A', outageUs: toUs - fromUs });
});

test('at the recovery, the clients of every shard are served', () => {
  const recovery = momentsOf('', ['5 isolate A']).find(({ kind }) => kind === 'recovery');
  const bench = openAt('', ['5 isolate A'], recovery?.atUs ?? 0);
  const { outages } = bench.get('run.attach', null).summary.availability;

  expect(outages.map(({ isOver }) => isOver)).toEqual([true, true, true]);
});

test('an election that is lost promotes no replica, and is not listed for ever', () => {
  const faults = ['5 kill A', '8.3 cut A/1 from C'];
  const moments = briefly(momentsOf('rate 5; cluster-replica-validity-factor 0', faults, 70));

  expect(moments.filter((one) => one === 'election A')).toHaveLength(5);
  expect(moments).not.toContain('promotion A');
});

test('one action on many nodes is one moment, and each failed master has its own @costly', () => {
  const bench = openAt('masters 40; replicas 1; rate 50', [], 5 * S);
  bench.get(
    'input.giveAll',
    [0, 1, 2].map((node) => ({ ...KILL_A, node })),
  );
  bench.get('transport.seek', { atUs: 12 * S });
  const moments = bench.get('run.moments', null);
  const subjectsOf = (kind: string) =>
    moments.flatMap((one) => (one.kind === kind ? one.subject : [])).toSorted();

  expect(moments[1]).toMatchObject({ kind: 'fault', subject: '', nodes: { length: 3 } });
  for (const kind of ['suspicion', 'fail']) expect(subjectsOf(kind)).toEqual(moments[1]?.nodes);
});

test('a line in a lab is a moment when it has ended, and its kill is a fault', () => {
  const type = (atS: number, text: string) =>
    ({ atUs: atS * S, input: { type: 'terminal.type', terminal: 1, text } }) as const;
  const inputs = [
    type(0, LAB_RECIPES.cluster),
    type(20, 'sleep 2'),
    type(30, 'redis-cli -p 7000 shutdown nosave'),
  ];
  const position = { setup: labSetup(), inputs, atUs: 45 * S };
  const moments = new HostBench(engineApi).get('run.moments', position);

  expect(moments.find(({ kind, nth }) => kind === 'command' && nth === 2)?.atUs).toBeCloseTo(
    22 * S,
    -4,
  );
  expect(briefly(moments.filter(({ atUs }) => atUs === 0 || atUs >= 30 * S))).toEqual([
    'fault 7000',
    'command',
    ...['suspicion', 'fail', 'election', 'promotion'].map((kind) => `${kind} 7000`),
  ]);
});

test('a migration of many slots is one moment', () => {
  const bench = openAt('', [], 3 * S);
  const operation = { kind: 'moveSlots', master: 1, ranges: [[0, 19]] } as const;
  bench.get('input.give', { type: 'operation.start', operation });
  bench.get('transport.seek', { atUs: 15 * S });

  expect(bench.get('run.moments', null).slice(1)).toMatchObject([
    { kind: 'change', subject: 'B' },
    { kind: 'migration', nodes: ['A', 'B'] },
  ]);
});

test('the nodes of a pasted deployment have the names from its files', () => {
  const processes = DEFAULT_RUN.processes.map((one, at) => ({ ...one, label: `redis-${at}` }));
  const inputs = [{ atUs: 3 * S, input: KILL_A }];
  const position = { setup: { ...DEFAULT_RUN, processes }, inputs, atUs: 10 * S };
  const moments = new HostBench(engineApi).get('run.moments', position);

  expect(moments[5]).toMatchObject({ subject: 'redis-0', nodes: ['redis-0', 'redis-3'] });
});

test('a new branch has the moments before its fork, and then its own', () => {
  const bench = openAt('', ['5 kill A'], 15 * S);
  const suspicion = bench.get('run.moments', null)[2];
  bench.get('transport.seek', { atUs: suspicion?.atUs ?? 0 });
  bench.get('input.give', { type: 'node.kill', node: 3 });
  bench.get('transport.seek', { atUs: 15 * S });
  bench.wait(200);

  const moments = bench.get('run.moments', null);
  expect(briefly(moments)).toEqual(['fault A', 'suspicion A', 'fault A/1', 'fail A']);
  expect(bench.events('moments').at(-1)).toEqual(moments);
});

test('moments outlast the trace events that a long run drops', () => {
  const run = new Run(engineApi, DEFAULT_RUN, [{ atUs: 5 * S, input: KILL_A }]);
  run.advance(15 * S, Infinity);
  const { trace } = run.branch;
  const event = { atUs: 15 * S, node: 0, kind: 'node.met', cause: -1, facts: {} } as const;
  const from = trace.nextSeq;
  run.sink.events = Array.from({ length: WHOLE_EVENTS_MAX }, (_, at): TraceEvent => ({
    ...event,
    seq: from + at,
  }));
  run.advance(15 * S, 1);

  expect(trace.droppedBefore).toBeGreaterThan(from);
  expect(briefly(run.cursor.listMoments())).toEqual(['fault A', ...FAILOVER]);
});

test('a look-ahead finds the moments that then happen, and leaves the run unchanged', () => {
  const bench = openAt('', ['5 kill A'], 6 * S);
  const hash = bench.get('run.hash', null);
  const { moments } = bench.get('run.momentsAhead', { count: 12 });

  expect(bench.get('run.hash', null)).toBe(hash);
  expect(briefly(bench.get('run.moments', null))).toEqual(['fault A']);
  expect(briefly(moments)).toEqual(['fault A', ...FAILOVER]);
  bench.get('transport.runUntil', { kind: 'moment', atMostUs: 60 * S });
  bench.wait(500);
  expect(bench.get('run.attach', null).nowUs).toBe(moments[2]?.atUs);
  bench.get('transport.seek', { atUs: 5.5 * S });
  expect(bench.get('run.momentsAhead', { count: 12 }).moments).toEqual(moments);
});

const SEEDS = Array.from({ length: IS_SWEEP ? 80 : 8 }, (_, at) => SAMPLE_SEED * 1_000 + at);

test.each(SEEDS)(
  'in random run %i, no moment changes with time, rewinds or forks @costly',
  (seed) => {
    const plan = drawRun(seed);
    // The simulation loop uses more consoles than the page has.
    const inputs = listInputs(plan).map(({ atUs, input }) => ({
      atUs,
      input: 'console' in input ? { ...input, console: input.console % 16 } : input,
    }));
    const endUs = Math.min(60 * S, (inputs.at(-1)?.atUs ?? 0) + 10 * S);
    const bench = new HostBench(engineApi);
    const all = bench.get('run.moments', { setup: plan.setup, inputs, atUs: endUs });
    bench.get('run.open', { setup: plan.setup, inputs, atUs: 0 });

    for (const atUs of new Set(all.flatMap((one) => [Math.max(0, one.atUs - 1), one.atUs]))) {
      bench.get('transport.seek', { atUs });
      expect(bench.get('run.moments', null)).toEqual(all.filter((one) => one.atUs <= atUs));
    }
    const forkUs = all[all.length >> 1]?.atUs ?? 0;
    bench.get('run.again', { atUs: forkUs, inputs: inputs.filter(({ atUs }) => atUs >= forkUs) });
    bench.get('transport.seek', { atUs: endUs });
    expect(bench.get('run.moments', null)).toEqual(all);

    const promotionsUs = all.flatMap(({ kind, atUs }) => (kind === 'promotion' ? atUs : []));
    const won = failoversOf(bench.get('run.attach', null).summary).filter(
      (one) => one.wonAtUs >= 0,
    );
    expect(promotionsUs).toEqual(expect.arrayContaining(won.map(({ wonAtUs }) => wonAtUs)));
  },
);
