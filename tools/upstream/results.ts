/** Reads the lines that an adapter prints with `report`, and counts them by cause. */

/** Failures that are expected, because the tests need something that is not simulated. */
export interface SetAside {
  readonly cause: string;
  /** Matches `FILE: TITLE | ERROR`. */
  readonly pattern: RegExp;
}

export interface TestResult {
  readonly text: string;
  /** `passed`, `failed`, `skipped`, or `set aside: ` and a cause. */
  readonly outcome: string;
}

/**
 * Some tests repeat in a loop, so passing titles that differ only in their numbers count once. A
 * file that does not print `done` has an additional failure.
 */
export function readResults(
  file: string,
  output: string,
  setAside: readonly SetAside[],
): TestResult[] {
  const lines = output.split('\n');
  const textsWith = (status: string): string[] =>
    lines.filter((line) => line.startsWith(status)).map((line) => line.slice(status.length));
  const passed = new Set(textsWith('[ok] ').map((text) => text.replaceAll(/\d+/g, 'N')));
  const failures = textsWith('[err] ').map((text) => {
    const cause = setAside.find(({ pattern }) => pattern.test(`${file}: ${text}`))?.cause;
    return { text, outcome: cause === undefined ? 'failed' : `set aside: ${cause}` };
  });
  if (!lines.includes('done'))
    failures.push({ text: 'the file did not finish', outcome: 'failed' });
  return [
    ...[...passed].map((text) => ({ text, outcome: 'passed' })),
    ...failures,
    ...textsWith('[skip] ').map((text) => ({ text, outcome: 'skipped' })),
  ];
}

/** One entry for each outcome, such as `12 passed`. Passes and failures are always listed. */
export function formatCounts(results: readonly TestResult[]): string[] {
  const outcomes = results.map(({ outcome }) => outcome).toSorted();
  return [...new Set(['passed', 'failed', ...outcomes])].map(
    (outcome) => `${outcomes.filter((other) => other === outcome).length} ${outcome}`,
  );
}
