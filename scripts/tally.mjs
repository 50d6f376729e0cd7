import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { ROOT, runTool } from './run.mjs';
import { repeatCommand } from './testPlan.mjs';

/**
 * A failure has the test's `file` and, unless the whole file failed, its `name`: the titles of its
 * groups and of the test, in the form that `-t` accepts. `error` describes a failure that belongs
 * to no test.
 *
 * @typedef {{ file: string, name?: string, error?: string }} Failure
 * @typedef {{ passed: number, failed: number, failures: readonly Failure[] }} Tally
 */

/**
 * @typedef {object} Choice
 * @property {readonly string[]} [files] absent or empty: all files
 * @property {readonly string[]} [excluded] files to leave out
 * @property {string} [name] the one test to run
 * @property {boolean} [isTraced] browser tests keep a trace when they fail, which doubles their time
 * @property {boolean} [isAside] another stage is printing, so the output is held until the end
 * @property {boolean} [stepsBack] run at a lower priority
 */

/**
 * The result of a test stage that could not run at all. It counts as one failure, so that it is not
 * mistaken for a success.
 */
export const BROKEN = Object.freeze({ passed: 0, failed: 1, failures: [] });
/**
 * The `nice` value of low-priority test stages, which gives them about half the normal CPU share.
 * With a smaller share, they would starve on a busy machine.
 */
const LOW_PRIORITY_NICE = 3;
const STACK_LINES = 4;

/**
 * Runs one project of vitest.config.ts, or some of its files, and counts the results.
 *
 * @param {string} project
 * @param {Choice} [choice]
 * @returns {Promise<Tally>}
 */
export async function tallyVitest(project, choice = {}) {
  const { files = [], excluded = [], name } = choice;
  const report = emptyReport(`vitest-${project}.json`);
  const errors = emptyReport(`vitest-${project}-errors.json`);
  const args = [
    'run',
    `--project=${project}`,
    '--reporter=dot',
    '--reporter=json',
    '--reporter=./scripts/stallReporter.mjs',
    `--outputFile.json=${report}`,
    ...(name === undefined ? [] : ['-t', `^${literally(name)}$`]),
    ...files,
  ];
  const env = { SLOTSCOPE_UNHANDLED_ERRORS: errors, SLOTSCOPE_EXCLUDED_TESTS: excluded.join(',') };
  const code = await runStage('vitest/vitest.mjs', args, choice, env);
  const result = readReport(report);
  const unhandled = unhandledFailures(project, readReport(errors) ?? []);
  if (!result) return unhandled.length > 0 ? settle(project, code, 0, unhandled) : BROKEN;
  const failures = [...failedUnits(result.testResults), ...unhandled];
  return settle(project, code, result.numPassedTests, failures);
}

/**
 * @param {string} project
 * @param {readonly { message: string, stack?: string, VITEST_TEST_PATH?: string }[]} errors
 * @returns {Failure[]}
 */
export function unhandledFailures(project, errors) {
  return errors.map(({ message, stack = message, VITEST_TEST_PATH: path }) => ({
    file: path === undefined ? project : relative(ROOT, path),
    error: `unhandled ${stack.split('\n').slice(0, STACK_LINES).join(' ')}`,
  }));
}

/**
 * @param {{ name: string, status: string, assertionResults: { status: string, fullName: string }[] }[]} files
 * @returns {Failure[]}
 */
export function failedUnits(files) {
  return files.flatMap(({ name, status, assertionResults }) => {
    const file = relative(ROOT, name);
    const tests = assertionResults.filter((test) => test.status === 'failed');
    // A file that fails to load, or whose setup fails, has no failed test, so report the file
    // itself.
    if (tests.length === 0 && status === 'failed') return [{ file }];
    return tests.map(({ fullName }) => ({ file, name: fullName }));
  });
}

/**
 * Runs the browser tests, or some of their files, against the built page, and counts the results.
 *
 * @param {string} chromiumPath
 * @param {Choice} [choice]
 * @returns {Promise<Tally>}
 */
