import { CURRENT } from './earlierCheckout.ts';
import type { Harness } from './Harness.ts';

/**
 * Returns a measurement that compares the CPU time of a whole scenario with an earlier commit: the
 * heal of a partitioned cluster with `size` masters, or the question on timeouts with `size` seeds.
 * The two commits take turns. The exit code is 1 if their results differ, which are the
 * history of the heal, or the timeouts that meet the question's requirements.
 */
export function compareScenario(scenario: 'heal' | 'runs', defaultSize: number) {
  return async (harness: Harness, [size = defaultSize]: number[]): Promise<void> => {
    const checkout = harness.checkOut();
    const earlier = harness.startWorker(checkout, `${scenario}Turns.ts`, size);
    const current = harness.startWorker(CURRENT, `${scenario}Turns.ts`, size);
    const [turns] = await Promise.all([earlier.work('prepare'), current.work('prepare')]);
    let earlierMs = 0;
    let currentMs = 0;
    for (let turn = 0; turn < turns; turn++) {
      earlierMs += await earlier.work('turn');
      currentMs += await current.work('turn');
    }
    const isSame = (await earlier.work('digest')) === (await current.work('digest'));
    const [then, now] = [earlierMs, currentMs].map((ms) => `${(ms / 1000).toFixed(1)} s`);
    const ratio = (earlierMs / currentMs).toFixed(2);
    console.log(
      `${scenario}: ${ratio} times as fast; CPU time at ${checkout.name} ${then}, now ${now}`,
    );
    console.log(`The results ${isSame ? 'are identical' : 'DIFFER'}.`);
    if (!isSame) process.exitCode = 1;
  };
}
