import { writeFileSync } from 'node:fs';
import { defineConfig } from 'vitest/config';

/**
 * `unit` is what `npm run check` runs: fast, in Node, no real server and no browser. `npm test` adds the slower suites,
 * which have a folder each.
 */
const SLOWER = ['e2e', 'sim-long', 'conformance', 'bench'];

const unhandledErrors: unknown[] = [];

/** An error outside any test fails the run, but the JSON report omits it. `scripts/tally.mjs` reads this file to name it. */
function saveUnhandledError(error: object): void {
  const path = process.env['SLOTSCOPE_UNHANDLED_ERRORS'];
  const { message, stack } = error as Error;
  unhandledErrors.push({ ...error, message, stack });
  if (path !== undefined) writeFileSync(path, JSON.stringify(unhandledErrors));
}

export default defineConfig({
  test: {
    // Every core; vitest alone would keep one back.
    maxWorkers: '100%',
    // A module is stripped of its types once for each state of its text, not once a run.
    experimental: { fsModuleCache: true, fsModuleCachePath: '.build/vitest' },
    onUnhandledError: saveUnhandledError,
    projects: [
      {
        test: {
          name: 'unit',
          include: ['test/**/*.test.{ts,tsx}'],
          exclude: SLOWER.map((folder) => `test/${folder}/**`),
          // Files share modules that are loaded and compiled already: half of the time of a fresh module
          // graph for every file. What modules keep is emptied between them.
          isolate: false,
          setupFiles: [
            'src/engine/lua.ts',
            'test/support/emptyTables.ts',
            'test/support/freshStores.ts',
          ],
          pool: 'threads',
          // A test waits for virtual time only; this is for machines that are busy with other things.
          testTimeout: 180_000,
        },
      },
      {
        // Real redis-server, redis-cli and clients, on real clocks: one file at a time has the machine's attention.
        test: {
          name: 'conformance',
          include: ['test/conformance/**/*.test.ts'],
          setupFiles: ['src/engine/lua.ts'],
          pool: 'forks',
          fileParallelism: false,
          testTimeout: 180_000,
          hookTimeout: 60_000,
        },
      },
    ],
  },
});
