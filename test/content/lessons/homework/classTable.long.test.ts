import { expect, test } from 'vitest';
import { fail, ok } from '../../../../src/model/base/Result.ts';
import { assignedSeed } from '../../../../src/model/formats/homework/Assignment.ts';
import type {
  ChallengeWork,
  LessonWork,
  StudentResult,
  Work,
} from '../../../../src/model/formats/homework/StudentResult.ts';
import { contentIdOf } from '../../../../src/model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../../../src/model/formats/lessons/Lesson.ts';
import { LATE, UNSURE } from '../../../../src/model/formats/lessons/Moves.ts';
import {
  buildClassTable,
  type ClassTable,
  type Submission,
} from '../../../../src/content/lessons/homework/classTable.ts';
import { questionTallies } from '../../../../src/content/lessons/homework/questionTallies.ts';
import {
  keyOf,
  replay,
  type SubmittedAttempt,
  type ReplayedAttempt,
} from '../../../../src/content/lessons/homework/replay.ts';
import type { Answer } from '../../../../src/model/protocol/messages.ts';
import { benchJudges } from '../../../support/benchJudges.ts';
import { csvLinesOf } from '../../../support/classWords.ts';
import { ping, QUIZ, resultOf } from '../../../support/homework.ts';

const CRASH: Lesson = {
  name: 'crash',
  title: { en: 'Crash', zh: 'Crash' },
  world: QUIZ.world,
  opensAtS: 0.5,
  steps: [{ text: QUIZ.title }],
  challenge: {
    level: 'break',
    par: 1,
    hints: [],
    allows: ['node.kill'],
    settlesS: 0.1,
    goals: [{ text: QUIZ.title, isTrue: { event: 'fault.kill', node: 'A' } }],
  },
};
const LESSONS = [QUIZ, CRASH];
const ASSIGNMENT = { title: '', exercises: ['quiz', 'crash'] };

function quiz(option: number, more: Partial<LessonWork> = {}): LessonWork {
  const common = { exercise: 'quiz', content: contentIdOf(QUIZ), seed: 42, claimsSolved: true };
  return { ...common, answers: { 0: { option, choices: {} } }, choices: { 1: 1 }, ...more };
}

function crash(
  name: string,
  node: number,
  atUs = 500_000,
  type: 'node.kill' | 'node.resume' = 'node.kill',
): ChallengeWork {
  const seed = assignedSeed(ASSIGNMENT, name, CRASH);
  const solution = { inputs: [{ atUs, input: { type, node } }], checkedAtUs: atUs };
  const common = { exercise: 'crash', content: contentIdOf(CRASH), seed, claimsSolved: true };
  return { ...common, solution, checks: 2, hints: 0 };
}

function from(name: string, works: readonly Work[], more: Partial<StudentResult> = {}): Submission {
  const read = ok(resultOf(name, { assignment: ASSIGNMENT, works, ...more }));
  return { source: 'mail', label: name, read };
}

const { ask } = benchJudges();

async function tableOf(
  ...submissions: readonly Submission[]
): Promise<ClassTable & { replays: number }> {
  const attempts = new Map<string, SubmittedAttempt>();
  buildClassTable(submissions, LESSONS, (attempt) => void attempts.set(keyOf(attempt), attempt));
  const replays = new Map<string, Answer<ReplayedAttempt>>();
  for (const [key, attempt] of attempts) replays.set(key, await replay(attempt, ask));
  const table = buildClassTable(submissions, LESSONS, (attempt) => replays.get(keyOf(attempt)));
  return { ...table, replays: replays.size };
}

const summaryOf = ({ rows }: ClassTable): readonly string[] =>
  rows.map(({ name, cells, remarks }) =>
    [
      name,
      ...[...cells.values()].map(({ status }) => status),
      ...remarks.map(({ reason }) => reason),
    ].join(' '),
  );

