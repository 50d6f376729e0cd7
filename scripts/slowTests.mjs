/** Which test files `npm test` leaves to `npm run test:full`. */

/** Unit tests that play many long simulations. A path that ends in `/` is a folder. */
const SLOW_UNIT_TESTS = ['test/analysis/diagnosis/'];

/** The browser tests that `npm test` runs: the main features in Chromium. */
const QUICK_BROWSER_TESTS = ['kill', 'link', 'partition'].map((name) => `test/e2e/${name}.test.ts`);

/** @param {string} file from the project's root */
export function isSlow(file) {
  if (file.startsWith('test/conformance/')) return true;
  if (file.startsWith('test/e2e/')) return !QUICK_BROWSER_TESTS.includes(file);
  return SLOW_UNIT_TESTS.some((path) => file.startsWith(path));
}
