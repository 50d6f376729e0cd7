import type { Course } from '../formats/lessons/Lesson.ts';

/** The lessons of whoever builds the page. `scripts/ownCourse.mjs` writes this module anew from their folder. */
export const OWN_COURSES: readonly Course[] = [];
