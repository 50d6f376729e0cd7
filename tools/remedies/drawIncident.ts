/** Generates a small deployment that suffers one to three faults or wrong operator commands. */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import { SECOND_US } from '../../src/base/timeUnits.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { withServer } from '../../src/formats/setup/withServer.ts';
import { MODES, type Mode } from '../../src/protocol/deployment.ts';
import { NO_WORKLOAD, type RunSetup } from '../../src/protocol/RunSetup.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import type { TimedInput, WorldInput } from '../../src/protocol/WorldInput.ts';
import { DEFAULT_SETUP } from '../../src/formats/setup/defaultSetup.ts';
import { SENTINEL_SETUP, STANDALONE_SETUP } from '../../src/formats/setup/sentinelSetup.ts';
import { below, chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { drawMistake } from './drawMistake.ts';
import { drawServer } from '../simulation/drawServer.ts';

export interface RandomIncident {
  readonly mode: Mode;
  readonly setup: RunSetup;
  readonly inputs: readonly TimedInput[];
  /** The time at which the operator asks for a remedy. */
  readonly atUs: number;
  /** The inputs that undo the incident, written without any help from the diagnosis. */
  readonly undo: readonly WorldInput[];
}

/** The deployment serves and its replicas are in sync by this time. */
const READY_US = 4 * SECOND_US;
const CONSOLE_WRITES = 6;
const WRITING_CONSOLE = 500;
const BASES = { cluster: DEFAULT_SETUP, sentinel: SENTINEL_SETUP, replication: STANDALONE_SETUP };

export function drawIncident(seed: number, server?: ServerName): RandomIncident {
  const streams = createRandomStreams(seed);
  const random: RandomSource = { streams, stream: randomStream(streams, 'incident') };
  const mode = pick(random, MODES);
  const drawnServer = drawServer(random);
  const setup = withServer(drawSetup(random, mode, seed), server ?? drawnServer);
  const inputs: TimedInput[] = Array.from({ length: CONSOLE_WRITES }, (_, at) => {
    const argv = ['SET', `typed:${at}`, 'x'];
    const input = { console: WRITING_CONSOLE, node: 0, argv, follow: true };
    return { atUs: READY_US, input: { type: 'console.command', ...input } };
  });
  const undo: WorldInput[] = [];
  let atUs = READY_US + 2 * SECOND_US;
  for (let left = 1 + below(random, 3); left > 0; left--) {
    const mistake = drawMistake(random, mode, setup);
    inputs.push(...mistake.inputs.map((input) => ({ atUs, input })));
    undo.unshift(...mistake.undo);
    atUs += below(random, 4 * SECOND_US);
  }
  return { mode, setup, inputs, atUs: atUs + 3 * SECOND_US, undo };
}

function drawSetup(random: RandomSource, mode: Mode, seed: number): RunSetup {
  const base = BASES[mode];
  const replicasPerMaster = mode === 'cluster' ? 1 : 1 + below(random, 2);
  return expandSetup({
    ...base,
    seed,
    topology: { ...base.topology, replicasPerMaster },
    config: { ...base.config, appendonly: pick(random, ['yes', 'no']) },
    workload: chance(random, 40)
      ? NO_WORKLOAD
      : { ...base.workload, clients: 2, ratePerSecond: 20, readPercent: 0 },
  });
}
