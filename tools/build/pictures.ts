/**
 * `node scripts/runNode.mjs tools/build/pictures.ts FILE [NAME…]` plays all built-in runs, or the
 * named ones, and writes their thumbnails, one per line.
 */
import { writeFileSync } from 'node:fs';
import { thumbnailRuns } from '../../src/scenarios/picturedRuns.ts';
import { drawRun } from './drawRun.ts';
import { loadQuickJsInNode } from '../../src/quickjs/loadQuickJsInNode.ts';

const [file, ...names] = process.argv.slice(2);
if (file === undefined) throw new Error('name the file to write');
await loadQuickJsInNode();
const lines = thumbnailRuns()
  .filter(({ name }) => names.length === 0 || names.includes(name))
  .map((run) => `${JSON.stringify({ name: run.name, key: run.key, ...drawRun(run) })}\n`);
writeFileSync(file, lines.join(''));
