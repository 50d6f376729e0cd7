/**
 * Assigns each test file to a tier, and the tiers to suites. In the lists below, a path that ends
 * in `/` is a folder.
 *
 * - `quick`: `npm test`. A unit test is in this tier unless `SLOW_UNIT_TESTS` lists it.
 * - `gate`: the slow tests that `.ci/run` adds.
 * - `nightly`: the other slow tests, which only `npm run test:full` runs.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../bin/run.mjs';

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
  'test/analysis/headline/versionHeadline.test.ts',
  'test/analysis/resilience/fixes.test.ts',
  'test/analysis/resilience/restarts.test.ts',
  'test/analysis/resilience/singleFailures.test.ts',
  'test/bridge/library/clocks.test.ts',
  'test/bridge/library/operations.test.ts',
  'test/bridge/library/supervisor.test.ts',
  'test/cli/checkAllReports.test.ts',
  'test/cli/checkFlags.test.ts',
  'test/cli/checkReports.test.ts',
  'test/cli/checkThread.test.ts',
  'test/cli/checkUpgrade.test.ts',
  'test/engine/clients/clientPolicies.test.ts',
  'test/engine/clients/logins.test.ts',
  'test/engine/clients/sentinelPolicies.test.ts',
  'test/engine/clients/withSentinels.test.ts',
  'test/engine/cluster/atomic/atomicMigration.test.ts',
  'test/engine/cluster/failureDetection/ReportLog.test.ts',
  'test/engine/cluster/socketless/sameAsSockets.test.ts',
  'test/engine/commands/keys/expiry.test.ts',
  'test/engine/copyWorld.test.ts',
  'test/engine/faults/messageFaults.test.ts',
  'test/engine/keyspace/rdbByteString.test.ts',
  'test/engine/observers/causes.test.ts',
  'test/engine/observers/earlyWarnings.test.ts',
  'test/engine/observers/electionCauses.test.ts',
  'test/engine/observers/failoverPhases.test.ts',
  'test/engine/observers/fillFrame.test.ts',
  'test/engine/observers/lastWrites.test.ts',
  'test/engine/persistence/aof/copies.test.ts',
  'test/engine/persistence/aof/flushAppendOnlyFile.test.ts',
  'test/engine/persistence/rdbFile.test.ts',
  'test/engine/persistence/save.test.ts',
  'test/engine/replication/rdbChannel.test.ts',
  'test/engine/replication/streamDelay.test.ts',
  'test/engine/scripting/hostile.test.ts',
  'test/engine/server/eventLoop/activity.test.ts',
  'test/engine/setup/settledStart.test.ts',
  'test/engine/supervisor/rollout.test.ts',
  'test/engine/versions/installedServer.test.ts',
  'test/engine/versions/rollingUpgrades.test.ts',
  'test/fidelity/',
  'test/guide/errors.test.ts',
  'test/guide/figures.test.ts',
  'test/twin/deployment/everyKeyCounts.test.ts',
  'test/host/heavyRun.test.ts',
  'test/host/live/deepCommands.test.ts',
  'test/host/live/wideCommands.test.ts',
  'test/host/trace/largeTrace.test.ts',
  'test/lessons/challenges/challenges.test.ts',
  'test/lessons/challenges/fullLength.test.ts',
  'test/lessons/challenges/seeds.test.ts',
  'test/lessons/compare.test.ts',
  'test/lessons/large.test.ts',
  'test/lessons/LessonPlayer.test.ts',
  'test/lessons/lessons.test.ts',
  'test/lessons/repeat.test.ts',
  'test/lessons/secondRound.test.ts',
  'test/lessons/textMatchesScreen.test.ts',
  'test/scenarios/incidents.test.ts',
  'test/scenarios/operate.test.ts',
  'test/scenarios/replication.test.ts',
  'test/scenarios/rollingRestart.test.ts',
  'test/scenarios/sentinel.test.ts',
  'test/simulation/',
  'test/store/lesson/playLesson.test.ts',
  'test/store/removeNode.test.ts',
  'test/tools/fidelity/charts.test.ts',
  'test/tools/fidelity/restarts.test.ts',
  'test/tools/fidelity/upgrades.test.ts',
  'test/tools/remedies/checkRemedy.test.ts',
  'test/tools/screen/checkScreen.test.ts',
  'test/tools/screen/regressionSeeds.test.ts',
  'test/tools/sentences/checkWords.test.ts',
  'test/views/dialogs/accuracy/comparison.test.ts',
  'test/views/whatIf/compare/describeOutcome.test.ts',
];

/** The browser tests that `npm test` runs: a failover in Chromium. */
const QUICK_BROWSER_TESTS = ['test/e2e/kill.test.ts'];

