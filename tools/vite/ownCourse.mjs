/**
 * A Vite plugin that adds a custom course (lessons and saved runs) to the page. See
 * docs/hosting.md.
 */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readCourse, titleOfRun } from './readCourse.mjs';
import { courseFolder } from './siteDocuments.mjs';
import { ROOT, run } from '../../bin/run.mjs';

/** @typedef {import('./readCourse.mjs').CourseFiles} CourseFiles */
/** @typedef {import('../build/playCourse.ts').PlayedRun} PlayedRun */

const RUN = 'course-run-';

/** @returns the built-in lessons, labs and challenges, and those of the course */
export async function readExercises() {
  const { withOwnCourses } = await import('../../src/content/lessons/courses.ts');
  return withOwnCourses(coursesOf(requireValid(await readCourse(courseFolder())))).exercises;
}

/**
 * Any error fails the build, so that an incomplete course is never published.
 *
 * @template Value
 * @param {Value | string} result a string is an error message
 * @returns {Value}
 */
function requireValid(result) {
  if (typeof result !== 'string') return result;
  console.error(`The course in ${courseFolder()} cannot be built. ${result}`);
  return process.exit(1);
}

/** @param {CourseFiles} course */
function coursesOf({ title, lessons }) {
  return lessons.length === 0 ? [] : [{ name: 'own', title, lessons }];
}

/** @returns {Promise<import('vite').Plugin>} */
export async function ownCourse() {
  const course = requireValid(await readCourse(courseFolder()));
  const played = requireValid(await playedRunsOf(course));
  const { runs } = course;
  const cards = runs.map(({ file }, at) => {
    const card = { name: RUN + at, title: titleOfRun(file), ...played[at] };
    return `{ ...${JSON.stringify(card)}, load: () => import('${RUN}${at}') }`;
  });
  return {
    name: 'slotscope:own-course',
    enforce: 'pre',
    resolveId: { filter: { id: /^course-run-\d+$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: {
        id: /\/src\/(content\/lessons\/ownCourses|page\/app\/scenarios\/ownRuns)\.ts$|course-run-\d+$/,
      },
      handler(id) {
        if (id.endsWith('/ownCourses.ts'))
          return `export const OWN_COURSES = ${JSON.stringify(coursesOf(course))};`;
        if (id.endsWith('/ownRuns.ts')) return `export const OWN_RUNS = [${cards.join(', ')}];`;
        return `export const text = ${JSON.stringify(runs[Number(id.split(RUN)[1])]?.text)};`;
      },
    },
  };
}

/**
 * Simulates the course's runs in a child process, so that a build without a course does not have to
 * load the engine.
 *
 * @param {CourseFiles} course
 * @returns {Promise<readonly PlayedRun[] | string>} the runs, or the first error message
 */
async function playedRunsOf({ worlds, runs }) {
  if (worlds.length + runs.length === 0) return [];
  const file = join(ROOT, `.build/course.${process.pid}.json`);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify({ worlds, runs }));
  const code = await run(process.execPath, ['scripts/runNode.mjs', 'tools/build/course.ts', file]);
  const played =
    code === 0 ? JSON.parse(readFileSync(file, 'utf8')) : 'Its runs could not be simulated.';
  rmSync(file);
  return played;
}
