/**
 * Assigns each test file to a tier, and the tiers to suites. In the lists below, a path that ends
 * in `/` is a folder.
 *
 * - `quick`: `npm test`. A unit test is in this tier unless it is listed here.
 * - `gate`: `.ci/run` adds these. A browser or conformance test is in this tier unless it is listed here.
 * - `nightly`: only `npm run test:full` runs these.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './run.mjs';

/** @typedef {'quick' | 'gate' | 'nightly'} Tier */

/** @type {Readonly<Record<import('./testPlan.mjs').Suite, readonly Tier[]>>} */
const SUITES = {
  quick: ['quick'],
  gate: ['gate'],
  slow: ['gate', 'nightly'],
  full: ['quick', 'gate', 'nightly'],
};

/** Unit tests that run many long simulations. */
const SLOW_UNIT_TESTS = [
  'test/analysis/diagnosis/',
  'test/analysis/experiments/',
  'test/analysis/resilience/fixes.test.ts',
  'test/engine/clients/sentinelPolicies.test.ts',
  'test/engine/cluster/socketless/sameAsSockets.test.ts',
  'test/engine/observers/causes.test.ts',
  'test/engine/observers/electionCauses.test.ts',
  'test/engine/observers/failoverPhases.test.ts',
  'test/engine/observers/fillFrame.test.ts',
  'test/engine/scripting/hostile.test.ts',
  'test/fidelity/',
  'test/lessons/large.test.ts',
  'test/lessons/LessonPlayer.test.ts',
  'test/lessons/lessons.test.ts',
  'test/lessons/textMatchesScreen.test.ts',
  'test/scenarios/incidents.test.ts',
  'test/scenarios/operate.test.ts',
  'test/simulation/',
  'test/store/lesson/playLesson.test.ts',
  'test/tools/sentences/',
  'test/views/accuracy/comparison.test.ts',
];

/** The browser tests that `npm test` runs: the main features in Chromium. */
const QUICK_BROWSER_TESTS = ['kill', 'link', 'partition'].map((name) => `test/e2e/${name}.test.ts`);

const NIGHTLY_TESTS = ['test/e2e/browsers.test.ts', 'test/e2e/manyRunsMemory.test.ts'];

/** Every path that the lists name. */
export const LISTED_PATHS = [...SLOW_UNIT_TESTS, ...QUICK_BROWSER_TESTS, ...NIGHTLY_TESTS];

/** @returns {string[]} the paths of all test files, relative to the project's root */
export function testFiles() {
  return readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.test\.tsx?$/.test(path))
    .map((path) => `test/${path.replaceAll('\\', '/')}`);
}

/**
 * @param {string} file
 * @returns {Tier}
 */
function tierOf(file) {
  const isIn = (/** @type {readonly string[]} */ paths) =>
    paths.some((path) => file.startsWith(path));
  if (isIn(NIGHTLY_TESTS)) return 'nightly';
  if (isIn(QUICK_BROWSER_TESTS)) return 'quick';
  return isIn(['test/e2e/', 'test/conformance/', ...SLOW_UNIT_TESTS]) ? 'gate' : 'quick';
}

/**
 * @param {string} file
 * @param {import('./testPlan.mjs').Suite} suite
 */
export function isInSuite(file, suite) {
  return SUITES[suite].includes(tierOf(file));
}
