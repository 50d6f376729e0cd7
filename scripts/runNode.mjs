/**
 * Runs a TypeScript entry point in Node: `node scripts/runNode.mjs [node flags] tools/sim.ts
 * [arguments]`.
 *
 * The bundle is a single file, so an entry point can start worker threads from
 * `import.meta.filename`.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ensurePageIsBuilt } from './build/buildPage.mjs';
import { bundleNode } from './build/bundleNode.mjs';
import { endWithNpm } from '../bin/endWithNpm.mjs';
import { ROOT, run } from '../bin/run.mjs';

const args = process.argv.slice(2);
const at = args.findIndex((argument) => !argument.startsWith('-'));
const entry = args[at];
if (entry === undefined || !existsSync(join(ROOT, entry))) {
  console.error(`no such entry point: ${entry ?? '(none given)'}`);
  process.exit(2);
}
const flags = ['--enable-source-maps', ...args.slice(0, at)];
// With `--ui`, the bridge server also serves the web page, so build the page first.
if (args.some((argument) => /^--ui(=|$)/.test(argument)) && !(await ensurePageIsBuilt()))
  process.exit(1);
const program = [...flags, await bundleNode(entry), ...args.slice(at + 1)];
endWithNpm();
process.exitCode = await run(process.execPath, program, { tied: true });
