/** Lists the slow test files, which only `npm run test:full` runs. */

/**
 * Unit tests that run many long simulations or start a real server. A path that ends in `/` is a
 * folder.
 */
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
  'test/realServer.test.ts',
  'test/scenarios/incidents.test.ts',
  'test/scenarios/operate.test.ts',
  'test/simulation/',
  'test/store/lesson/playLesson.test.ts',
  'test/tools/sentences/',
  'test/views/accuracy/comparison.test.ts',
];

/** The browser tests that `npm test` runs: the main features in Chromium. */
const QUICK_BROWSER_TESTS = ['kill', 'link', 'partition'].map((name) => `test/e2e/${name}.test.ts`);

/** @param {string} file the test file's path relative to the project's root */
export function isSlow(file) {
  if (file.startsWith('test/conformance/')) return true;
  if (file.startsWith('test/e2e/')) return !QUICK_BROWSER_TESTS.includes(file);
  return SLOW_UNIT_TESTS.some((path) => file.startsWith(path));
}
