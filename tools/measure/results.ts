/** Summarizes and prints the results of measurements. */

export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
}

/** The median, 95th percentile and maximum. */
export function spreadOf(times: readonly number[]) {
  const sorted = times.toSorted((a, b) => a - b);
  const [medianMs, p95Ms, mostMs] = [0.5, 0.95, 1].map((share) =>
    Math.round(sorted[Math.min(times.length - 1, Math.floor(times.length * share))] ?? 0),
  );
  return { times: times.length, medianMs, p95Ms, mostMs };
}

export function report(result: object): void {
  console.log(JSON.stringify(result));
}

/** Prints the number of comparisons, and sets the exit code to 1 if any of them failed. */
export function reportTally(total: number, failed: number): void {
  console.log(`${total - failed} passed, ${failed} failed`);
  if (failed > 0) process.exitCode = 1;
}
