/**
 * Lessons are data: every built-in lesson opens as a file, and an invalid file is rejected with the
 * location of the error.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LESSONS } from '../../../src/content/lessons/courses.ts';
import { TAKEOVER } from '../../../src/content/lessons/failover/takeover.ts';
import { PLAIN } from '../../../src/content/lessons/replication/plain.ts';
import { RETURNER } from '../../../src/content/lessons/replication/returner.ts';
import { WHO_DECIDES } from '../../../src/content/lessons/sentinel/whoDecides.ts';
import { TRACE_FACTS } from '../../../src/model/protocol/traceFacts.table.ts';
import { readLesson } from '../../../src/model/formats/lessons/readLesson.ts';
import { isTrue } from '../../../src/analysis/runs/claims/evaluateClaim.ts';
import { LessonBench } from '../../support/LessonBench.ts';

const SMALL = {
  name: 'small',
  title: 'Small',
  opensAtS: 5,
  steps: [
    { text: 'Kill A.', actions: [{ text: 'Kill A', commands: ['kill A'] }] },
    { text: 'It is dead.' },
  ],
  goal: { event: 'node.pfail' },
};

test.each(LESSONS.map((lesson) => [lesson.name, lesson]))(
  '%s round-trips through its file',
  (_, lesson) => {
    const text = JSON.stringify({ version: 4, ...lesson });

    expect(readLesson(text)).toMatchObject(JSON.parse(text));
  },
);

test('a few lines are a lesson', async () => {
  const lesson = readLesson(JSON.stringify(SMALL));
  if (typeof lesson === 'string') throw new Error(lesson);
  const end = await new LessonBench().solve(lesson);
  expect(end.at).toBe(1);
});

test('the lesson in the manual can be opened and solved', async () => {
  const manual = readFileSync(
    new URL('../../../docs/reference/lesson-files.md', import.meta.url),
    'utf8',
  );
  const lesson = readLesson(/```json\n(.*?)```/s.exec(manual)?.[1] ?? '');
  if (typeof lesson === 'string') throw new Error(lesson);
  const end = await new LessonBench().solve(lesson);
  expect(isTrue(lesson.goal!, end.facts)).toBe(true);
});

/** A lesson whose second step waits for `claim`. */
function waiting(claim: unknown): object {
  return { ...SMALL, steps: [SMALL.steps[0], { waits: claim, text: 'Now.' }] };
}

test('an invalid claim is reported with its location', () => {
  expect(readLesson(JSON.stringify(waiting({ event: 'node.pfial' })))).toBe(
    'step 2, waits: there is no event node.pfial, did you mean node.pfail?',
  );
});

test('claims may name nodes of a later world of the lesson, and authors may add notes', () => {
  const five = { text: 'Again, with five.', again: [], world: { masters: 5 } };
  const steps = [...SMALL.steps, five, { waits: { event: 'node.fail', node: 'E' }, text: 'So.' }];
  expect(readLesson(JSON.stringify({ ...SMALL, _note: 'for Monday', steps }))).toMatchObject({
    name: 'small',
  });
});

test('a claim can use every field that a run reports @costly', async () => {
  for (const lesson of [TAKEOVER, WHO_DECIDES, PLAIN, RETURNER]) {
    const { bench, player } = new LessonBench();
    await player.open(lesson, lesson.steps.length - 1, 42);
    const events = bench.events('trace').flatMap((batch) => batch.events);
    expect(events.length).toBeGreaterThan(20);
    for (const { kind, facts } of events)
      expect({ kind, facts: TRACE_FACTS[kind] }).toEqual({
        kind,
        facts: expect.arrayContaining(Object.keys(facts)),
      });
  }
});

