/** Servers without Cluster, as the experiments on replication had them; what they log is what was recorded. */
import { giveInput, type World } from '../../../src/engine/index.ts';
import { expandSetup } from '../../../src/formats/setup/expandSetup.ts';
import { NO_WORKLOAD, type WorkloadSetup } from '../../../src/protocol/RunSetup.ts';
import { advance, countedSetup, POLL_US, stampMs, startTrial, type Trial } from '../trialWorld.ts';

export interface PlainOptions {
  readonly seed: number;
  readonly masters: number;
  readonly replicas: number;
  readonly config?: Readonly<Record<string, string>>;
  readonly workload?: Partial<WorkloadSetup>;
  /** Added one-way latency between servers, ms. */
  readonly latencyMs?: number;
}

/** Everybody runs, and follows if it is to. */
const STARTED_US = 3_000_000;

/** Started, settled, and at any point of the second between two crons. */
export function createPlainTrial(options: PlainOptions): Trial {
  const { seed, masters, replicas: replicasPerMaster, config, workload, latencyMs = 0 } = options;
  const counted = countedSetup(
    // Two or three processes leave the machine quiet.
    { seed, latencyMs, machine: 'recorded' },
    {
      topology: { masters, replicasPerMaster, emptyNodes: 0, start: 'formed', mode: 'standalone' },
      config: {
        save: '',
        'enable-debug-command': 'yes',
        'repl-diskless-sync-delay': '0',
        ...config,
      },
    },
  );
  const trial = startTrial(expandSetup({ ...counted, workload: { ...NO_WORKLOAD, ...workload } }));
  advance(trial.world, STARTED_US + trial.below(1_000_000));
  return trial;
}

/** Typed at a node's console. */
export function type(world: World, node: number, line: string): void {
  const argv = line.split(' ');
  const given = giveInput(world, {
    type: 'console.command',
    console: 0,
    node,
    argv,
    follow: false,
  });
  if (!given.ok) throw new Error(given.error.text);
}

/** When a node first logged such a line, ms since `fromUs`; null = it has not. */
export function loggedMs(world: World, node: number, line: RegExp, fromUs: number): number | null {
  const found = world.servers[node]?.log.find(
    ([atUs, , text]) => atUs >= fromUs && line.test(text),
  );
  return found === undefined ? null : stampMs(found[0], fromUs);
}

/** Looks as often as the harness did; whole ms since `fromUs`, null = not within a minute. */
export function pollMs(world: World, fromUs: number, isThere: () => boolean): number | null {
  const endUs = world.nowUs + 60_000_000;
  while (!isThere() && world.nowUs < endUs) advance(world, POLL_US);
  return isThere() ? Math.round((world.nowUs - fromUs) / 1000) : null;
}
