/** Lesson files with an application, and the two built-in lessons that use one. */
import { expect, test } from 'vitest';
import { isTrue } from '../../../src/analysis/runs/claims/evaluateClaim.ts';
import { NodeDirectory } from '../../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../src/model/formats/faults/readFaults.ts';
import { readLesson } from '../../../src/model/formats/lessons/readLesson.ts';
import { setupOf } from '../../../src/model/formats/lessons/setupOf.ts';
import { judge } from '../../../src/content/lessons/challenges/judge.ts';
import { CHALLENGES } from '../../../src/content/lessons/courses.ts';
import { stepText } from '../../../src/content/lessons/formatStep.ts';
import { PAYMENT } from '../../../src/content/lessons/stories/payment.ts';
import { TICKETS } from '../../../src/content/lessons/stories/tickets.ts';
import { benchJudges } from '../../support/benchJudges.ts';
import { lessonIn } from '../../support/documentedChallenges.ts';
import { LessonBench } from '../../support/LessonBench.ts';

const goal = { metric: 'violations', atMost: 0 } as const;
const START = { text: 'Start' };
const END = { waitsS: 1, text: '{violations} {failedRequests}' };
const CHECK = "function check(history) { history.expectUnique('a'); }";
const SET = 'set application sale-wait on the clients';

function fileWith(application: unknown, more: object = {}): string {
  const world = { kind: 'replication', application };
  const fields = { world, opensAtS: 3, steps: [START, END], goal };
  return JSON.stringify({ version: 2, name: 'mine', title: 'Mine', ...fields, ...more });
}

test.each([
  ['sale-decr', 'must be an object'],
  [{}, 'needs either an example'],
  [{ example: 'sale-decr', source: 'x' }, 'needs either an example'],
  [{ example: 'sale-dcer' }, 'did you mean sale-decr'],
  [{ source: ['x', 1] }, 'source must be a string'],
  [{ source: [] }, '1 to 20000 characters'],
  [{ source: 'x', ratePerSecond: 0 }, 'from 1 to 1000'],
])('the application %j is rejected', (application, text) => {
  expect(readLesson(fileWith(application))).toMatch(new RegExp(`^world, application.*${text}`));
});

test('an example replaces the clients, and a later program keeps the rate of the lesson', () => {
  const lesson = lessonIn(fileWith({ example: 'lock-set-nx', ratePerSecond: 3 }));

  expect(setupOf(lesson).workload).toMatchObject({ clients: 0, instances: 2 });
  expect(setupOf(lesson, { application: { source: ['a', 'b'] } }).workload.application).toEqual({
    source: 'a\nb',
    ratePerSecond: 3,
  });
});

test.each([
  [["function request(_, { number }) { record('a', number); }", CHECK], /^0 0$/, true],
  [["function request() { record('a', 1); }", CHECK], /^1 0$/, false],
  [['function request() { throw 1; }', CHECK], /^– [1-9]/, false],
  ['function request() {}', /^– 0$/, false],
  ['function request( {', /^– –$/, false],
])('only a rule that was checked meets the goal: %j', async (source, text, isMet) => {
  const end = await new LessonBench().solve(lessonIn(fileWith({ source })));

  expect(stepText(end, 'en', String)).toMatch(text);
  expect(isTrue(goal, end.facts)).toBe(isMet);
});

test.each([
  { script: [`3 ${SET}`] },
  { steps: [{ ...START, actions: [{ text: 'Go', commands: [SET] }] }, END] },
  { steps: [START, { ...START, again: [`3 ${SET}`] }, END] },
])('a line replaces the program: %j', async (more) => {
  const end = await new LessonBench().solve(lessonIn(fileWith({ example: 'sale-decr' }, more)));

  expect(JSON.stringify(end.facts.summary.application?.recent)).toMatch(/WAIT 1 800/i);
});

test.each([SET, 'set instances 2 on the clients', 'pause client 1', 'lose next reply from A'])(
  'no built-in challenge accepts "%s"',
  async (line) => {
    const judges = benchJudges();
    for (const lesson of CHALLENGES.filter(({ challenge }) => challenge?.level !== 'design')) {
      const inputs = readScript([`100 ${line}`], new NodeDirectory(setupOf(lesson)));
      const verdict = await judge(lesson, 42, { inputs, checkedAtUs: 100_000_000 }, judges);
      expect(verdict).toMatchObject({ error: { code: 'notAllowed' } });
    }
  },
);

test.each([TICKETS, PAYMENT])(
  'the wrong change in $name still breaks the rule @costly',
  async (lesson) => {
    const steps = lesson.steps.slice(-2);
    const wrong = steps[0]?.actions?.findIndex(({ solves }) => !solves) ?? -1;
    const { player } = new LessonBench();

    await player.open({ ...lesson, steps }, 1, 42, { predictions: {}, choices: { 0: wrong } });

    expect(player.state).toMatchObject({
      isElse: true,
      facts: { summary: { application: { verdict: 'broken' } } },
    });
    expect(player.holds()).toBe(false);
  },
);
