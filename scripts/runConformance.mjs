/**
 * `npm run conformance`: runs all tests that use real Redis programs, and prints `N passed, N
 * failed`.
 *
 * With arguments, it runs only the differential test: `-- --family lists --seeds 2 --commands
 * 20000`.
 */
import { printTally, tallyVitest } from './tally.mjs';

const asked = process.argv.slice(2);
if (asked.length > 0) {
  const { run } = await import('./run.mjs');
  process.exitCode = await run(process.execPath, [
    'scripts/runNode.mjs',
    'test/conformance/cli.ts',
    ...asked,
  ]);
} else {
  printTally([await tallyVitest('conformance')]);
}