test.each([
  ['{', /^it is not valid JSON/],
  ['[]', 'the lesson must be an object in braces'],
  [{ ...SMALL, name: 'My lesson' }, /^name must consist of lowercase letters/],
  [{ ...SMALL, opensAtS: '5' }, /^opensAtS must be a number/],
  [{ ...SMALL, steps: [{ text: 7 }] }, 'step 1, text must be a string, or'],
  [{ ...SMALL, title: null }, /^title must be a string, or/],
  [{ ...SMALL, title: undefined }, /^title is missing$/],
  [{ ...SMALL, version: '2' }, /^version must be a number without quotes/],
  [{ ...SMALL, steps: [{ text: '{mood}' }] }, /^step 1, text: there is no metric \{mood\}/],
  [
    { ...SMALL, script: ['8 kill Q'] },
    /^script: there is no node named Q\. The nodes are A, B, C, A\/1, B\/1, C\/1 \(in "8 kill Q"\)$/,
  ],
  [{ ...SMALL, script: ['kill A'] }, /must begin with a time in seconds/],
  [{ ...SMALL, goal: { wish: 1 } }, /^goal: a claim needs one of event/],
  [{ ...SMALL, world: { masters: 5_000 } }, /100 for the others/],
  [{ ...SMALL, world: { masters: 1_000, replicas: 1 } }, /at most 1024 nodes, not 2000/],
  [{ ...SMALL, world: { sites: 10 } }, 'world: sites must be a whole number from 1 to 9'],
  [{ ...SMALL, world: { settled: 'yes' } }, 'world: settled must be true or false'],
  [{ ...SMALL, world: { masters: null } }, /whole numbers/],
  [{ ...SMALL, world: { replicas: 1.5 } }, /whole numbers/],
  [
    { ...SMALL, steps: [{ text: 'x', actions: [{ text: 'y', commands: ['melt A'] }] }] },
    /^step 1, action 1, commands: "melt A" is not a valid fault/,
  ],
  [waiting({ event: 'node.pfial' }), 'there is no event node.pfial, did you mean node.pfail\\?'],
  [
    waiting({ not: { event: 'node.fail', facts: { subjct: 'A' } } }),
    'node.fail: there is no fact subjct, did you mean subject\\?',
  ],
  [
    waiting({ event: 'sentinel.event', facts: { event: '+swich-master' } }),
    'there is no event \\+swich-master, did you mean \\+switch-master\\?',
  ],
  [waiting({ event: 'node.fail', node: 'D' }), 'there is no node D; expected one of A, B, C, A/1'],
  [waiting({ event: 'node.fail', facts: { subject: 'A/9' } }), 'there is no node A/9'],
  [waiting({ reply: 'a', like: 'OK' }), 'there is no node a'],
  [waiting({ figure: 'outgae', atLeast: 1 }), 'there is no metric outgae, did you mean outage'],
  [waiting({ evnt: 'node.fail' }), 'there is no claim evnt, did you mean event'],
  [waiting({ event: 'node.fail', time: 2 }), 'there is no field time, did you mean times'],
  [{ ...SMALL, opensAt: 5 }, 'the lesson: there is no field opensAt, did you mean opensAtS'],
  [{ ...SMALL, world: { master: 3 } }, 'world: there is no field master, did you mean masters'],
  [
    { ...SMALL, world: { kind: 'clutser' } },
    'world: there is no kind clutser, did you mean cluster',
  ],
  [
    { ...SMALL, world: { workload: { client: 3 } } },
    'world, workload: there is no setting client, did you mean clients',
  ],
  [
    { ...SMALL, world: { network: { latencyMs: 3 } } },
    'world, network: there is no setting latencyMs, did you mean latencyUs',
  ],
  [
    { ...SMALL, steps: [{ text: 'x', look: 'slot' }] },
    'step 1, look: there is no panel slot, did you mean slots',
  ],
  [{ ...SMALL, steps: [{ text: 'x', reveal: true }] }, 'step 1: there is no field reveal, did you'],
])('%j is refused with its cause', (given, cause) => {
  const read = readLesson(typeof given === 'string' ? given : JSON.stringify(given));
  expect(read).toEqual(expect.stringMatching(cause));
});
