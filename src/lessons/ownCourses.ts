import type { Course } from '../formats/lessons/Lesson.ts';

/**
 * Lessons for a custom build of the page. `scripts/ownCourse.mjs` regenerates this module from
 * their folder.
 */
export const OWN_COURSES: readonly Course[] = [];
