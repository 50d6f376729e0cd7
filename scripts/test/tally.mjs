import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { ROOT, run, runTool } from '../../bin/run.mjs';
import { repeatCommand } from './testPlan.mjs';

const PLAYWRIGHT = 'node_modules/@playwright/test/cli.js';

/**
 * A test is identified by its `file` and, unless the whole file or stage is meant, its `name`: the
 * titles of its groups and of the test, in the form that `-t` accepts. `error` describes a failure
 * that belongs to no test, and `command` repeats one that `npm test` cannot select.
 *
 * @typedef {{ file: string, name?: string, error?: string, command?: string }} TestId
 * @typedef {{ passed: number, failures: readonly TestId[], skipped: readonly TestId[] }} Tally
 */

/**
 * @typedef {object} Choice
 * @property {readonly string[]} projects
 * @property {readonly string[]} files empty for all files of the projects
 * @property {string | undefined} [name] the one test to run
 * @property {RegExp | undefined} [titles] matches the titles of the tests to run
 * @property {string} label the suite or `selected`, which begins the report's file name
 * @property {boolean} [hasLowPriority]
 */

/** @type {Tally} */
export const NO_TESTS = { passed: 0, failures: [], skipped: [] };
const REPORTS = join(ROOT, '.build/test-reports');
const STACK_LINES = 4;
/** `.ci/install` cannot install this server, or the clients that such a variable locates, so their tests may always be skipped. */
const WITHOUT_PACKAGE = /valkey-8\.1|needs SLOTSCOPE_/;

/**
 * The result of a test stage that did not finish. It counts as one failure, so that it is not
 * mistaken for a success.
 *
 * @param {string} stage
 * @param {string} error
 * @returns {Tally}
 */
export function brokenStage(stage, error, tally = NO_TESTS) {
  return { ...tally, failures: [{ file: stage, error }] };
}

/**
 * Runs projects of vitest.config.ts, or some of their files, and counts the results.
 *
 * @param {string} stage
 * @param {Choice} choice
 * @returns {Promise<Tally>}
 */
export async function tallyVitest(stage, choice) {
  const { projects, files, name, label, hasLowPriority = false } = choice;
  const titles = name === undefined ? choice.titles : new RegExp(`^${literally(name)}$`);
  const report = emptyReport(`${label}-${stage}.json`);
  const errors = emptyReport(`${label}-${stage}-errors.json`);
  const args = [
    'run',
    ...projects.map((project) => `--project=${project}`),
    '--allowOnly=false',
    '--reporter=dot',
    '--reporter=json',
    '--reporter=./scripts/test/stallReporter.mjs',
    '--reporter=./scripts/test/failureReporter.mjs',
    `--outputFile.json=${report}`,
    ...(titles ? ['-t', titles.source] : []),
    ...files,
  ];
  // An exclusion in the caller's environment must not shorten a suite.
  const env = {
    SLOTSCOPE_UNHANDLED_ERRORS: errors,
    SLOTSCOPE_EXCLUDED_TESTS: '',
    SLOTSCOPE_STAGE: stage,
  };
  const code = await runTool('vitest/vitest.mjs', args, { hasLowPriority, env });
  const result = readReport(report);
  const unhandled = unhandledFailures(stage, readReport(errors) ?? []);
  if (!result && unhandled.length === 0) return brokenStage(stage, 'vitest wrote no report');
  const results = result?.testResults ?? [];
  return checkStage(stage, code, {
    passed: result?.numPassedTests ?? 0,
    failures: [...failedUnits(results), ...unhandled],
    skipped: skippedUnits(results, titles),
  });
}

/**
 * @param {string} project
 * @param {readonly { message: string, stack?: string, VITEST_TEST_PATH?: string }[]} errors
 * @returns {TestId[]}
 */
export function unhandledFailures(project, errors) {
  return errors.map(({ message, stack = message, VITEST_TEST_PATH: path }) => ({
    file: path === undefined ? project : relative(ROOT, path),
    error: `unhandled ${stack.split('\n').slice(0, STACK_LINES).join(' ')}`,
  }));
}

/** @typedef {{ name: string, status: string, assertionResults: { status: string, fullName: string }[] }} FileResult */

/**
 * @param {readonly FileResult[]} files
 * @returns {TestId[]}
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
 * @param {readonly FileResult[]} files
 * @param {RegExp} [titles] Vitest also reports the tests that this pattern did not select as skipped
 * @returns {TestId[]}
 */
export function skippedUnits(files, titles = /(?:)/) {
  return files.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status !== 'passed' && status !== 'failed')
      .filter(({ fullName }) => titles.test(fullName))
      .map(({ fullName }) => ({ file: relative(ROOT, name), name: fullName })),
  );
}

