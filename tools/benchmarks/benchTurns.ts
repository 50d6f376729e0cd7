/**
 * One row of a comparison with another commit. Both do a stretch in turn, a few hundredths of a second each: what else the
 * machine does slows both alike. For each line read it does the next stretch, and answers with its CPU time in µs.
 */
import { createInterface } from 'node:readline';
import { STRETCHES } from './stretches.ts';
import '../../src/engine/lua.ts';

const [name = ''] = process.argv.slice(2);
const prepare = STRETCHES[name];
if (prepare === undefined) {
  console.log(JSON.stringify(Object.keys(STRETCHES)));
} else {
  const stretch = prepare();
  for await (const _ of createInterface(process.stdin)) {
    const before = process.cpuUsage();
    stretch();
    const { user, system } = process.cpuUsage(before);
    process.stdout.write(`${user + system}\n`);
  }
}
