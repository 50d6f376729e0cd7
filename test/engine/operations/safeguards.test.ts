import { expect, test } from 'vitest';
import { nodeStatuses } from '../../../src/engine/index.ts';
import { SENTINEL_SETUP } from '../../../src/formats/setup/sentinelSetup.ts';
import { OperatedRun } from '../../support/OperatedRun.ts';

/** Returns a run in which slot 0 is migrating from A to B. */
function openSlot(): OperatedRun {
  const run = new OperatedRun();
  const [a, b] = run.summary.nodes.map(({ id }) => id);
  run.type(1, `CLUSTER SETSLOT 0 IMPORTING ${a}`).wait(10);
  return run.type(0, `CLUSTER SETSLOT 0 MIGRATING ${b}`).wait(10);
}

function scriptOf(run: OperatedRun, line: string): string {
  const { steps } = run.start(line).wait(10).operation;
  return steps.flatMap(({ commands }) => commands).join('\n');
}

test('an open slot that is given to its owner ends up there, although the fix moves it away', () => {
  const run = openSlot();
  const before = nodeStatuses(run.world)[0]?.slots;

  expect(run.start('give slots 0-9 to A').finish().state).toBe('done');
  expect(nodeStatuses(run.world)[0]?.slots).toBe(before);
});

test('the fix of an unrelated slot does not count as progress', () => {
  const view = openSlot().start('give slots 10-19 to C').finish();

  expect(view).toMatchObject({ state: 'done', movedSlots: 10 });
});

test('giving away a slot that has no owner fails', () => {
  const run = new OperatedRun();
  for (const { index } of run.summary.nodes) run.type(index, 'CLUSTER DELSLOTS 0').wait(1);

  expect(run.start('give slots 0-0 to B').finish().failure?.reason).toBe('unassigned');
});

test('a script shuts a cluster node down only if it has no slots', () => {
  expect(scriptOf(new OperatedRun(), 'remove A')).toMatch(/connected\$' &&\n.* SHUTDOWN NOSAVE/);
});

test('a script shuts down only a replica, and resets a Sentinel only while the master is up', () => {
  const script = scriptOf(new OperatedRun({ base: SENTINEL_SETUP }).wait(8_000), 'remove A/1');

  expect(script).toMatch(/role:slave &&\n.* SHUTDOWN NOSAVE/);
  expect(script).toMatch(/role:master &&\n.* SENTINEL RESET/);
});

test('a removed node does not connect the sides of a network partition', () => {
  const run = new OperatedRun();
  run.give({ type: 'link.cut', from: [3], to: [0, 1, 2, 4], ways: 'both', clients: false });
  expect(run.summary.reachability.sides).toEqual([]);

  run.start('remove C/1').finish();

  expect(run.summary.reachability.sides).toEqual([[0, 1, 2, 4], [3]]);
});
