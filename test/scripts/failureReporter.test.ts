import { resolve } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { TestCase } from 'vitest/node';
import FailureReporter from '../../scripts/test/failureReporter.mjs';

test('a failed test is named with its error as soon as it ends, and a passed one is not', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());

  for (const state of ['passed', 'failed'])
    new FailureReporter().onTestCaseResult({
      fullName: 'adds',
      module: { moduleId: resolve('a.test.ts') },
      result: () => ({ state, errors: [{ message: 'expected 2' }] }),
    } as unknown as TestCase);

  expect(log.mock.calls).toEqual([['\n× a.test.ts › adds\n  expected 2']]);
});