export async function tallyPlaywright(chromiumPath, choice = {}) {
  const { files = [], name } = choice;
  const report = emptyReport('playwright.json');
  const args = [
    'test',
    '--reporter=list,json',
    ...(choice.isTraced ? ['--trace=retain-on-failure'] : []),
    ...(name === undefined ? [] : ['-g', ` ${literally(name)}$`]),
    ...files.map((file) => `/${literally(file)}$`),
  ];
  const env = { CHROMIUM_PATH: chromiumPath, PLAYWRIGHT_JSON_OUTPUT_FILE: report };
  const code = await runStage('@playwright/test/cli.js', args, choice, env);
  const result = readReport(report);
  if (!result) return BROKEN;
  const { expected, flaky } = result.stats;
  // The outermost suite in Playwright's report is the test file.
  const failures = result.suites.flatMap((/** @type {Suite} */ file) =>
    failedBrowserTests(file, []),
  );
  return settle('e2e', code, expected + flaky, failures);
}

/**
 * @typedef {{ file: string, title: string, ok: boolean }} Spec
 * @typedef {{ title: string, specs: Spec[], suites?: Suite[] }} Suite
 */

/**
 * @param {Suite} suite
 * @param {readonly string[]} groups the titles of the enclosing groups
 * @returns {Failure[]}
 */
export function failedBrowserTests({ specs, suites = [] }, groups) {
  const own = specs.filter(({ ok }) => !ok);
  return [
    ...own.map(({ file, title }) => ({
      file: `test/e2e/${file}`,
      name: [...groups, title].join(' '),
    })),
    ...suites.flatMap((suite) => failedBrowserTests(suite, [...groups, suite.title])),
  ];
}

/**
 * Escapes a text for literal matching in a regular expression.
 *
 * @param {string} text
 */
function literally(text) {
  return text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`);
}

/**
 * @param {string} tool
 * @param {readonly string[]} args
 * @param {Choice} choice
 * @param {Record<string, string>} [env]
 */
async function runStage(tool, args, { isAside = false, stepsBack = false }, env = {}) {
  const nice = stepsBack ? LOW_PRIORITY_NICE : 0;
  if (!isAside) return runTool(tool, args, { env, nice });
  const log = join(ROOT, '.build', `${basename(tool)}.log`);
  const output = openSync(log, 'w');
  const code = await runTool(tool, args, { env, nice, output });
  closeSync(output);
  process.stdout.write(readFileSync(log));
  return code;
}

/**
 * @param {string} stage
 * @param {number} code the run's exit code; a non-zero code counts as a failure even if no test
 *   failed
 * @param {number} passed
 * @param {readonly Failure[]} failures
 * @returns {Tally}
 */
function settle(stage, code, passed, failures) {
  const isUnexplained = code !== 0 && failures.length === 0;
  const all = isUnexplained ? [{ file: stage, error: `exit code ${code}` }] : failures;
  return { passed, failed: all.length, failures: all };
}

/**
 * Prints the summary of a run: each failure with the command that reruns it, and the number of
 * passed tests.
 *
 * @param {readonly Tally[]} tallies
 */
export function printTally(tallies) {
  const [passed, failed] = [sumOf(tallies, 'passed'), sumOf(tallies, 'failed')];
  for (const { file, name, error } of tallies.flatMap(({ failures }) => failures)) {
    console.log(`failed: ${[file, name, error].filter(Boolean).join(' › ')}`);
    console.log(`  ${repeatCommand(file, name)}`);
  }
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed > 0 || passed === 0 ? 1 : 0;
}

/**
 * @param {readonly Tally[]} tallies
 * @param {'passed' | 'failed'} count
 */
function sumOf(tallies, count) {
  return tallies.reduce((sum, tally) => sum + tally[count], 0);
}

/** @param {string} name */
function emptyReport(name) {
  mkdirSync(join(ROOT, '.build'), { recursive: true });
  const path = join(ROOT, '.build', name);
  rmSync(path, { force: true });
  return path;
}

/** @param {string} path */
function readReport(path) {
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined;
}
