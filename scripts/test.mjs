/**
 * `npm test` runs the quick suite and ends with the line `N passed, N failed`. `--full`, `--slow`
 * and `--gate` select the other suites. With `--no-skips`, a skipped test fails.
 *
 * Other arguments select tests from all suites: stages (`unit`, `e2e`, `conformance`), files,
 * folders or parts of their names. `-t` selects one test by name.
 */
import { spawnSync } from 'node:child_process';
import { NO_TESTS, printTally, tallyPlaywright, tallyVitest } from './test/tally.mjs';
import { listTestFiles, planOf, STAGES, SUITES } from './test/testPlan.mjs';

const REDIS_VERSION = '7.0.15';

function hasRedis() {
  const { stdout, error } = spawnSync('redis-server', ['--version'], { encoding: 'utf8' });
  return !error && stdout.includes(`v=${REDIS_VERSION}`);
}

/** Exits with 2 if an argument is invalid. */
function readPlan() {
  try {
    return planOf(process.argv.slice(2), listTestFiles());
  } catch (error) {
    console.error(`npm test: ${/** @type {Error} */ (error).message}`);
    process.exit(2);
  }
}

const { stages, name, suite, allowsSkips } = readPlan();
const isSelection = stages.size > 0;
const tallies = [];
// The stages never overlap. Conformance tests depend on the timers of real servers, and the other
// stages use every core.
for (const stage of isSelection ? stages.keys() : STAGES) {
  const projects = SUITES[isSelection ? 'full' : suite].filter((one) => one.startsWith(stage));
  if (projects.length === 0) continue;
  // Tests that the user has selected always run, and report a missing server themselves.
  if (stage === 'conformance' && !isSelection && !hasRedis()) {
    console.log(`left out: conformance, which needs redis-server ${REDIS_VERSION}`);
    tallies.push({ ...NO_TESTS, skipped: [{ file: stage }] });
    continue;
  }
  const startMs = performance.now();
  const choice = {
    projects,
    files: stages.get(stage) ?? [],
    name,
    label: isSelection ? 'selected' : suite,
  };
  tallies.push(await (stage === 'e2e' ? tallyPlaywright(choice) : tallyVitest(stage, choice)));
  console.log(`time: ${Math.round((performance.now() - startMs) / 1_000)} s for ${stage}`);
}
printTally(tallies, allowsSkips);