test('the replay decides what is solved, whatever a result claims @costly', async () => {
  const table = await tableOf(
    from('Ada', [quiz(0), crash('Ada', 0)]),
    from('Bob', [quiz(0, { choices: { 1: 0 } }), crash('Bob', 1)]),
    from('Cai', [quiz(0, { claimsSolved: false }), crash('Cai', 0, 500_000, 'node.resume')]),
    from('Dee', [quiz(0, { choices: {} })]),
    from('Eve', [quiz(3)]),
    from('Fay', [quiz(0, { choices: { 1: [ping(0)] } })]),
    from('Gus', [quiz(0, { choices: { 1: [ping(2)] } })]),
    from('Hal', [quiz(0, { choices: { 2: [ping(0)] } })]),
  );

  expect(summaryOf(table)).toEqual([
    'Ada solved solved',
    'Bob unsolved unsolved unconfirmed unconfirmed',
    'Cai solved refused notAllowed',
    'Dee unsolved unconfirmed',
    'Eve refused notAllowed',
    'Fay solved',
    'Gus unsolved unconfirmed',
    'Hal refused notAllowed',
  ]);
  expect(table.rows[0]?.cells.get('quiz')?.replay?.run?.inputs).toEqual([
    { atUs: 500_000, input: expect.objectContaining({ node: 0, argv: ['PING'] }) },
  ]);
});

test('first answers are marked against the run that revealed them, which is replayed once', async () => {
  const answers = [0, 1, 2, 2, UNSURE, LATE].map((option) => quiz(option));
  const afterB = quiz(1, { answers: { 0: { option: 1, choices: { 1: 0 } } } });
  const table = await tableOf(...[...answers, afterB].map((work, at) => from(`S${at}`, [work])));

  expect(questionTallies(table.rows)).toMatchObject([
    {
      marks: { correct: 2, wrong: 3, unsure: 1, late: 1 },
      wrong: [
        { text: { en: 'no node' }, count: 2 },
        { text: { en: 'another node' }, count: 1 },
      ],
    },
  ]);
  expect(table.replays).toBe(2);
});

test('damaged, duplicate and foreign results are left out with the reason', async () => {
  const table = await tableOf(
    from('Ada', [quiz(0)]),
    { source: 'mail', label: 'Bob', read: fail('checksum') },
    from('ada', [quiz(0)]),
    from('Cai', [crash('Bob', 0)]),
    from('Dee', [quiz(0)], { assignment: { ...ASSIGNMENT, title: 'Last week' } }),
    from('Eve', [quiz(0, { choices: { 1: 0 } })], { copiedAtS: 1 }),
    from('Eve', [quiz(0)], { copiedAtS: 2 }),
  );

  expect(summaryOf(table)).toEqual(['Ada solved', 'Eve solved']);
  expect(table.leftOut.map(({ student, reason }) => `${student} ${reason}`)).toEqual([
    'Bob checksum',
    'Cai wrongSeed',
    'Dee otherAssignment',
    'ada duplicate',
    'Eve replaced',
  ]);
});

test('results from two devices make one row, and suspicious results get a remark', async () => {
  const table = await tableOf(
    from('Ada', [quiz(0)]),
    from('Ada', [crash('Ada', 0, 612_345)]),
    from('Bob', [crash('Ada', 0, 612_345)], { seedName: 'Ada' }),
    { ...from('Cai Weiß', []), label: 'Dee Weiß' },
    { ...from('Zoë', []), label: 'ZoÃ«' },
  );

  expect(summaryOf(table)).toEqual([
    'Ada solved solved sameActions',
    'Bob solved renamed sameActions',
    'Cai Weiß relabelled',
    'Zoë',
  ]);
});

test('work on an edited or unknown exercise, or whose replay fails, is not judged', async () => {
  const works = [quiz(0, { content: 'other' }), quiz(0, { exercise: 'own' })];
  const crashed = buildClassTable([from('Bob', [quiz(0)])], LESSONS, () =>
    fail({ code: 'crashed', text: '' }),
  );

  expect(summaryOf(await tableOf(from('Ada', works, { assignment: null })))).toEqual([
    'Ada unknown unknown editedExercise unknownExercise',
  ]);
  expect(summaryOf(crashed)).toEqual(['Bob unknown notReplayed']);
});

