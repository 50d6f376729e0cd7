import { expect, test } from 'vitest';
import { readLesson } from '../../../../src/model/formats/lessons/readLesson.ts';
import { CHALLENGES } from '../../../../src/content/lessons/courses.ts';
import { DESIGN_TEXT, FIX_TEXT, lessonIn } from '../../../support/documentedChallenges.ts';

function changed(text: string, challenge: object, lesson: object = {}): string {
  const file = JSON.parse(text);
  return JSON.stringify({ ...file, challenge: { ...file.challenge, ...challenge }, ...lesson });
}

test.each(CHALLENGES.map((one) => [one.name, one] as const))(
  'the built-in challenge %s is a valid file',
  (_, lesson) => {
    expect(lessonIn(JSON.stringify({ version: 4, ...lesson }))).toMatchObject(lesson);
  },
);

test.each([FIX_TEXT, DESIGN_TEXT])('a challenge that was read can be read again (%#)', (text) => {
  expect(lessonIn(JSON.stringify(lessonIn(text)))).toEqual(lessonIn(text));
});

const goal = { text: 'x', faults: ['0 kill A'], metric: 'outage', atMost: 5 };
const testedBy = (line: string) => ({
  goals: [{ text: 'x', faults: [line], isTrue: { metric: 'lost', atMost: 0 } }],
});

test.each([
  [changed(FIX_TEXT, { level: 'fixx' }), /no level fixx, did you mean fix/],
  [changed(FIX_TEXT, { par: 0 }), /par must be a whole number from 1/],
  [changed(FIX_TEXT, { goals: [] }), /goals must have 1 to 12 entries/],
  [changed(FIX_TEXT, { allows: [] }), /allows must list at least one/],
  [changed(FIX_TEXT, { allows: ['node.kil'] }), /did you mean node\.kill/],
  [changed(FIX_TEXT, testedBy('10 kill A')), /before settlesS \(10\)/],
  [changed(FIX_TEXT, testedBy('0 kill Z')), /goal 1, faults: there is no node named Z/],
  [changed(FIX_TEXT, testedBy('0 kill master of Z')), /there is no node named master of Z/],
  [changed(FIX_TEXT, { decisions: [] }), /field decisions/],
  [changed(FIX_TEXT, {}, { script: ['10 kill A'] }), /must come before opensAtS/],
  [changed(FIX_TEXT, {}, { steps: [{ text: 'a' }, { text: 'b' }] }), /exactly one step/],
  [changed(FIX_TEXT, {}, { goal: { metric: 'lost', atMost: 0 } }), /no goal or idle field/],
  [changed(FIX_TEXT, {}, { knows: '{lots}' }), /did you mean \{lost\}/],
  [changed(DESIGN_TEXT, { decisions: [{ text: 'x', options: ['replicas 1'] }] }), /2 to 12/],
  [
    changed(DESIGN_TEXT, { goals: [{ ...goal, metric: 'longestOutgaeS' }] }),
    /did you mean longestOutageS/,
  ],
  [changed(DESIGN_TEXT, { goals: [{ ...goal, atMost: '5' }] }), /atMost must be a number/],
  [
    changed(DESIGN_TEXT, {
      decisions: [{ text: 'x', options: ['replicas 1', 'replicas 0'] }],
      goals: [{ ...goal, faults: ['0 kill A/1'] }],
    }),
    /goal 1, faults: there is no node named A\/1/,
  ],
])('an invalid challenge is refused with its place and reason (%#)', (text, reason) => {
  expect(readLesson(text)).toMatch(reason);
});
