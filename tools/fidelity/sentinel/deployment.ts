/** Masters with replicas, and Sentinels that have found everybody: where the Sentinels' experiments begin and end. */
import { giveInput, nodeStatuses, summarize, type World } from '../../../src/engine/index.ts';
import { expandSetup } from '../../../src/formats/setup/expandSetup.ts';
import { POLL_US, advance, countedSetup, startTrial, type Trial } from '../trialWorld.ts';

export interface DeploymentOptions {
  readonly seed: number;
  readonly masters: number;
  /** Replicas of each master. */
  readonly replicas: number;
  readonly sentinels: number;
  readonly quorum: number;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly latencyMs: number;
  readonly config?: Readonly<Record<string, string>>;
}

/** The first master is the one that is struck. */
export const VICTIM = 0;

const INFO_PERIOD_US = 10_000_000;
const LIMIT_US = 60_000_000;

/** Settled, and then at any point of the ten seconds between two INFOs. */
export function createDeployment(options: DeploymentOptions): Trial {
  const { masters, replicas, sentinels, quorum, downAfterMs, failoverTimeoutMs } = options;
  const counted = countedSetup(options, {
    topology: {
      masters,
      replicasPerMaster: replicas,
      emptyNodes: 0,
      start: 'formed',
      mode: 'standalone',
      sentinels: { count: sentinels, quorum, downAfterMs, failoverTimeoutMs },
    },
    config: { save: '', 'repl-diskless-sync-delay': '0', ...options.config },
  });
  const trial = startTrial(expandSetup(counted));
  const { world, below } = trial;
  advance(world, STARTED_US);
  startTogether(trial);
  pollFor(world, () => isSettled(world, options));
  advance(world, below(INFO_PERIOD_US));
  return trial;
}

/** All processes are there by then. */
const STARTED_US = 2_000_000;

/** From the start of one process to the next, at most. */
const START_GAP_US = 8_000;

/**
 * The harness started all processes at once. So soon after it the PINGs of the Sentinels are nearly in step still, and a
 * master that freezes is missed by all within a fifth of a second, or by one a second before the others. The crons of
 * the nodes stay in step: a master that waits for its replicas gives up a whole number of seconds after they last told.
 */
function startTogether({ world, below }: Trial): void {
  const nodes = [...world.shared.processes.keys()];
  for (const node of nodes) giveInput(world, { type: 'node.kill', node });
  for (const node of nodes) {
    giveInput(world, { type: 'node.restart', node, files: 'lost' });
    advance(world, below(START_GAP_US));
  }
}

function isSettled(world: World, { masters, replicas, sentinels }: DeploymentOptions): boolean {
  const views = summarize(world, []).sentinels;
  return (
    views.length === masters * sentinels &&
    views.every((view) => view.known === sentinels && view.replicas.length === replicas)
  );
}

/** Looks at the world as often as the harness did, a minute at most. @returns whether it came true */
export function pollFor(world: World, isThere: () => boolean): boolean {
  const endUs = world.nowUs + LIMIT_US;
  while (!isThere() && world.nowUs < endUs) advance(world, POLL_US);
  return isThere();
}

/** Every Sentinel has the same other master in the victim's place, and nobody is at work on it. */
export function hasSwitched(world: World): boolean {
  const [first, ...others] = summarize(world, []).sentinels.filter(({ name }) => name === MASTER);
  return (
    first !== undefined &&
    first.master !== VICTIM &&
    [first, ...others].every(({ master, step }) => master === first.master && step === 'none')
  );
}

/** The Sentinels' name for the master that is struck. */
export const MASTER = 'mymaster';

/** The victim has become a replica. */
export function isReplica(world: World): boolean {
  return nodeStatuses(world)[VICTIM]?.role === 'replica';
}
