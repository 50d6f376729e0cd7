import { run } from '../../bin/run.mjs';
import { NO_TESTS } from './tally.mjs';

const SECONDS = 60;

/**
 * Runs the simulation loop from a seed, and counts that as one test.
 *
 * @param {string} seed
 * @returns {Promise<import('./tally.mjs').Tally>}
 */
export async function tallyFreshSeeds(seed) {
  const args = ['--from', seed, '--seconds', String(SECONDS)];
  const code = await run(process.execPath, ['scripts/runNode.mjs', 'tools/sim.ts', ...args]);
  const failure = { file: 'the simulation loop', command: `npm run sim -- ${args.join(' ')}` };
  return { ...NO_TESTS, ...(code === 0 ? { passed: 1 } : { failures: [failure] }) };
}
