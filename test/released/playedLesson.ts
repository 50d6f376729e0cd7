import { stepText } from '../../src/content/lessons/formatStep.ts';
import { contentIdOf } from '../../src/model/formats/lessons/contentIdOf.ts';
import type { Lesson } from '../../src/model/formats/lessons/Lesson.ts';
import { LessonBench } from '../support/LessonBench.ts';

/**
 * Plays a lesson, choosing the first answer of each question, and returns what a later release must
 * reproduce. A suggested caption belongs to the release that plays the lesson, so it is left out.
 */
export async function playedLesson(lesson: Lesson) {
  const played = new LessonBench({ simulatesOnce: true });
  const end = await played.solve(lesson);
  const steps = new Map(played.states.map((state) => [state.at, state]));
  return {
    contentId: contentIdOf(lesson),
    steps: [...steps.values()].map((state) => ({
      atUs: state.facts.summary.nowUs,
      caption: stepText(state, 'en', (value) => JSON.stringify(value), '(suggested)'),
    })),
    missed: end.missed,
  };
}
