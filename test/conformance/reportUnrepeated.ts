/**
 * Prints a difference that did not recur when its steps were repeated. A busy machine can cause
 * one, so it does not fail the test, but it may also be a rare bug.
 */
export function reportUnrepeated(difference: string): void {
  process.stdout.write(`\nThis difference did not recur:\n${difference}\n\n`);
}
