/** Tests moving back and forth in a lesson and deviating from its script. */
import { expect, test } from 'vitest';
import { TAKEOVER } from '../../../src/content/lessons/failover/takeover.ts';
import { MOVING } from '../../../src/content/lessons/cluster/moving.ts';
import { CUT_OFF } from '../../../src/content/lessons/failover/cutOff.ts';
import { NODE_TIMEOUT } from '../../../src/content/lessons/failover/nodeTimeout.ts';
import { LessonBench } from '../../support/LessonBench.ts';

const ELECTION = 4;

test('a step opened by link has the state that the earlier steps produce @costly', async () => {
  const [walked, opened] = [new LessonBench(), new LessonBench()];
  await walked.solve(TAKEOVER);
  await opened.player.open(TAKEOVER, ELECTION, 42);
  const [there, here] = [walked, opened].map(({ states }) =>
    states.find(({ at }) => at === ELECTION),
  );

  expect(opened.player.state?.at).toBe(ELECTION);
  expect(here?.facts.summary).toEqual(there?.facts.summary);
});

test('going back shows the world of that step, and keeps what came after as a branch @costly', async () => {
  const { player, bench } = new LessonBench();
  await player.open(TAKEOVER, ELECTION, 42);
  const wonUs = bench.host.session?.run.nowUs ?? 0;
  await player.goTo(1);

  expect(player.state).toMatchObject({ at: 1, phase: 'told' });
  expect(bench.host.session?.run.nowUs).toBeLessThan(wonUs);
  expect(bench.get('branch.list', null).length).toBeGreaterThan(1);
  for (let step = 1; step < ELECTION; step++) await player.next();
  expect(player.state?.at).toBe(ELECTION);
});

test('a user who deviates from the script is notified and can return to it @costly', async () => {
  const { player, bench } = new LessonBench();
  await player.open(TAKEOVER, 0, 42);
  await player.predict(0);
  // A is killed together with its only replica, so there will be no election.
  for (const node of [0, 3]) bench.get('input.give', { type: 'node.kill', node });
  await player.goOn();
  while (player.state?.phase !== 'missed') await player.next();
  expect(player.state.at).toBe(3);

  await player.goTo(0);
  await player.act(TAKEOVER.steps[0]?.actions?.[0] as never);
  for (let step = 1; step < ELECTION; step++) await player.next();
  expect(player.state).toMatchObject({ at: ELECTION, phase: 'told' });
});

test('all attempts are listed with their outcomes @costly', async () => {
  const { player } = new LessonBench();
  const choice = 2;
  await player.open(NODE_TIMEOUT, choice, 42);
  const [half, , two] = NODE_TIMEOUT.steps[choice]?.actions ?? [];
  for (const action of [half, two]) {
    if (action === undefined) throw new Error('the lesson has no action for this wait');
    await player.goTo(choice);
    await player.act(action);
    for (const { actions: [next] = [] } of NODE_TIMEOUT.steps.slice(choice + 1, -1))
      await (next === undefined ? player.next() : player.act(next));
  }

  expect(player.state?.tries.map(({ text, isSolved }) => [text.en, isSolved])).toEqual([
    ['0.5 s', false],
    ['2 s', true],
  ]);
});

const COMMAND = CUT_OFF.steps.findIndex(({ actions }) => (actions?.length ?? 0) > 1);

async function openCommand(): Promise<LessonBench> {
  const bench = new LessonBench();
  await bench.player.open(CUT_OFF, COMMAND, 42);
  return bench;
}

test('an action applies at the time of the question, even if the user let time run first @costly', async () => {
  const { player, bench } = await openCommand();
  const atUs = bench.host.session?.run.nowUs ?? 0;
  bench.get('transport.seek', { atUs: atUs + 20_000_000 });
  await player.act(CUT_OFF.steps[COMMAND]?.actions?.find(({ solves }) => solves) as never);
  for (const _ of ['the answer', 'what is left']) await player.next();

  expect(player.state).toMatchObject({ at: COMMAND + 2, isElse: true });
  expect(player.state?.tries.map(({ isSolved }) => isSolved)).toEqual([true]);
});

test("a typed command is evaluated under its own text, not a button's label @costly", async () => {
  const { player, bench } = await openCommand();
  const { state } = player;
  if (state === null) throw new Error('no lesson is open');
  // The user chose an action and left before its outcome was known.
  player.state = { ...state, tries: [{ text: { en: '-', zh: '-' }, isSolved: null }] };
  await player.goTo(COMMAND);
  const argv = ['SAVE'];
  bench.get('input.give', { type: 'console.command', console: 0, node: 0, argv, follow: false });
  await player.goOwnWay();
  await player.next();

  expect(player.state?.tries).toEqual([
    { text: { en: 'your own way', zh: '你自己的办法' }, isSolved: false },
  ]);
});

test('Continue does not skip a task', async () => {
  const { player } = new LessonBench();
  await player.open(TAKEOVER, 0, 42);
  await player.next();
  expect(player.state).toMatchObject({ at: 0, phase: 'told' });
});

test("inputs before the lesson's opening time are dropped on returning to it", async () => {
  const { player, bench } = new LessonBench();
  await player.open(TAKEOVER, 0, 42);
  bench.get('transport.seek', { atUs: 3_000_000 });
  bench.get('input.give', { type: 'node.kill', node: 2 });
  await player.goTo(0);

  const { run } = bench.host.session ?? {};
  expect(run?.nowUs).toBe(TAKEOVER.opensAtS * 1_000_000);
  expect(run?.branch.inputs.map(({ input }) => input)).not.toContainEqual({
    type: 'node.kill',
    node: 2,
  });
});

test('going back to a step keeps what was done by hand before it', async () => {
  const { player, bench } = new LessonBench();
  await player.open(CUT_OFF, 0, 42);
  bench.get('input.give', { type: 'node.kill', node: 5 });
  await player.goOwnWay();
  while (player.state?.at === 0 && player.state.phase !== 'missed') await player.next();
  await player.goTo(player.state?.at ?? 0);

  const inputs = bench.host.session?.run.branch.inputs ?? [];
  expect(inputs.map(({ input }) => input)).toContainEqual({ type: 'node.kill', node: 5 });
});

test('a lesson with a script before its opening moment comes back to it on a branch', async () => {
  const bench = new LessonBench();
  await bench.player.open({ ...MOVING, script: ['6 A> PING'] }, 0, 42);
  await bench.player.goTo(0);
  expect(bench.bench.get('branch.list', null)).toHaveLength(2);
});