/**
 * Runs the browser tests, or some of their files, against the built page, and counts the results.
 *
 * @param {Choice} choice
 * @returns {Promise<Tally>}
 */
export async function tallyPlaywright({ projects, files, name, titles, label }) {
  const pattern = name === undefined ? titles?.source : ` ${literally(name)}$`;
  const report = emptyReport(`${label}-e2e.json`);
  const args = [
    'test',
    ...projects.map((project) => `--project=${project}`),
    '--forbid-only',
    '--reporter=list,json',
    // Tracing doubles a test's time, so only selected files are traced.
    ...(files.length > 0 ? ['--trace=retain-on-failure'] : []),
    ...(pattern === undefined ? [] : ['-g', pattern]),
    ...files.map((file) => `/${literally(file)}$`),
  ];
  const env = { PLAYWRIGHT_JSON_OUTPUT_FILE: report };
  // Playwright removes colours itself, and its workers warn about the NO_COLOR that `runTool` sets.
  const code = await run(process.execPath, [PLAYWRIGHT, ...args], { env });
  const result = readReport(report);
  if (!result) return brokenStage('e2e', 'Playwright wrote no report');
  // The outermost suite in Playwright's report is the test file.
  const testsThatAre = (/** @type {string} */ status) =>
    result.suites.flatMap((/** @type {Suite} */ file) => browserTests(file, status));
  return checkStage('e2e', code, {
    passed: result.stats.expected,
    failures: testsThatAre('unexpected'),
    skipped: testsThatAre('skipped'),
  });
}

/**
 * @typedef {{ file: string, title: string, tests: { status: string }[] }} Spec
 * @typedef {{ title: string, specs: Spec[], suites?: Suite[] }} Suite
 */

/**
 * @param {Suite} suite
 * @param {string} status Playwright's status of the tests to list
 * @param {readonly string[]} groups the titles of the enclosing groups
 * @returns {TestId[]}
 */
export function browserTests({ specs, suites = [] }, status, groups = []) {
  const own = specs.filter(({ tests }) => tests.some((test) => test.status === status));
  return [
    ...own.map(({ file, title }) => ({
      file: `test/e2e/${file}`,
      name: [...groups, title].join(' '),
    })),
    ...suites.flatMap((suite) => browserTests(suite, status, [...groups, suite.title])),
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
 * Counts a stage as a failure if it crashed or had no tests, even though no test failed.
 *
 * @param {string} stage
 * @param {number} code
 * @param {Tally} tally
 * @returns {Tally}
 */
export function checkStage(stage, code, tally) {
  if (tally.failures.length > 0) return tally;
  if (code !== 0) return brokenStage(stage, `exit code ${code}`, tally);
  return tally.passed + tally.skipped.length > 0 ? tally : brokenStage(stage, 'no test ran');
}

/**
 * The summary of a run: each skipped test, each failure with the command that reruns it, and the
 * totals.
 *
 * @param {readonly Tally[]} tallies
 * @param {boolean} allowsSkips if false, a skipped test counts as a failure
 * @returns {{ lines: string[], isPassed: boolean }}
 */
export function summarize(tallies, allowsSkips) {
  const passed = tallies.reduce((sum, tally) => sum + tally.passed, 0);
  const skipped = tallies.flatMap((tally) => tally.skipped);
  const forbidden = skipped.filter((test) => !allowsSkips && !WITHOUT_PACKAGE.test(titleOf(test)));
  const failures = [
    ...tallies.flatMap((tally) => tally.failures),
    ...forbidden.map((test) => ({ ...test, error: 'must not be skipped' })),
  ];
  const lines = [
    ...skipped
      .filter((test) => !forbidden.includes(test))
      .map((test) => `skipped: ${titleOf(test)}`),
    ...failures.flatMap((test) => [
      `failed: ${titleOf(test)}`,
      `  ${test.command ?? repeatCommand(test.file, test.name)}`,
    ]),
    `${passed} passed, ${failures.length} failed`,
  ];
  return { lines, isPassed: failures.length === 0 && passed > 0 };
}

/**
 * Prints the summary of a run, and sets the exit code.
 *
 * @param {readonly Tally[]} tallies
 */
export function printTally(tallies, allowsSkips = true) {
  const { lines, isPassed } = summarize(tallies, allowsSkips);
  console.log(lines.join('\n'));
  process.exitCode = isPassed ? 0 : 1;
}

/** @param {TestId} test */
function titleOf({ file, name, error }) {
  return [file, name, error].filter(Boolean).join(' › ');
}

/** @param {string} name */
function emptyReport(name) {
  mkdirSync(REPORTS, { recursive: true });
  const path = join(REPORTS, name);
  rmSync(path, { force: true });
  return path;
}

/** @param {string} path */
function readReport(path) {
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined;
}
