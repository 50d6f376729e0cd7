/** Tests the dry run of an operator's `redis-cli` job. */
import { expect, test } from 'vitest';
import { SECOND_US as S } from '../../../../src/model/base/timeUnits.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { DEFAULT_RUN } from '../../../support/defaultRun.ts';
import { HostBench } from '../../../support/hostBench.ts';

function opened(): HostBench {
  const bench = new HostBench(engineApi);
  bench.returnsFrames = false;
  bench.get('run.open', { setup: DEFAULT_RUN, inputs: [], atUs: 5 * S });
  return bench;
}

function reshard(bench: HostBench, slots: number): string[] {
  const { nodes } = bench.get('run.attach', null).summary;
  const line = `redis-cli --cluster reshard 10.0.0.1:7000 --cluster-from ${nodes[0]?.id} --cluster-to ${nodes[1]?.id}`;
  return `${line} --cluster-slots ${slots} --cluster-yes`.split(' ');
}

test('a dry run predicts the real outcome and does not affect the run @costly', () => {
  const bench = opened();
  const argv = reshard(bench, 500);
  const before = bench.get('run.hash', null);
  const dryRun = bench.get('operator.dryRun', { node: 0, argv });
  expect(bench.get('run.hash', null)).toBe(before);

  expect(dryRun.isOver).toBe(true);
  expect(dryRun.transfers).toEqual([{ first: 0, last: 499, source: 0, target: 1 }]);
  expect(dryRun.keys).toBeGreaterThan(0);
  expect(dryRun.bytes).toBeGreaterThan(dryRun.keys * 10);
  expect(dryRun.text).toContain('Moving slot 499 from');
  bench.get('input.give', { type: 'console.command', console: 1, node: 0, argv, follow: false });
  bench.get('transport.seek', { atUs: 5 * S + dryRun.lastsUs });
  const { operators } = bench.get('run.attach', null).summary;
  expect(operators).toMatchObject([{ state: 'ended', answers: dryRun.answers }]);
});

test('a dry run of fix predicts the owners of the open slots', () => {
  const bench = opened();
  const argv = reshard(bench, 500);
  bench.get('input.give', { type: 'console.command', console: 1, node: 0, argv, follow: false });
  const isOpen = () => bench.get('run.attach', null).summary.openSlots.length > 0;
  for (let ms = 1; !isOpen(); ms++) bench.get('transport.seek', { atUs: 5 * S + ms * 1_000 });
  bench.get('input.give', { type: 'console.interrupt', console: 1 });
  const [open] = bench.get('run.attach', null).summary.openSlots;

  const fix = 'redis-cli --cluster fix 10.0.0.1:7000'.split(' ');
  const { text, slots } = bench.get('operator.dryRun', { node: 0, argv: fix });
  expect(text).toContain(`>>> Fixing open slot ${open?.slot}\n`);
  expect(slots.map(({ slot }) => slot)).toEqual([open?.slot]);
  expect(slots[0]?.sides.filter(({ isOwner }) => isOwner)).toHaveLength(1);
});

test('a superseded request is answered immediately, and only the last gets a full result', () => {
  const bench = opened();
  bench.lookMs = 10;
  const ask = (slots: number) =>
    bench.send('operator.dryRun', { node: 0, argv: reshard(bench, slots) });
  const first = ask(2_000);
  const second = ask(5);
  bench.wait(20);

  expect(first()).toMatchObject({ ok: false, error: { code: 'replaced' } });
  while (second() === undefined) bench.wait(20);
  expect(second()).toMatchObject({ ok: true, value: { transfers: [{ last: 4 }] } });
});

test.each([
  [{ node: 0, argv: ['GET', 'x'] }, 'noProgram'],
  [{ node: 99, argv: ['redis-cli', '--cluster', 'check'] }, 'badNumber'],
  [{ node: 0, argv: 'redis-cli' }, 'badList'],
])('a command that has no dry run is rejected: %j', (payload, code) => {
  const bench = opened();
  const answer = bench.ask('operator.dryRun', payload as never);
  expect(answer).toMatchObject({ ok: false, error: { code } });
});
