/**
 * Tests looking ahead, playing in segments and restarting, on which lessons and slow motion are
 * built.
 */
import { beforeEach, expect, test } from 'vitest';
import { SECOND_US as S } from '../../../../src/model/base/timeUnits.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import type { Claim } from '../../../../src/model/protocol/claims/Claim.ts';
import { DEFAULT_RUN } from '../../../support/defaultRun.ts';
import { HostBench } from '../../../support/hostBench.ts';
import { failoversOf } from '../../../../src/model/protocol/failover/episodeSources.ts';

const FAULT_US = 8 * S;
let bench: HostBench;
const transport = () => bench.host.session?.transport;
const look = (...waits: readonly Claim[]) => bench.get('run.ahead', { waits, withinUs: 60 * S });

beforeEach(() => {
  bench = new HostBench(engineApi);
  bench.get('run.open', { setup: DEFAULT_RUN, inputs: [], atUs: FAULT_US });
});

test('each claim is found after the previous one, at the time when the run later reaches it', () => {
  bench.get('input.give', { type: 'node.kill', node: 0 });
  const hash = bench.get('run.hash', null);
  const { foundUs, summary, nowUs } = look(
    { event: 'node.pfail' },
    { event: 'node.fail', facts: { subject: 'A' } },
    { event: 'failover.started', node: 'A/1' },
    { event: 'failover.won' },
    { metric: 'lastFailoverOutageS', atLeast: 0 },
  );

  expect(foundUs).toHaveLength(5);
  expect(foundUs).toEqual(foundUs.toSorted((a, b) => a - b));
  expect(nowUs).toBe(foundUs[4]);
  expect(failoversOf(summary)[0]).toMatchObject({ outcome: 'won', winner: 3 });
  // The run has not advanced, and the page has received no future events.
  expect(bench.get('run.hash', null)).toBe(hash);
  expect(transport()).toMatchObject({ nowUs: FAULT_US, headUs: FAULT_US });
  expect(
    bench
      .events('trace')
      .flatMap(({ events }) => events)
      .every(({ atUs }) => atUs <= FAULT_US),
  ).toBe(true);
  bench.get('transport.seek', { atUs: foundUs[3] ?? 0 });
  bench.wait(200);
  expect(
    bench
      .events('trace')
      .at(-1)
      ?.events.some(({ kind }) => kind === 'failover.won'),
  ).toBe(true);
});

test('the search for a claim that never holds stops at the given limit', () => {
  const { foundUs, nowUs } = bench.get('run.ahead', {
    waits: [{ event: 'node.pfail' }],
    withinUs: 3 * S,
  });

  expect(foundUs).toEqual([]);
  expect(nowUs).toBe(FAULT_US + 3 * S);
});

test('an invalid claim is rejected with the reason', () => {
  expect(
    bench.ask('run.ahead', { waits: [{ figure: 'mood' } as never], withinUs: 1 }),
  ).toMatchObject({
    ok: false,
    error: { code: 'badClaim', text: expect.stringContaining('there is no metric mood') },
  });
});

test('each segment plays for its given screen time, and then the run continues as before @costly', () => {
  const legs = [
    { untilUs: FAULT_US + 1_600, seconds: 8 },
    { untilUs: FAULT_US + 16 * S, seconds: 4 },
  ];
  bench.get('transport.glide', { legs, stops: false });
  bench.wait(4_000);
  expect(transport()).toMatchObject({ speed: 0.0002, legsLeft: 2, playing: true });
  expect(transport()?.nowUs).toBeGreaterThanOrEqual(FAULT_US + 790);
  expect(transport()?.nowUs).toBeLessThanOrEqual(FAULT_US + 800);
  bench.wait(6_000);
  expect(transport()?.speed).toBeCloseTo(4, 1);
  bench.wait(2_500);

  expect(transport()).toMatchObject({ speed: 1, legsLeft: 0, playing: true });
});

test('pausing keeps the remaining segments, and choosing a speed discards them @costly', () => {
  const legs = [{ untilUs: FAULT_US + 1_000, seconds: 10 }];
  bench.get('transport.glide', { legs, stops: true });
  bench.wait(5_000);
  bench.get('transport.pause', null);
  bench.wait(5_000);
  bench.get('transport.play', null);
  bench.wait(1_000);
  expect(transport()?.nowUs).toBeLessThan(FAULT_US + 620);
  bench.wait(5_000);
  expect(transport()).toMatchObject({ nowUs: FAULT_US + 1_000, playing: false });

  bench.get('transport.glide', { legs: [{ untilUs: FAULT_US + S, seconds: 100 }], stops: true });
  bench.get('transport.speed', { speed: 10 });
  bench.wait(1_000);
  expect(transport()).toMatchObject({ legsLeft: 0, speed: 10, playing: true });
  expect(transport()?.nowUs).toBeGreaterThan(FAULT_US + 9 * S);
});

test('restarting from the same time creates a new branch and keeps the first', () => {
  const hash = bench.get('run.hash', null);
  bench.get('input.give', { type: 'node.kill', node: 0 });
  bench.get('transport.seek', { atUs: 12 * S });
  bench.get('run.again', {
    atUs: FAULT_US,
    inputs: [{ atUs: 9 * S, input: { type: 'node.kill', node: 1 } }],
  });
  expect(bench.get('run.hash', null)).toBe(hash);

  const { events } = look({ event: 'failover.won' });
  expect(events.find(({ kind }) => kind === 'failover.won')?.node).toBe(4);
  const branches = bench.get('branch.list', null);
  expect(branches.map(({ inputs }) => inputs.length)).toEqual([1, 1]);
});

test('once a run is freed, its scripted inputs are not applied on any branch', () => {
  const plan = { atUs: 12 * S, input: { type: 'node.kill', node: 2 } } as const;
  bench.get('run.again', { atUs: FAULT_US, inputs: [plan] });
  bench.get('input.give', { type: 'node.kill', node: 0 });
  bench.get('transport.seek', { atUs: 9 * S });
  bench.get('run.again', { atUs: FAULT_US, inputs: [plan] });
  bench.get('transport.seek', { atUs: 13 * S });
  bench.get('transport.seek', { atUs: 10 * S });
  bench.get('run.free', null);

  const kills = (): readonly (readonly number[])[] =>
    bench
      .get('branch.list', null)
      .map(({ inputs }) =>
        inputs.flatMap(({ input }) => (input.type === 'node.kill' ? [input.node] : [])),
      );
  // The scheduled input has already been applied on the third timeline branch. It stays on that
  // branch, and the new branch omits it.
  expect(kills()).toEqual([[], [0], [2], []]);
  expect(transport()).toMatchObject({ nowUs: 10 * S, branch: 3 });
  expect(bench.get('run.ahead', { waits: [], withinUs: 10 * S }).inputs).toEqual([]);
});
