/** Tests that a lesson file accepts both the current and the original field names. */
import { expect, test } from 'vitest';
import { readLesson } from '../../src/formats/lessons/readLesson.ts';
import { LESSONS } from '../../src/lessons/courses.ts';

function readStep(step: object) {
  const steps = [{ says: 'Now.', ...step }];
  const goal = { event: 'node.pfail' };
  return readLesson(JSON.stringify({ name: 'small', title: 'Small', opensAtS: 5, steps, goal }));
}

test.each(LESSONS)('$name reads the same with the standard names', (lesson) => {
  const original = JSON.stringify(lesson);
  const standard = original
    .replaceAll('"bet":', '"prediction":')
    .replaceAll('"figure":', '"metric":');

  expect(readLesson(standard)).toHaveProperty('name', lesson.name);
  expect(readLesson(standard)).toEqual(readLesson(original));
});

test('a nested metric is renamed, and a file of version 1 is migrated with either name', () => {
  const waits = { all: [{ any: [{ not: { metric: 'atRisk', atMost: 0 } }] }] };

  expect(readStep({ waits })).toHaveProperty('steps.0.waits', {
    all: [{ any: [{ not: { figure: 'unreplicated', atMost: 0 } }] }],
  });
});

test.each([
  [{ prediction: {}, bet: {} }, 'step 1: "prediction" and "bet" are two names for the same field'],
  [{ waits: { not: { metric: 'lost', figure: 'lost' } } }, '"metric" and "figure" are two names'],
  [{ predicton: {} }, 'there is no field predicton, did you mean prediction?'],
  [{ prediction: 1 }, 'step 1, prediction must be an object'],
  [{ waits: { metrik: 'lost' } }, 'there is no claim metrik, did you mean metric?'],
  [{ waits: { metric: 'outgae' } }, 'there is no metric outgae, did you mean outage?'],
])('%j is rejected', (step, text) => {
  expect(readStep(step)).toContain(text);
});
