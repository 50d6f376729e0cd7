/**
 * Runs a random sequence of operations under traffic. Without faults, each must reach its goal, no key
 * may be lost unreported, and `--cluster check` must pass. With faults, each must end.
 */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import { SECOND_US } from '../../src/base/timeUnits.ts';
import { observeWrites, writeObserver } from '../../src/engine/clients/writeObserver.ts';
import {
  createTraceSink,
  createWorld,
  giveInput,
  nodeStatuses,
  runEvents,
  summarize,
  type World,
} from '../../src/engine/index.ts';
import { operationViews } from '../../src/engine/observers/operationViews.ts';
import { rulesOf } from '../../src/engine/server/profile.ts';
import { DEFAULT_SETUP } from '../../src/formats/setup/defaultSetup.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { startInput } from '../../src/formats/setup/operationInputs.ts';
import { SENTINEL_SETUP, STANDALONE_SETUP } from '../../src/formats/setup/sentinelSetup.ts';
import type { OperationView } from '../../src/protocol/Operation.ts';
import { CLIENT_LIBRARIES, type RunSetup } from '../../src/protocol/RunSetup.ts';
import { SERVER_NAMES, type ServerName } from '../../src/protocol/servers/serverNames.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { below, chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { drawOperation } from './drawOperation.ts';
import { findDamage, whyGoalMissed } from './judgeOperations.ts';

export interface OperationsResult {
  readonly seed: number;
  readonly problems: readonly string[];
  /** The things that happened, such as `addShard done`, which the summary counts. */
  readonly events: readonly string[];
}

interface Scene {
  readonly random: RandomSource;
  readonly world: World;
  readonly problems: string[];
  readonly log: (line: string) => void;
}

const PASSWORD = 'p4ssw0rd';
const OPERATION_SECONDS_MAX = 900;

export function checkOperations(
  seed: number,
  server?: ServerName,
  log: (line: string) => void = () => undefined,
): OperationsResult {
  const streams = createRandomStreams(seed);
  const random = { streams, stream: randomStream(streams, 'operations') };
  const world = createWorld(drawSetup(random, seed, server), createTraceSink());
  log(JSON.stringify(world.shared.setup));
  const scene: Scene = { random, world, problems: [], log };
  const hasFaults = seed % 2 === 1;
  const keys = new Set<number>();
  const ledger = writeObserver.current;
  observeWrites({
    ...ledger,
    acked: (own, write, key) => {
      keys.add(key);
      ledger.acked(own, write, key);
    },
  });
  try {
    advance(world, 4);
    for (let left = 2 + below(random, 4); left > 0; left--)
      (hasFaults ? playWithFault : playAlone)(scene);
    if (!hasFaults) scene.problems.push(...findDamage(world, keys));
  } finally {
    observeWrites(ledger);
  }
  const { operations = [], ledger: writes } = summarize(world, world.trace.events);
  if (JSON.stringify(operations).includes(PASSWORD)) scene.problems.push('a password is shown');
  const kind = hasFaults ? 'with faults' : 'without faults';
  const events = [`runs ${kind}`, ...operations.map(({ state }) => `operations ${state} ${kind}`)];
  if (!hasFaults && writes.lost > 0) events.push('runs without faults that reported a loss');
  return { seed, problems: scene.problems, events };
}

function drawSetup(random: RandomSource, seed: number, server: ServerName | undefined): RunSetup {
  const base = pick(random, [DEFAULT_SETUP, SENTINEL_SETUP, STANDALONE_SETUP]);
  const masters = pick(random, base === DEFAULT_SETUP ? [1, 3, 3, 4] : [1, 1, 1, 2]);
  return expandSetup({
    ...base,
    seed,
    server: server ?? pick(random, SERVER_NAMES),
    topology: { ...base.topology, masters, replicasPerMaster: below(random, 3) },
    config: {
      ...base.config,
      ...(base !== SENTINEL_SETUP &&
        chance(random, 25) && { requirepass: PASSWORD, masterauth: PASSWORD }),
    },
    workload: {
      ...base.workload,
      ratePerSecond: 100,
      readFromReplicas: chance(random, 20),
      ...(chance(random, 40) && { library: pick(random, CLIENT_LIBRARIES) }),
    },
  });
}

