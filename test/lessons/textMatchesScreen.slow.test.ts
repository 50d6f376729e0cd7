/**
 * Whenever a lesson pauses, its sentence must match what is on screen, for every lesson and action
 * in both languages.
 */
import { expect, test } from 'vitest';
import { TAKEOVER } from '../../src/lessons/failover/takeover.ts';
import { isUnread } from '../support/lessonWalk/claimsIn.ts';
import { claimsOf, contradictions } from '../support/lessonWalk/contradictions.ts';
import { walkLesson } from '../support/lessonWalk/walkLesson.ts';
import { SMALL_LESSONS } from '../support/smallLessons.ts';

test.each(SMALL_LESSONS.map((lesson) => [lesson.name, lesson] as const))(
  '%s describes what is on screen, whatever the user chooses',
  async (_, lesson) => {
    const stops = await walkLesson(lesson);
    expect([...new Set(stops.flatMap(contradictions))]).toEqual([]);
    for (const stop of stops)
      expect([stop.place, ...claimsOf(stop, 'zh')]).toEqual([stop.place, ...claimsOf(stop, 'en')]);
    // The closing text depends on whether the user solved the task.
    const endings = (isSolved: boolean): readonly string[] =>
      stops.flatMap((stop) => (stop.isSolved === isSolved ? [stop.sentence.en] : []));
    const solved = endings(true);
    expect(endings(false).filter((text) => solved.includes(text))).toEqual([]);
  },
);

test('a sentence about the wrong node is found, in either language', async () => {
  const steps = TAKEOVER.steps.map((step, at) =>
    at === 1 ? { ...step, text: { en: 'B is down.', zh: 'B 已宕机。' } } : step,
  );
  const stops = await walkLesson({ ...TAKEOVER, steps });
  expect(stops.flatMap(contradictions)).toEqual([
    'takeover/2 “B is down.”: B runs',
    'takeover/2 “B 已宕机。”: B runs',
  ]);
});

test('an unrecognized statement about a node is detected', () => {
  expect(isUnread('They say that A was elected.', 'en')).toBe(true);
  expect(isUnread('If A was elected, we would know.', 'en')).toBe(false);
});
