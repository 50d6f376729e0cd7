import { engineApi } from '../../src/engine/engineApi.ts';
import { applicationSetup } from '../support/ApplicationRun.ts';
import { HostBench } from '../support/hostBench.ts';

/** Records everything in which browsers could differ, and finally runs out of memory. */
const SOURCE = `async function setup() {
  let depth = 0;
  let nested = [];
  for (let i = 0; i < 2e4; i++) nested = [nested];
  const deeper = () => depth++ + deeper();
  const attempts = [deeper, () => JSON.parse('['.repeat(1e5)), () => eval('('.repeat(1e5)), () => JSON.stringify(nested)];
  for (const attempt of attempts) try { attempt(); } catch (error) { record('error', [depth, error.message]); }
}
async function request(redis, { number }) {
  record('place', [String(new Date()), new Date(0).toLocaleString(), Math.sin(Math.random()) ** 0.3]);
  if (number === 90) for (const all = []; ; ) record('mb', all.push(new Uint8Array(1e6)));
  record('count', await redis.incr('k'));
}
function check(history) { history.expectUnique('count'); }`;

/** Returns a link, and the part of the answer to `run.openLink` that Node expects. */
export function stressedApplicationLink() {
  const bench = new HostBench(engineApi);
  const { summary } = bench.get('run.open', {
    setup: applicationSetup(SOURCE, 'mode sentinel'),
    inputs: [
      { atUs: 4_000_000, input: { type: 'replication.delay', delayUs: 400_000 } },
      { atUs: 5_000_000, input: { type: 'node.kill', node: 0 } },
    ],
    atUs: 14_000_000,
  });
  const application = { ...summary.application, verdict: 'broken', error: { limit: 'memoryMb' } };
  return {
    link: bench.get('run.link', null),
    expected: { shared: { isSameState: true }, summary: { application } },
  };
}
