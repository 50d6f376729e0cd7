/**
 * Runs a TypeScript entry in Node: `node scripts/runNode.mjs [node flags] tools/sim.ts [arguments]`.
 *
 * An entry that wants worker threads can start itself again by `import.meta.filename`: its program is one file.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ensurePageIsBuilt } from './buildPage.mjs';
import { bundleNode } from './bundleNode.mjs';
import { endWithNpm } from './endWithNpm.mjs';
import { ROOT, run } from './run.mjs';

const args = process.argv.slice(2);
const at = args.findIndex((argument) => !argument.startsWith('-'));
const entry = args[at];
if (entry === undefined || !existsSync(join(ROOT, entry))) {
  console.error(`no such entry: ${entry ?? '(none given)'}`);
  process.exit(2);
}
const flags = ['--enable-source-maps', ...args.slice(0, at)];
// The bridge serves the built page when asked to.
if (args.some((argument) => /^--ui(=|$)/.test(argument)) && !(await ensurePageIsBuilt()))
  process.exit(1);
const program = [...flags, await bundleNode(entry), ...args.slice(at + 1)];
endWithNpm();
process.exitCode = await run(process.execPath, program, { tied: true });
