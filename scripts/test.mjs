/**
 * `npm test` runs the quick suite and ends with the line `N passed, N failed`. `--full` runs every
 * test, and `--slow` only the tests that the quick suite leaves out.
 *
 * Other arguments select tests from all suites: stages (`unit`, `e2e`, `conformance`), files,
 * folders or parts of their names. `-t` selects one test by name.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ensurePageIsBuilt } from './buildPage.mjs';
import { ensureChromium } from './chromium.mjs';
import { ROOT } from './run.mjs';
import { BROKEN, printTally, tallyPlaywright, tallyVitest } from './tally.mjs';
import { isSlow } from './slowTests.mjs';
import { planOf, stageOf } from './testPlan.mjs';

const REDIS_VERSION = '7.0.15';

/** @returns {string[]} */
function testFiles() {
  return readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.test\.tsx?$/.test(path))
    .map((path) => `test/${path.replaceAll('\\', '/')}`);
}

/**
 * @param {import('./tally.mjs').Choice} [choice]
 * @returns {Promise<import('./tally.mjs').Tally>}
 */
async function tallyBrowser(choice) {
  if (!(await ensurePageIsBuilt())) return BROKEN;
  const chromiumPath = await ensureChromium();
  return chromiumPath ? tallyPlaywright(chromiumPath, choice) : BROKEN;
}

/** @param {import('./testPlan.mjs').Suite} suite */
async function tallySuite(suite) {
  const isChosen = (/** @type {string} */ file) =>
    suite === 'full' || isSlow(file) === (suite === 'slow');
  const filesOf = (/** @type {string} */ stage) =>
    testFiles().filter((file) => stageOf(file) === stage);
  // Conformance tests mostly wait for real servers, so the other tests run concurrently at a lower
  // priority.
  const beside = suite === 'quick' ? undefined : startConformance();
  const hasLowPriority = beside !== undefined;
  const slowUnits = filesOf('unit').filter(isSlow);
  const units = { quick: { excluded: slowUnits }, slow: { files: slowUnits }, full: {} }[suite];
  const tallies = [
    await tallyVitest('unit', { ...units, stepsBack: hasLowPriority }),
    await tallyBrowser({ files: filesOf('e2e').filter(isChosen), stepsBack: hasLowPriority }),
  ];
  return beside ? [...tallies, await beside] : tallies;
}

function startConformance() {
  const { stdout, error } = spawnSync('redis-server', ['--version'], { encoding: 'utf8' });
  if (!error && stdout.includes(`v=${REDIS_VERSION}`))
    return tallyVitest('conformance', { isAside: true });
  console.log(`left out: conformance, which needs redis-server ${REDIS_VERSION}`);
  return undefined;
}

/** @param {import('./testPlan.mjs').Plan} plan */
async function tallyChosen({ stages, name }) {
  const tallies = [];
  for (const [stage, files] of stages) {
    const choice = { files, isTraced: files.length > 0, ...(name !== undefined && { name }) };
    tallies.push(await (stage === 'e2e' ? tallyBrowser(choice) : tallyVitest(stage, choice)));
  }
  return tallies;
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
printTally(await (plan.stages.size === 0 ? tallySuite(plan.suite) : tallyChosen(plan)));
