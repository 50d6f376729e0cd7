/**
 * `node tools/measure/compareHistories.mjs REVISION [SEEDS]` checks that random runs behave as they
 * did at an earlier commit.
 *
 * It compares every trace event, console reply and count of each run, and shows the first differing
 * lines of the first seed that differs.
 */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { earlierCheckout, outputOf } from './earlierCheckout.mjs';
import { ROOT } from '../../scripts/run.mjs';

const HISTORY_SCRIPT = 'test/simulation/history.ts';

/**
 * Runs the history script in a checkout and returns its output lines.
 *
 * @param {string} checkout
 * @param {readonly string[]} args
 */
function report(checkout, args) {
  const program = ['scripts/runNode.mjs', HISTORY_SCRIPT, ...args];
  return outputOf(process.execPath, program, checkout).trimEnd().split('\n');
}

const [revision, seeds = '200'] = process.argv.slice(2);
if (revision === undefined || !/^[1-9]\d*$/.test(seeds)) {
  console.error('usage: node tools/measure/compareHistories.mjs REVISION [SEEDS]');
  process.exit(2);
}
const { commit, folder, remove } = earlierCheckout(revision);
copyFileSync(join(ROOT, HISTORY_SCRIPT), join(folder, HISTORY_SCRIPT));
const then = report(folder, [seeds]);
const now = report(ROOT, [seeds]);
const different = now.filter((line, at) => line !== then[at]);
const first = different[0]?.split(' ')[0];
if (first !== undefined) {
  const [old, young] = [folder, ROOT].map((checkout) => report(checkout, ['--seed', first]));
  const at = (young ?? []).findIndex((line, index) => line !== old?.[index]);
  console.log(`seed ${first}, line ${at + 1}\n${commit}: ${old?.[at]}\nnow: ${young?.[at]}`);
}
remove();
console.log(`${now.length - different.length} passed, ${different.length} failed`);
process.exitCode = different.length === 0 ? 0 : 1;
