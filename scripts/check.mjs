/**
 * `npm run check`: checks types, lint, formatting and unused code. It runs every check, even after a
 * failure, and lists the failed checks at the end.
 */
import { runTool } from './run.mjs';

const FOLDERS = ['src', 'test', 'scripts', 'tools'];
const FILES = [...FOLDERS, 'vite.config.ts', 'vitest.config.ts', 'playwright.config.ts'];
const PROJECTS = [
  'tsconfig.json',
  'tsconfig.pure.json',
  'tsconfig.worker.json',
  'tsconfig.node.json',
];

/** @type {readonly (readonly [tool: string, args: readonly string[]])[]} */
const STEPS = [
  ...PROJECTS.map((project) => /** @type {const} */ (['typescript/bin/tsc', ['-p', project]])),
  // Pass the folders explicitly, because oxlint would otherwise lint node_modules too.
  ['oxlint/bin/oxlint', ['--deny-warnings', ...FILES]],
  ['oxfmt/bin/oxfmt', ['--check', ...FILES, 'index.html']],
  ['knip/bin/knip.js', []],
];

const failed = [];
for (const [tool, args] of STEPS) {
  const label = [tool.split('/', 1)[0], ...args].join(' ');
  console.log(`\n> ${label}`);
  if ((await runTool(tool, args)) !== 0) failed.push(label);
}
console.log(failed.length === 0 ? '\nAll checks passed.' : `\nFailed:\n  ${failed.join('\n  ')}`);
process.exitCode = failed.length === 0 ? 0 : 1;
