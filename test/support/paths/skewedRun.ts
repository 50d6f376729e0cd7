/**
 * Generates a short run of an idle cluster whose wall clocks disagree and jump back, so that nodes
 * hold timestamps that lie in their own future. A partition keeps some pings pending.
 */
import { SECOND_US as S } from '../../../src/base/timeUnits.ts';
import { expandSetup } from '../../../src/formats/setup/expandSetup.ts';
import type { TimedInput } from '../../../src/protocol/WorldInput.ts';
import { DEFAULT_SETUP } from '../../../src/formats/setup/defaultSetup.ts';
import { Draw } from '../../conformance/Draw.ts';
import type { MixedRun } from './mixedRun.ts';

const END_US = 20 * S;
const NODES = 6;

export function drawSkewedRun(seed: number): MixedRun {
  const draw = new Draw(seed);
  const setup = expandSetup({
    ...DEFAULT_SETUP,
    seed,
    config: { ...DEFAULT_SETUP.config, 'cluster-node-timeout': draw.pick(['500', '1000']) },
    workload: { ...DEFAULT_SETUP.workload, clients: 0 },
  });
  const inputs: TimedInput[] = [];
  for (let atUs = 2 * S; atUs < END_US; atUs += draw.between(1, S / 2)) {
    const node = draw.below(NODES);
    const other = (node + draw.between(1, NODES - 1)) % NODES;
    const input = draw.pick<TimedInput['input']>([
      { type: 'clock.jump', node, byUs: -draw.between(1, S / 2) },
      { type: 'link.cut', from: [node], to: [other], ways: 'both', clients: false },
      { type: 'link.heal', fault: 'all' },
    ]);
    inputs.push({ atUs, input });
  }
  const clocksUs = Array.from({ length: NODES }, () => draw.below(2 * S));
  return { setup, inputs, clocksUs, endUs: END_US };
}
