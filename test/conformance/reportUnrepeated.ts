/**
 * Prints a difference that disappeared when the test waited or repeated its steps. A busy machine can cause
 * one, so it does not fail the test, but it may also be a rare bug.
 */
export function reportUnrepeated(difference: string): void {
  process.stdout.write(`\nThis difference did not last:\n${difference}\n\n`);
}
