/** A learner's position on the learning path. */
import type { Course, Lesson } from '../../../formats/lessons/Lesson.ts';
import { COURSES, EXERCISES, withRepeats } from '../../../lessons/courses.ts';
import type { LessonProgress } from '../../../store/lesson/lessonsDone.ts';

/** Returns the lesson in progress, or else the first unfinished one on the path. */
export function nextOf({ done, begun }: LessonProgress): Lesson | undefined {
  return (
    EXERCISES.find(({ name }) => name === begun?.name) ??
    COURSES.flatMap(({ lessons }) => lessons).find(({ name }) => !done.includes(name))
  );
}

/** Returns the lessons to list for a course. A repeat is listed once the learner has started it. */
export function listedIn(course: Course, { done, begun }: LessonProgress): readonly Lesson[] {
  return withRepeats(course).filter(
    (lesson) =>
      course.lessons.includes(lesson) || done.includes(lesson.name) || lesson.name === begun?.name,
  );
}