test('the CSV has every verdict, and a spreadsheet keeps its names as text', async () => {
  const names = ['=1+1', '007', 'May 5', 'O"Neil,\nPat', '王小明'];
  const lineOf = async (one: Submission): Promise<readonly string[]> =>
    csvLinesOf(await tableOf(one));
  const lines = await Promise.all(names.map((name) => lineOf(from(name, []))));
  const work = crash('Ada', 0);

  expect(lines.map(([, row]) => row?.split(',0,')[0])).toEqual([
    "'=1+1",
    "'007",
    "'May 5",
    '"O""Neil,\nPat"',
    '王小明',
  ]);
  expect(await lineOf(from('Ada', [quiz(1), work]))).toEqual([
    '\ufeffname,solved,quiz status,quiz correct,quiz questions,crash status,crash actions,crash par,crash checks,crash hints,crash seed,remarks,quiz mark,crash mark,Assignment,Quiz,Crash,Explanation of remarks',
    `Ada,2,solved,0,1,solved,1,1,2,0,${work.seed},,solved,solvedWithinTarget,,Solved,Solved within the target,`,
  ]);
});

test('the mark depends on the effort, and on the number of actions in the replay', async () => {
  const killed = (name: string, nodes: readonly number[], more = {}): ChallengeWork => {
    const inputs = nodes.map((node) => ({
      atUs: 500_000,
      input: { type: 'node.kill', node } as const,
    }));
    return { ...crash(name, 0), solution: { inputs, checkedAtUs: 500_000 }, ...more };
  };
  const { rows } = await tableOf(
    from('Ada', [quiz(0, { effort: 'own' }), killed('Ada', [0], { effort: 'own', hints: 3 })]),
    from('Bob', [quiz(0, { effort: 'helped' }), killed('Bob', [0, 1])]),
    from('Cai', [
      quiz(UNSURE, { effort: 'viewed', claimsSolved: false }),
      killed('Cai', [0], { hints: 1 }),
    ]),
    from('Dee', [quiz(UNSURE), killed('Dee', [1], { effort: 'own' })]),
  );

  expect(
    rows.map(({ cells }) => [...cells.values()].map(({ status, mark }) => `${status} ${mark}`)),
  ).toEqual([
    ['solved solved', 'solved solvedWithinTarget'],
    ['solved solvedWithHints', 'solved solved'],
    ['unsolved viewed', 'solved solvedWithHints'],
    ['solved solved', 'unsolved null'],
  ]);
});

test('the CSV has one row for each student, with the title of the assignment and whole sentences', async () => {
  const assignment = { title: 'Week 3', exercises: ['quiz'] };
  const damaged = (label: string): Submission => ({
    source: 'mail',
    label,
    read: fail('truncated'),
  });
  const table = await tableOf(
    from('Ada & Co', [quiz(0, { choices: { 1: 0 } })], { assignment }),
    ...['ada Co', 'Bob', 'Bob', '', ''].map(damaged),
  );
  const leftOut =
    'A result was left out. Damaged: the beginning or the end of the result is missing.';

  expect(csvLinesOf(table).slice(1)).toEqual([
    `Ada & Co,0,unsolved,1,1,"unconfirmed quiz; leftOut: truncated",,Week 3,Not solved,"“Quiz”: The result claims success, but the replay does not confirm it. ${leftOut}"`,
    `Bob,,,,,"leftOut: truncated; leftOut: truncated",,Week 3,,${leftOut}`,
    `,,,,,leftOut: truncated,,Week 3,,${leftOut}`,
    `,,,,,leftOut: truncated,,Week 3,,${leftOut}`,
  ]);
});
