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
  'test/analysis/headline/versionHeadline.slow.test.ts',
  'test/analysis/resilience/fixes.slow.test.ts',
  'test/analysis/resilience/restarts.slow.test.ts',
  'test/analysis/resilience/singleFailures.slow.test.ts',
  'test/bridge/library/clocks.slow.test.ts',
  'test/bridge/library/operations.slow.test.ts',
  'test/bridge/library/supervisor.slow.test.ts',
  'test/cli/checkAllReports.slow.test.ts',
  'test/cli/checkFlags.slow.test.ts',
  'test/cli/checkReports.long.test.ts',
  'test/cli/checkThread.slow.test.ts',
  'test/cli/checkUpgrade.slow.test.ts',
  'test/engine/clients/clientPolicies.slow.test.ts',
  'test/engine/clients/logins.slow.test.ts',
  'test/engine/clients/sentinelPolicies.slow.test.ts',
  'test/engine/clients/withSentinels.slow.test.ts',
  'test/engine/cluster/atomic/atomicMigration.slow.test.ts',
  'test/engine/cluster/failureDetection/ReportLog.slow.test.ts',
  'test/engine/cluster/socketless/sameAsSockets.slow.test.ts',
  'test/engine/commands/keys/expiry.slow.test.ts',
  'test/engine/copyWorld.slow.test.ts',
  'test/engine/faults/messageFaults.slow.test.ts',
  'test/engine/keyspace/rdbByteString.slow.test.ts',
  'test/engine/observers/causes.slow.test.ts',
  'test/engine/observers/earlyWarnings.slow.test.ts',
  'test/engine/observers/electionCauses.slow.test.ts',
  'test/engine/observers/failoverPhases.slow.test.ts',
  'test/engine/observers/fillFrame.slow.test.ts',
  'test/engine/observers/lastWrites.slow.test.ts',
  'test/engine/persistence/aof/copies.slow.test.ts',
  'test/engine/persistence/aof/flushAppendOnlyFile.slow.test.ts',
  'test/engine/persistence/rdbFile.slow.test.ts',
  'test/engine/persistence/save.slow.test.ts',
  'test/engine/replication/rdbChannel.slow.test.ts',
  'test/engine/replication/streamDelay.slow.test.ts',
  'test/engine/scripting/hostile.slow.test.ts',
  'test/engine/server/eventLoop/activity.slow.test.ts',
  'test/engine/setup/settledStart.slow.test.ts',
  'test/engine/supervisor/rollout.slow.test.ts',
  'test/engine/versions/installedServer.slow.test.ts',
  'test/engine/versions/rollingUpgrades.slow.test.ts',
  'test/fidelity/',
  'test/guide/errors.long.test.ts',
  'test/guide/figures.long.test.ts',
  'test/twin/deployment/everyKeyCounts.slow.test.ts',
  'test/host/heavyRun.slow.test.ts',
  'test/host/live/deepCommands.slow.test.ts',
  'test/host/live/wideCommands.slow.test.ts',
  'test/host/trace/largeTrace.slow.test.ts',
  'test/lessons/challenges/challenges.long.test.ts',
  'test/lessons/challenges/fullLength.slow.test.ts',
  'test/lessons/challenges/seeds.slow.test.ts',
  'test/lessons/compare.slow.test.ts',
  'test/lessons/large.slow.test.ts',
  'test/lessons/LessonPlayer.long.test.ts',
  'test/lessons/lessons.long.test.ts',
  'test/lessons/repeat.slow.test.ts',
  'test/lessons/secondRound.slow.test.ts',
  'test/lessons/textMatchesScreen.slow.test.ts',
  'test/scenarios/incidents.slow.test.ts',
  'test/scenarios/operate.slow.test.ts',
  'test/scenarios/replication.slow.test.ts',
  'test/scenarios/rollingRestart.slow.test.ts',
  'test/scenarios/sentinel.slow.test.ts',
  'test/simulation/',
  'test/store/lesson/playLesson.slow.test.ts',
  'test/store/removeNode.slow.test.ts',
  'test/tools/fidelity/charts.long.test.ts',
  'test/tools/fidelity/restarts.slow.test.ts',
  'test/tools/fidelity/upgrades.slow.test.ts',
  'test/tools/remedies/checkRemedy.slow.test.ts',
  'test/tools/screen/checkScreen.long.test.ts',
  'test/tools/screen/regressionSeeds.slow.test.ts',
  'test/tools/sentences/checkWords.long.test.ts',
  'test/views/dialogs/accuracy/comparison.slow.test.ts',
  'test/views/whatIf/compare/describeOutcome.slow.test.ts',
];

/** The browser tests that `npm test` runs: a failover in Chromium. */
const QUICK_BROWSER_TESTS = ['test/e2e/kill.smoke.test.ts'];

/** The slow tests of the gate. `.ci/run` must stay within 25 minutes on two cores. */
const GATE_TESTS = [
  // Released interfaces: links, files, storage, experiments, the package and the bridge.
  'test/analysis/experiments/ManyRuns.long.test.ts',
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
  'test/fidelity/transcripts.long.test.ts',
  'test/tools/fidelity/charts.long.test.ts',
  'test/simulation/determinism.long.test.ts',
  // The verdicts of `slotscope check`: restarts, placement, outages, upgrades, purposes and reports.
  'test/cli/checkGate.long.test.ts',
  'test/cli/checkReports.long.test.ts',
  // Safe advice, and the lesson player.
  'test/analysis/diagnosis/safeRemedies.long.test.ts',
  'test/lessons/challenges/challenges.long.test.ts',
  'test/lessons/LessonPlayer.long.test.ts',
  'test/lessons/lessons.long.test.ts',
  'test/e2e/lessonLayout.test.ts',
  'test/e2e/lessonsPresented.test.ts',
  'test/e2e/design.test.ts',
  // Random seeds that have found a bug, and input that could hang the page.
  'test/conformance/readingTime.test.ts',
  'test/simulation/newerServers.long.test.ts',
  'test/simulation/operated.long.test.ts',
  'test/simulation/paths.long.test.ts',
  'test/simulation/repaired.long.test.ts',
  'test/simulation/sentinels.long.test.ts',
  'test/simulation/trees.long.test.ts',
  'test/tools/sentences/checkWords.long.test.ts',
  // The independent checks of the page, of lost writes and of availability.
  'test/simulation/independentChecks.long.test.ts',
  'test/tools/screen/checkScreen.long.test.ts',
  // The workbench of a challenge, and the played test of a solution.
  'test/e2e/workbench.test.ts',
  // The guide's figures and errors, and the pages of the site.
  'test/guide/errors.long.test.ts',
  'test/guide/figures.long.test.ts',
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
