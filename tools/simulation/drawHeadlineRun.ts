/** Generates the random runs of `--words`: any mode, with busy workloads and many kinds of fault. */
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import { withPasswords, withSlowNetwork } from './drawFaults.ts';
import { drawInRotation, type SwarmGenerator } from './drawInRotation.ts';
import { drawOperated } from './drawOperated.ts';
import { drawSentinels } from './drawSentinels.ts';
import { drawStrain } from './drawStrain.ts';
import { drawSwarm, type Swarm } from './drawSwarm.ts';
import { drawTrees } from './drawTrees.ts';

const GENERATORS: readonly SwarmGenerator[] = [
  drawOperated,
  (seed) => drawSwarm(seed),
  drawSentinels,
  (seed) => drawSwarm(seed, true),
  drawStrain,
  drawTrees,
];

/** Out of every thirteen runs, two also get password faults and one gets a slow network. */
const EXTRA_FAULTS_EVERY = 13;
const EXTRA_FAULTS: Readonly<Record<number, (swarm: Swarm) => Swarm>> = {
  0: withPasswords,
  4: withPasswords,
  11: withSlowNetwork,
};

export function drawHeadlineRun(seed: number, server?: ServerName): Swarm {
  const swarm = drawInRotation(GENERATORS, seed, server);
  return EXTRA_FAULTS[seed % EXTRA_FAULTS_EVERY]?.(swarm) ?? swarm;
}
