/**
 * `node tools/measure/compareHeal.mjs REVISION [MASTERS]` compares the engine's CPU time with an
 * earlier commit after a large cluster's network partition heals. The two commits take turns. The
 * exit status is 1 if their histories differ.
 */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { earlierCheckout } from './earlierCheckout.mjs';
import { startWorker } from './startWorker.mjs';
import { ROOT } from '../../scripts/run.mjs';

const WORK = 'tools/benchmarks';
const WORKER = `${WORK}/healTurns.ts`;

const [revision, masters = '500'] = process.argv.slice(2);
if (revision === undefined || !/^[1-9]\d*$/.test(masters)) {
  console.error('usage: node tools/measure/compareHeal.mjs REVISION [MASTERS]');
  process.exit(2);
}
const { commit, folder, remove } = earlierCheckout(revision);
cpSync(join(ROOT, WORK), join(folder, WORK), { recursive: true });
const earlier = startWorker(folder, WORKER, masters);
const current = startWorker(ROOT, WORKER, masters);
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
console.log(`heal: ${ratio} times as fast; CPU time at ${commit} ${then}, now ${now}`);
console.log(`The histories ${isSame ? 'are identical' : 'DIFFER'}.`);
process.exitCode = isSame ? 0 : 1;
