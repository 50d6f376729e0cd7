/**
 * `npm test` runs the quick suite and ends with the line `N passed, N failed`. `--full`, `--slow`,
 * `--gate` and `--costly` select the other suites. With `--no-skips`, a skipped test fails.
 *
 * Other arguments select tests from all suites: stages (`unit`, `e2e`, `conformance`), files,
 * folders or parts of their names. `-t` selects one test by name. `--full` with only stages runs those
 * stages as the full suite does, and the simulation loop's fresh seeds then belong to `unit`.
 */
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { ensurePageIsBuilt } from './build/buildPage.mjs';
import { bundlePackage } from './build/bundleNode.mjs';
import { bundleEngine } from './test/bundleEngine.mjs';
import { tallyFreshSeeds } from './test/freshSeeds.mjs';
import { brokenStage, NO_TESTS, printTally, tallyPlaywright, tallyVitest } from './test/tally.mjs';
import { listTestFiles, planOf, SUITES, TITLES } from './test/testPlan.mjs';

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

const { stages, name, suite, isSelection, allowsSkips } = readPlan();
const hasStage = (/** @type {import('./test/testPlan.mjs').Stage} */ stage) =>
  stages.size === 0 || stages.has(stage);
// `run` waits for the stage that a signal ends. The next stage must not start.
let isInterrupted = false;
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => (isInterrupted = true));

/**
 * @param {import('./test/testPlan.mjs').Stage} stage
 * @returns {Promise<import('./test/tally.mjs').Tally>}
 */
async function runStage(stage) {
  const projects = SUITES[isSelection ? 'full' : suite].filter((one) => one.startsWith(stage));
  if (projects.length === 0 || !hasStage(stage)) return NO_TESTS;
  if (isInterrupted) return brokenStage(stage, 'interrupted');
  // Tests that the user has selected always run, and report a missing server themselves.
  if (stage === 'conformance' && !isSelection && !hasRedis()) {
    console.log(`left out: conformance, which needs redis-server ${REDIS_VERSION}`);
    return { ...NO_TESTS, skipped: [{ file: stage }] };
  }
  const startMs = performance.now();
  const choice = {
    projects,
    files: stages.get(stage) ?? [],
    name,
    titles: isSelection ? undefined : TITLES[suite],
    label: isSelection ? 'selected' : suite,
    hasLowPriority:
      stage === 'unit' && hasStage('conformance') && (isSelection || suite !== 'quick'),
  };
  const tally = await (stage === 'e2e' ? tallyPlaywright(choice) : tallyVitest(stage, choice));
  // Another stage may be in the middle of a line, and .ci/run reads only whole lines.
  console.log(`\ntime: ${Math.round((performance.now() - startMs) / 1_000)} s for ${stage}`);
  return tally;
}

const seed =
  !isSelection && suite === 'full'
    ? (process.env['SLOTSCOPE_SEED'] ??= String(randomInt(1e9)))
    : null;
const seedNote = `SLOTSCOPE_SEED=${seed} repeats this run's samples and random seeds.`;
if (seed !== null) console.log(seedNote);
// As in the gate, all tests share one build with a URL and a course.
if (seed !== null || (!isSelection && suite === 'costly'))
  process.loadEnvFile(new URL('../test/published/site.env', import.meta.url));
if (!isSelection && suite === 'quick') process.env['SLOTSCOPE_PLAYGROUND_ONLY'] = '1';
// Tests that run at the same time would otherwise each start these builds.
else if (!isSelection && !(await Promise.all([ensurePageIsBuilt(), bundlePackage()]))[0])
  process.exit(1);
// Selected tests load the engine's own files, so that their stack traces name those files.
if (!isSelection) process.env['SLOTSCOPE_ENGINE_BUNDLE'] = await bundleEngine();
// Conformance tests mostly wait for the timers of real servers. The unit tests use the cores meanwhile,
// at a lower priority so that those timers stay accurate.
const tallies = await Promise.all([runStage('unit'), runStage('conformance')]);
tallies.push(await runStage('e2e'));
if (seed !== null && hasStage('unit'))
  tallies.push(isInterrupted ? brokenStage('sim', 'interrupted') : await tallyFreshSeeds(seed));
if (seed !== null) console.log(seedNote);
if (!isSelection && suite === 'quick')
  console.log(
    'The quick suite uses no real server, and few browser tests. `npm run test:full` runs every test.',
  );
printTally(tallies, allowsSkips);