function advance(world: World, seconds: number): void {
  runEvents(world, world.nowUs + Math.round(seconds * SECOND_US), Infinity);
}

function give({ world, log }: Scene, input: WorldInput): void {
  if (giveInput(world, input).ok) log(`${world.nowUs / SECOND_US} ${JSON.stringify(input)}`);
}

function startOperation(scene: Scene): void {
  const { random, world } = scene;
  for (const input of drawOperation(random, summarize(world, []), nodeStatuses(world)))
    give(scene, input);
}

/** Runs until every operation has ended, and returns the last one. */
function finish({ world, problems, log }: Scene): OperationView | undefined {
  const isBusy = (): boolean => operationViews(world).some(({ endedAtUs }) => endedAtUs < 0);
  for (let tenths = 0; tenths < OPERATION_SECONDS_MAX * 10 && isBusy(); tenths++)
    advance(world, 0.1);
  if (isBusy()) problems.push('an operation did not end');
  const last = operationViews(world).at(-1);
  log(JSON.stringify(last));
  return last;
}

function playAlone(scene: Scene): void {
  startOperation(scene);
  let view = finish(scene) as OperationView;
  if (isInterruptedByReplica(scene.world, view)) {
    give(scene, startInput(view.operation));
    view = finish(scene) as OperationView;
  }
  const { operation, state, failure, command } = view;
  // The generator does not work out which replicas descend from a node.
  if (failure?.reason === 'cycle') return;
  const problem =
    state === 'done'
      ? whyGoalMissed(scene.world, operation)
      : `${JSON.stringify(failure)} at ${command}`;
  if (problem !== null) scene.problems.push(`${operation.kind}: ${problem}`);
}

/**
 * On a real Valkey too, a replica that changes its master while slots move can fail SETSLOT, or keep a
 * slot open. The summary counts such a failure, and the repeated operation must succeed.
 */
function isInterruptedByReplica(world: World, { failure, steps, step }: OperationView): boolean {
  const failed = steps[step];
  return (
    failed?.kind === 'moveSlots' &&
    /NOREPLICAS|slots are open/.test(failure?.text ?? '') &&
    world.servers.some((server) => server && rulesOf(server).replicatesSlotMarks) &&
    world.trace.events.some(
      ({ kind, atUs }) => kind === 'role.replica' && atUs > failed.startedAtUs,
    )
  );
}

function playWithFault(scene: Scene): void {
  const { random, world } = scene;
  startOperation(scene);
  if (chance(random, 30)) startOperation(scene);
  advance(world, pick(random, [0, 0.002, 0.3, 2, 6]));
  const nodes = [...world.processes.keys()].filter((one) => !world.processes[one]?.isRemoved);
  const node = pick(random, nodes);
  const to = nodes.filter((one) => one !== node);
  const [fault, repair] = pick<readonly [WorldInput, WorldInput | null]>(random, [
    [
      { type: 'node.kill', node },
      { type: 'node.restart', node, files: 'kept' },
    ],
    [
      { type: 'node.pause', node },
      { type: 'node.resume', node },
    ],
    [
      { type: 'link.cut', from: [node], to, ways: 'both', clients: chance(random, 50) },
      { type: 'link.heal', fault: 'all' },
    ],
    [{ type: 'operation.stop', id: operationViews(world).at(-1)?.id ?? 0 }, null],
  ]);
  give(scene, fault);
  const last = finish(scene);
  if (repair !== null && !world.processes[node]?.isRemoved && chance(random, 80))
    give(scene, repair);
  advance(world, 15);
  if (last === undefined || last.state === 'done') return;
  give(scene, startInput(last.operation));
  const again = finish(scene);
  const missed = again?.state === 'done' ? whyGoalMissed(world, last.operation) : null;
  if (missed !== null)
    scene.problems.push(`the repeated ${last.operation.kind} is done, but ${missed}`);
}
