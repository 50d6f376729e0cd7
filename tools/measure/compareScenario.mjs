/**
 * `node tools/measure/compareScenario.mjs REVISION heal|runs [SIZE]` compares the CPU time of a whole
 * scenario with an earlier commit: the heal of a partitioned cluster with SIZE masters, or the question
 * on timeouts with SIZE seeds. The two commits take turns. The exit status is 1 if their histories differ.
 */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { earlierCheckout } from './earlierCheckout.mjs';
import { startWorker } from './startWorker.mjs';
import { ROOT } from '../../scripts/run.mjs';

const WORK = 'tools/benchmarks';
const SIZES = new Map([
  ['heal', '500'],
  ['runs', '100'],
]);

const [revision, scenario = '', size = SIZES.get(scenario) ?? ''] = process.argv.slice(2);
if (revision === undefined || !SIZES.has(scenario) || !/^[1-9]\d*$/.test(size)) {
  console.error('usage: node tools/measure/compareScenario.mjs REVISION heal|runs [SIZE]');
  process.exit(2);
}
const { commit, folder, remove } = earlierCheckout(revision);
cpSync(join(ROOT, WORK), join(folder, WORK), { recursive: true });
const script = `${WORK}/${scenario}Turns.ts`;
const earlier = startWorker(folder, script, size);
const current = startWorker(ROOT, script, size);
const [turns] = await Promise.all([earlier.work('prepare'), current.work('prepare')]);
let [earlierMs, currentMs] = [0, 0];
for (let turn = 0; turn < turns; turn++) {
  earlierMs += await earlier.work('turn');
  currentMs += await current.work('turn');
}
const isSame = (await earlier.work('digest')) === (await current.work('digest'));
earlier.end();
current.end();
remove();
const [then, now] = [earlierMs, currentMs].map((ms) => `${(ms / 1000).toFixed(1)} s`);
const ratio = (earlierMs / currentMs).toFixed(2);
console.log(`${scenario}: ${ratio} times as fast; CPU time at ${commit} ${then}, now ${now}`);
console.log(`The histories ${isSame ? 'are identical' : 'DIFFER'}.`);
process.exitCode = isSame ? 0 : 1;
