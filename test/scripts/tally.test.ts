import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { failedBrowserTests, failedUnits, unhandledFailures } from '../../scripts/tally.mjs';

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
    const journey = (title: string, ok: boolean) => ({ file: 'e.test.ts', title, ok });
    const group = { title: 'on a phone', specs: [journey('bad', false)] };
    const file = { title: 'e.test.ts', specs: [journey('good', true)], suites: [group] };

    expect(failedBrowserTests(file, [])).toEqual([
      { file: 'test/e2e/e.test.ts', name: 'on a phone bad' },
    ]);
  });
});
