import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  brokenStage,
  browserTests,
  checkStage,
  failedUnits,
  NO_TESTS,
  skippedUnits,
  summarize,
  unhandledFailures,
} from '../../scripts/test/tally.mjs';
import { TITLES } from '../../scripts/test/testPlan.mjs';

const file = (status: string, tests: Record<string, string>) => ({
  name: join(process.cwd(), 'test/a.test.ts'),
  status,
  assertionResults: Object.entries(tests).map(([fullName, status]) => ({ fullName, status })),
});

describe('the failures that a run reports', () => {
  it('include failed tests, by file and name', () => {
    const files = [
      file('passed', { 'a b': 'passed' }),
      file('failed', { c: 'passed', d: 'failed' }),
    ];

    expect(failedUnits(files)).toEqual([{ file: 'test/a.test.ts', name: 'd' }]);
  });

  it('include a file that does not load or whose setup fails', () => {
    expect(failedUnits([file('failed', {}), file('failed', { a: 'skipped' })])).toHaveLength(2);
  });

  it('include an error thrown outside any test, with the file that was running', () => {
    const VITEST_TEST_PATH = join(process.cwd(), 'test/a.test.ts');
    const errors = [{ message: 'x', stack: 'Error: x\nat y', VITEST_TEST_PATH }, { message: 'z' }];

    expect(unhandledFailures('unit', errors)).toEqual([
      { file: 'test/a.test.ts', error: 'unhandled Error: x at y' },
      { file: 'unit', error: 'unhandled z' },
    ]);
  });

  it('include an end-to-end test with the names of its groups', () => {
    const spec = (title: string, status: string) => ({
      file: 'e.test.ts',
      title,
      tests: [{ status }],
    });
    const group = { title: 'on a phone', specs: [spec('bad', 'unexpected')] };
    const specs = [spec('good', 'expected'), spec('in WebKit', 'skipped')];
    const file = { title: 'e.test.ts', specs, suites: [group] };

    expect(browserTests(file, 'unexpected')).toEqual([
      { file: 'test/e2e/e.test.ts', name: 'on a phone bad' },
    ]);
    expect(browserTests(file, 'skipped')).toEqual([
      { file: 'test/e2e/e.test.ts', name: 'in WebKit' },
    ]);
  });
});

describe('the summary of a run', () => {
  const skipped = skippedUnits([file('passed', { a: 'passed', b: 'skipped', c: 'todo' })]);
  const tally = { passed: 1, failures: [], skipped };

  it('names each skipped test', () => {
    expect(summarize([tally], true)).toEqual({
      lines: ['skipped: test/a.test.ts › b', 'skipped: test/a.test.ts › c', '1 passed, 0 failed'],
      isPassed: true,
    });
  });

  it('does not count a test of another suite as skipped', () => {
    const files = [file('passed', { a: 'skipped', 'b @costly': 'skipped' })];
    const namesIn = (titles?: RegExp) => skippedUnits(files, titles).map(({ name }) => name);

    expect(namesIn(TITLES.gate)).toEqual(['a']);
    expect(namesIn(TITLES.costly)).toEqual(['b @costly']);
    expect(namesIn(TITLES.full)).toEqual(['a', 'b @costly']);
  });

  it('only names a skipped test of the server that has no package', () => {
    const own = { ...tally, skipped: [{ file: 'a', name: 'on valkey-8.1' }] };

    expect(summarize([own], false).lines).toEqual([
      'skipped: a › on valkey-8.1',
      '1 passed, 0 failed',
    ]);
  });

  it('allows a skipped test of a client that only an environment variable locates', () => {
    const isAllowed = (name: string): boolean =>
      summarize([{ ...tally, skipped: [{ file: 'a', name }] }], false).isPassed;

    expect(isAllowed('Jedis (needs SLOTSCOPE_JEDIS_CLASSPATH)')).toBe(true);
    expect(isAllowed('redis-py (needs python3-redis)')).toBe(false);
  });

  it('counts a skipped test as a failure if skips are not allowed', () => {
    const { lines, isPassed } = summarize([tally], false);

    expect(lines).toContain('failed: test/a.test.ts › b › must not be skipped');
    expect([lines.at(-1), isPassed]).toEqual(['1 passed, 2 failed', false]);
  });

  it('is a failure if one stage crashed or was empty, although another passed', () => {
    const { lines } = summarize(
      [
        checkStage('unit', 0, tally),
        checkStage('e2e', 1, tally),
        checkStage('conformance', 0, NO_TESTS),
      ],
      true,
    );

    expect(lines.filter((line) => line.includes('failed'))).toEqual([
      'failed: e2e › exit code 1',
      'failed: conformance › no test ran',
      '2 passed, 2 failed',
    ]);
  });

  it('is a failure if a stage did not finish, or if no test ran', () => {
    expect(summarize([tally, brokenStage('e2e', 'no Chromium')], true).isPassed).toBe(false);
    expect(summarize([NO_TESTS], true).isPassed).toBe(false);
  });
});
