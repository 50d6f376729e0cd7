import { expect, test } from 'vitest';
import {
  createTraceSink,
  createWorld,
  giveInput,
  runEvents,
  type World,
} from '../../../src/engine/index.ts';
import { countWrites } from '../../../src/engine/ledger/countWrites.ts';
import { drawSwarm } from '../../../tools/simulation/drawSwarm.ts';

/** The counts are cached for each log, so a copy of the log is counted from its first entry. */
function countAfresh(world: World) {
  return countWrites({ ...world, ledger: { ...world.ledger, log: world.ledger.log.copy() } });
}

test('incremental counts equal a count of the whole log, during random faults', () => {
  const seen = { atRisk: 0, lost: 0 };
  for (let seed = 1; seed <= 8; seed++) {
    const { setup, inputs } = drawSwarm(seed);
    const world = createWorld(setup, createTraceSink(false));
    for (const { atUs, input } of inputs) {
      while (world.nowUs < atUs) {
        runEvents(world, Math.min(atUs, world.nowUs + 270_000), Infinity);
        const { chunks, total } = countWrites(world);
        expect(chunks).toEqual(countAfresh(world).chunks);
        seen.atRisk += total.atRisk;
        seen.lost += total.lost;
      }
      giveInput(world, input);
    }
  }
  expect(seen.atRisk).toBeGreaterThan(0);
  expect(seen.lost).toBeGreaterThan(0);
});
