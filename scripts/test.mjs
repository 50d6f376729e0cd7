/**
 * `npm test` runs the quick suite and ends with the line `N passed, N failed`. `--full`, `--slow`
 * and `--gate` select the other suites of `suites.mjs`. With `--no-skips`, a skipped test fails.
 *
 * Other arguments select tests from all suites: stages (`unit`, `e2e`, `conformance`), files,
 * folders or parts of their names. `-t` selects one test by name.
 */
import { spawnSync } from 'node:child_process';
import { ensurePageIsBuilt } from './build/buildPage.mjs';
import { ensureChromium } from './test/chromium.mjs';
import { isInSuite, testFiles } from './test/suites.mjs';
import { brokenStage, NO_TESTS, printTally, tallyPlaywright, tallyVitest } from './test/tally.mjs';
import { planOf, stageOf, STAGES } from './test/testPlan.mjs';

/**
 * @typedef {import('./test/tally.mjs').Choice} Choice
 * @typedef {import('./test/testPlan.mjs').Stage} Stage
 */

const REDIS_VERSION = '7.0.15';

/**
 * @param {Stage} stage
 * @param {Choice} choice
 * @returns {Promise<import('./test/tally.mjs').Tally>}
 */
async function tallyStage(stage, choice) {
  if (stage !== 'e2e') return tallyVitest(stage, choice);
  if (!(await ensurePageIsBuilt())) return brokenStage(stage, 'the page does not build');
  const chromiumPath = await ensureChromium();
  return chromiumPath ? tallyPlaywright(chromiumPath, choice) : brokenStage(stage, 'no Chromium');
}

function hasRedis() {
  const { stdout, error } = spawnSync('redis-server', ['--version'], { encoding: 'utf8' });
  return !error && stdout.includes(`v=${REDIS_VERSION}`);
}

/**
 * @param {import('./test/testPlan.mjs').Plan} plan
 * @returns {[Stage, Choice][]}
 */
function choicesOf({ stages, name, suite }) {
  if (stages.size > 0)
    return [...stages].map(([stage, files]) => [
      stage,
      { files, isTraced: files.length > 0, ...(name !== undefined && { name }) },
    ]);
  return STAGES.flatMap((stage) => {
    const all = testFiles().filter((file) => stageOf(file) === stage);
    const files = all.filter((file) => isInSuite(file, suite));
    const excluded = all.filter((file) => !isInSuite(file, suite));
    if (files.length === 0) return [];
    // The paths of all unit tests would exceed the length of a command line on Windows.
    return [[stage, stage === 'unit' && excluded.length < files.length ? { excluded } : { files }]];
  });
}

/** Exits with 2 if an argument is invalid. */
function readPlan() {
  try {
    return planOf(process.argv.slice(2), testFiles());
  } catch (error) {
    console.error(`npm test: ${/** @type {Error} */ (error).message}`);
    process.exit(2);
  }
}

const plan = readPlan();
const tallies = [];
// The stages never overlap. Conformance tests depend on the timers of real servers, and the other
// stages use every core.
for (const [stage, choice] of choicesOf(plan)) {
  // Tests that the user has selected always run, and report a missing server themselves.
  if (stage === 'conformance' && plan.stages.size === 0 && !hasRedis()) {
    console.log(`left out: conformance, which needs redis-server ${REDIS_VERSION}`);
    tallies.push({ ...NO_TESTS, skipped: [{ file: stage }] });
    continue;
  }
  const startMs = performance.now();
  tallies.push(await tallyStage(stage, choice));
  console.log(`time: ${Math.round((performance.now() - startMs) / 1_000)} s for ${stage}`);
}
printTally(tallies, plan.allowsSkips);
