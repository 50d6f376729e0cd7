import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import StallReporter from '../../scripts/test/stallReporter.mjs';

const MINUTE = 60_000;

function runningTwoFiles() {
  const onStall = vi.fn<(paths: readonly string[]) => void>();
  const reporter = new StallReporter({ onStall });
  reporter.onTestModuleQueued({ moduleId: 'a.test.ts' });
  reporter.onTestModuleQueued({ moduleId: 'b.test.ts' });
  return { reporter, onStall };
}

describe('the stall reporter', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('names the files that still run after ten minutes without a result', () => {
    const { reporter, onStall } = runningTwoFiles();
    reporter.onTestModuleEnd({ moduleId: 'a.test.ts' });
    vi.advanceTimersByTime(10 * MINUTE);

    expect(onStall.mock.calls).toEqual([[['b.test.ts']]]);
  });

  it('is silent while tests finish, and after the run has ended', () => {
    const { reporter, onStall } = runningTwoFiles();
    vi.advanceTimersByTime(9 * MINUTE);
    reporter.onTestCaseResult();
    vi.advanceTimersByTime(9 * MINUTE);
    reporter.onTestRunEnd();
    vi.advanceTimersByTime(60 * MINUTE);

    expect(onStall).not.toHaveBeenCalled();
  });
});
