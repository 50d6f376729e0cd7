/**
 * `npm run check`: runs the static checks and the quick unit tests, even after a failure, and lists the
 * failed checks at the end. `--static` leaves out the unit tests. `--types` and `--lint` select
 * the checks of `npm run typecheck` and `npm run lint`.
 */
import { globSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { readOptions } from '../src/node/cli/arguments.mjs';
import { ROOT, runTool } from '../bin/run.mjs';

const FOLDERS = ['src', 'test', 'bin', 'scripts', 'tools'];
const FILES = [...FOLDERS, ...globSync('*.config.ts', { cwd: ROOT })];
const PROJECTS = [
  'tsconfig.json',
  'tsconfig.pure.json',
  'tsconfig.worker.json',
  'tsconfig.node.json',
];

/** TypeScript starts four checkers by default, and each repeats some of the others' work. */
const CHECKERS = String(Math.min(4, availableParallelism()));
/** The type checkers are Go programs, which are faster if they collect garbage less often. */
const env = { GOGC: '400', GOMEMLIMIT: '4GiB' };

/** @typedef {readonly [tool: string, args: readonly string[]]} Step */

/** @type {readonly Step[]} */
const TYPES = PROJECTS.map((project) => [
  'typescript/bin/tsc',
  ['-p', project, '--checkers', CHECKERS],
]);
/** @type {readonly Step[]} */
const LINT = [
  // Pass the folders explicitly, because oxlint would otherwise lint node_modules too.
  ['oxlint/bin/oxlint', ['--deny-warnings', ...FILES]],
  ['oxfmt/bin/oxfmt', ['--check', ...FILES, 'index.html']],
  ['knip/bin/knip.js', []],
];
/** @type {Step} */
const UNIT_TESTS = ['vitest/vitest.mjs', ['run', '--project=unit', '--reporter=dot']];

const options = readOptions(process.argv.slice(2), {
  static: { kind: 'flag' },
  types: { kind: 'flag' },
  lint: { kind: 'flag' },
});
const chosen = [
  ...(options['static'] || options['types'] ? TYPES : []),
  ...(options['static'] || options['lint'] ? LINT : []),
];
const failed = [];
for (const [tool, args] of chosen.length > 0 ? chosen : [...TYPES, ...LINT, UNIT_TESTS]) {
  const label = [tool.split('/', 1)[0], ...args].join(' ');
  console.log(`\n> ${label}`);
  if ((await runTool(tool, args, { env })) !== 0) failed.push(label);
}
console.log(failed.length === 0 ? '\nAll checks passed.' : `\nFailed:\n  ${failed.join('\n  ')}`);
process.exitCode = failed.length === 0 ? 0 : 1;