/** The slow tests of the gate. `.ci/run` must stay within 25 minutes on two cores. */
const GATE_TESTS = [
  // Released interfaces: links, files, storage, experiments, the package and the bridge.
  'test/analysis/experiments/ManyRuns.test.ts',
  'test/conformance/bridge/control.test.ts',
  'test/conformance/bridge/page.test.ts',
  'test/conformance/hosting/',
  'test/conformance/library/',
  'test/e2e/hosting.test.ts',
  'test/e2e/offline.test.ts',
  'test/e2e/package.test.ts',
  'test/e2e/released.test.ts',
  // The same history on every platform, and the same replies as each real server.
  'test/conformance/commandTable.test.ts',
  'test/conformance/newerServers.test.ts',
  'test/conformance/newerTables.test.ts',
  'test/conformance/realServer.test.ts',
  'test/e2e/determinism.test.ts',
  'test/fidelity/transcripts.test.ts',
  'test/tools/fidelity/charts.test.ts',
  'test/simulation/determinism.test.ts',
  // The verdicts of `slotscope check`: restarts, placement, outages, upgrades, purposes and reports.
  'test/cli/checkGate.test.ts',
  'test/cli/checkReports.test.ts',
  // Safe advice, and the lesson player.
  'test/analysis/diagnosis/safeRemedies.test.ts',
  'test/lessons/challenges/challenges.test.ts',
  'test/lessons/LessonPlayer.test.ts',
  'test/lessons/lessons.test.ts',
  'test/e2e/lessonLayout.test.ts',
  'test/e2e/lessonsPresented.test.ts',
  'test/e2e/design.test.ts',
  // Random seeds that have found a bug, and input that could hang the page.
  'test/conformance/readingTime.test.ts',
  'test/simulation/newerServers.test.ts',
  'test/simulation/operated.test.ts',
  'test/simulation/paths.test.ts',
  'test/simulation/repaired.test.ts',
  'test/simulation/sentinels.test.ts',
  'test/simulation/trees.test.ts',
  'test/tools/sentences/checkWords.test.ts',
  // The independent checks of the page, of lost writes and of availability.
  'test/simulation/independentChecks.test.ts',
  'test/tools/screen/checkScreen.test.ts',
  // The workbench of a challenge, and the played test of a solution.
  'test/e2e/workbench.test.ts',
  // The guide's figures and errors, and the pages of the site.
  'test/guide/errors.test.ts',
  'test/guide/figures.test.ts',
  'test/e2e/site.test.ts',
  'test/e2e/everyFigure.test.ts',
  // The first screen.
  'test/e2e/firstLoad.test.ts',
  'test/e2e/layout.test.ts',
  'test/e2e/page.test.ts',
  'test/e2e/picture.test.ts',
  'test/e2e/lastWrites.test.ts',
  'test/e2e/readmePicture.test.ts',
];

/** Every path that the lists name. */
export const LISTED_PATHS = [...SLOW_UNIT_TESTS, ...QUICK_BROWSER_TESTS, ...GATE_TESTS];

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
  if (isIn(GATE_TESTS)) return 'gate';
  if (isIn(QUICK_BROWSER_TESTS)) return 'quick';
  return isIn(['test/e2e/', 'test/conformance/', ...SLOW_UNIT_TESTS]) ? 'nightly' : 'quick';
}

/**
 * @param {string} file
 * @param {import('./testPlan.mjs').Suite} suite
 */
export function isInSuite(file, suite) {
  return SUITES[suite].includes(tierOf(file));
}
