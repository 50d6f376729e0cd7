/** `lostWrites` has one meaning, except in the lessons and attempts that were stored before format 4. */
import { expect, test } from 'vitest';
import { builtInOf } from '../../../../src/content/lessons/builtInOf.ts';
import { judge } from '../../../../src/content/lessons/challenges/judge.ts';
import { EXERCISES } from '../../../../src/content/lessons/courses.ts';
import { NodeDirectory } from '../../../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../../src/model/formats/faults/readFaults.ts';
import { contentIdOf } from '../../../../src/model/formats/lessons/contentIdOf.ts';
import {
  withEngine11Rules,
  withoutEngine11Rules,
} from '../../../../src/model/formats/lessons/engine11Rules.ts';
import { setupOf } from '../../../../src/model/formats/lessons/setupOf.ts';
import { writeLesson } from '../../../../src/model/formats/lessons/writeLesson.ts';
import { migrateSolution } from '../../../../src/model/formats/runs/migrateInputs.ts';
import { playedLesson } from '../../../released/playedLesson.ts';
import { benchJudges } from '../../../support/benchJudges.ts';
import { lessonIn } from '../../../support/documentedChallenges.ts';
import { OperatedRun } from '../../../support/OperatedRun.ts';

const WORLD = { kind: 'replication', replicas: 1, config: { save: '' } };
const COUNTS = '{lostWrites} {lost} {writesAtRisk} {atRisk}';

function stalledLesson(version: number, more = {}) {
  return lessonIn(
    JSON.stringify({
      version,
      name: 'stalled',
      title: 'Stalled',
      world: { ...WORLD, workload: { clients: 0 } },
      script: ['3 cut A from A/1', '3.1 A> SET one 1', '3.2 A> SET two 2', '3.3 kill A'],
      opensAtS: 3.5,
      steps: [{ text: COUNTS }],
      goal: { metric: 'lostWrites', atMost: 0 },
      ...more,
    }),
  );
}

test.each([
  [4, '0 0 2 2'],
  [3, '2 2 0 0'],
  [2, '2 2 0 0'],
])(
  'in format %i, two writes in undelivered packets give "%s", also after saving',
  async (version, caption) => {
    const lesson = stalledLesson(version);
    const saved = lessonIn(writeLesson(lesson));

    expect(saved).toEqual({ ...lesson, version: 4 });
    expect((await playedLesson(saved)).steps[0]?.caption).toBe(caption);
  },
);

test('a migration leaves the source of a program alone', () => {
  const source = 'function request() { const lost = 1; console.log(`${lost}`); }';
  const { world } = stalledLesson(3, { world: { ...WORLD, application: { source } } });

  expect(world.application?.source).toBe(source);
});

test('a migrated copy of each built-in exercise keeps its ID, and still stands for that exercise', () => {
  for (const lesson of EXERCISES) {
    const migrated = lessonIn(writeLesson(lesson, 0, 3));

    expect(migrated.engine11Rules).toBe(true);
    expect(contentIdOf(migrated)).toBe(contentIdOf(lesson));
    expect(builtInOf(migrated)).toBe(lesson);
    expect(withoutEngine11Rules(withEngine11Rules(lesson))).toEqual(lesson);
  }
});

test.each([
  [3, 1],
  [4, 0],
])('in format %i, %i writes arrive from a machine that had lost its power', (version, keys) => {
  const run = new OperatedRun({ setup: setupOf(stalledLesson(version)) });
  const lines = ['cut A from A/1', 'A> SET one 1', 'power off A', 'heal', 'power on A'];

  for (const line of lines) run.start(line).wait(10);

  expect(run.wait(200).summary.ledger).toMatchObject({ atRisk: keys, lost: 1 - keys });
});

test('an attempt at a challenge is judged by the rules of the engine that stored it', async () => {
  const lesson = stalledLesson(4, {
    script: ['3 cut A from A/1', '3.1 A> SET one 1'],
    goal: undefined,
    challenge: {
      level: 'break',
      par: 1,
      hints: ['Kill A.'],
      allows: ['node.kill'],
      settlesS: 1,
      goals: [{ text: 'A write is lost', isTrue: { metric: 'lostWrites', atLeast: 1 } }],
    },
  });
  const inputs = readScript(['4 kill A'], new NodeDirectory(setupOf(lesson)));
  const verdicts = [];
  for (const engineVersion of [11, 12]) {
    const solution = migrateSolution({ inputs, checkedAtUs: 5e6 }, engineVersion);
    verdicts.push(await judge(lesson, 7, solution, benchJudges()));
  }

  expect(verdicts).toMatchObject([{ value: { isSolved: true } }, { value: { isSolved: false } }]);
});
