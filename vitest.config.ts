import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { configDefaults, defineConfig, type TestProjectConfiguration } from 'vitest/config';
import type { ProjectConfig } from 'vitest/node';
import { LongFilesFirst } from './scripts/test/LongFilesFirst.mjs';

/** Unit test files to leave out. Vitest's own `--exclude` does not apply to projects. */
const EXCLUDED = process.env['SLOTSCOPE_EXCLUDED_TESTS']?.split(',').filter(Boolean) ?? [];

/** The folders of `src` that need neither JSX nor Vite. */
const NATIVE_FOLDERS = [
  ...'base protocol formats scenarios shell engine lab quickjs runs lessons host'.split(' '),
  ...'twin guide charts i18n sentences store files bridge cli'.split(' '),
];
/** Matches the project's folder, whatever punctuation and separators its path has. */
const ROOT_PATTERN = fileURLToPath(new URL('.', import.meta.url))
  .slice(0, -1)
  .replaceAll(/\W/g, '.');

/**
 * Node loads these folders itself. Vitest's module runner turns each use of an import
 * into a getter call, which makes a simulation about twice as slow. The folders import only each
 * other, so no module is loaded twice.
 */
const NATIVE_SIMULATION = {
  execArgv: ['--import', new URL('scripts/test/loadSources.mjs', import.meta.url).href],
  server: {
    deps: {
      external: [
        new RegExp(`${ROOT_PATTERN}/src/[a-z]+/(?:${NATIVE_FOLDERS.join('|')})/.*[.](?:ts|mjs)$`),
      ],
    },
  },
};

/** Vitest's default of one second would make a wait for a condition depend on the machine's load. */
const expect = { poll: { timeout: 30_000 } };

const unhandledErrors: unknown[] = [];

/** An error outside any test fails the run, but the JSON report omits it. `scripts/test/tally.mjs` reads this file to name it. */
function saveUnhandledError(error: object): void {
  const path = process.env['SLOTSCOPE_UNHANDLED_ERRORS'];
  const { message, stack } = error as Error;
  unhandledErrors.push({ ...error, message, stack });
  if (path !== undefined) writeFileSync(path, JSON.stringify(unhandledErrors));
}

/** Vitest colours its output even in a file or a pipe, and decides so before it loads this file. */
function removeColours(stream: NodeJS.WriteStream): void {
  if (stream.isTTY || process.env['FORCE_COLOR']) return;
  const write = stream.write.bind(stream);
  stream.write = (chunk: string | Uint8Array, ...rest: never[]): boolean =>
    write(typeof chunk === 'string' ? stripVTControlCharacters(chunk) : chunk, ...rest);
}

removeColours(process.stdout);
removeColours(process.stderr);

/** Unit tests run in Node, with no real server and no browser. */
function unitProject(name: string, stem: string, exclude: string[] = []): TestProjectConfiguration {
  return {
    test: {
      name,
      ...NATIVE_SIMULATION,
      expect,
      include: [`test/**/${stem}.test.{ts,tsx}`],
      exclude: ['**/node_modules/**', 'test/{e2e,conformance}/**', ...exclude, ...EXCLUDED],
      // Test files share loaded and compiled modules, which halves the run time. Module state is
      // reset between files.
      isolate: false,
      setupFiles: [
        'src/simulator/engine/lua.ts',
        'test/support/withQuickJs.ts',
        'test/support/emptyTables.ts',
        'test/support/freshPage.ts',
        'test/support/seedProperties.ts',
      ],
      pool: 'forks',
      // Tests wait only for virtual time. Beside the conformance tests, they may get a tenth of a core.
      testTimeout: 540_000,
      hookTimeout: 540_000,
    },
  };
}

/** Conformance tests mostly wait for real servers, so more files than cores run at once. */
function conformanceProject(
  name: string,
  stem: string,
  exclude: string[] = [],
  options: ProjectConfig = {},
): TestProjectConfiguration {
  return {
    test: {
      name,
      ...NATIVE_SIMULATION,
      expect,
      include: [`test/conformance/**/${stem}.test.{ts,tsx}`],
      exclude,
      setupFiles: ['src/simulator/engine/lua.ts'],
      pool: 'forks',
      isolate: false,
      maxWorkers: 4,
      maxConcurrency: 12,
      // Vitest needs a separate group for projects with their own number of workers.
      sequence: { groupOrder: 1 },
      testTimeout: 180_000,
      // Copying or removing an installed project takes minutes on a slow, busy disk.
      hookTimeout: 600_000,
      ...options,
    },
  };
}

export default defineConfig({
  test: {
    // Use every core. By default vitest leaves one unused.
    maxWorkers: '100%',
    sequence: { sequencer: LongFilesFirst },
    // Cache transformed modules, so that types are stripped once per edit rather than once per run.
    // Vitest empties its cache when the dependencies have changed, so stages that start together cannot share one.
    fsModuleCache: true,
    fsModuleCachePath: `.build/vitest/${process.env['SLOTSCOPE_STAGE'] ?? 'unit'}`,
    // Vitest does not see the imports of the folders that Node loads, so it cannot tell which tests an edit affects.
    forceRerunTriggers: [
      ...configDefaults.forceRerunTriggers,
      `**/src/*/{${NATIVE_FOLDERS.join(',')}}/**/*.{ts,mjs}`,
    ],
    onUnhandledError: saveUnhandledError,
    // A file's suffix selects its project; see docs/developing.md.
    projects: [
      unitProject('unit', '*', ['**/*.{long,slow}.test.*']),
      unitProject('unit-long', '*.long'),
      unitProject('unit-slow', '*.slow'),
      conformanceProject('conformance', '*', ['**/*.{slow,steady}.test.*']),
      conformanceProject('conformance-steady', '*.steady', [], {
        setupFiles: ['test/conformance/library/steadyTime.ts', 'src/simulator/engine/lua.ts'],
        isolate: true,
        testTimeout: 540_000,
      }),
      conformanceProject('conformance-slow', '*.slow'),
    ],
  },
});
