import { expect, onTestFinished, test } from 'vitest';
import { copyState, hashState } from '../../../../../src/model/base/stateCopy.ts';
import { SERVER_EXTENSIONS } from '../../../../../src/simulator/engine/assemble.ts';
import {
  createTraceSink,
  createWorld,
  runEvents,
} from '../../../../../src/simulator/engine/index.ts';
import { kit } from '../../../../../src/simulator/engine/server/kit.ts';
import type { CountedSetup } from '../../../../../src/model/protocol/CountedSetup.ts';
import { expandSetup } from '../../../../../src/model/formats/setup/expandSetup.ts';
import type { ReplayCommand } from '../../../../../src/model/protocol/RunSetup.ts';
import { DEFAULT_SETUP } from '../../../../../src/model/formats/setup/defaultSetup.ts';
import { Draw } from '../../../../conformance/Draw.ts';
import { FAMILIES } from '../../../../conformance/families.ts';
import type { Argv } from '../../../../conformance/Family.ts';
import { healthyCluster, SEEDS } from '../../../../support/cluster.ts';

const PLAIN: ReadonlySet<string> = new Set(
  SERVER_EXTENSIONS.flatMap(({ commands = [] }) => commands)
    .filter(({ isPlain }) => isPlain === true)
    .map(({ name }) => name),
);

/** Commands that block other clients for a while. Each is sent on its own connection. */
const DISRUPTIVE_COMMANDS = [
  'CLIENT PAUSE 150 WRITE',
  'CLIENT PAUSE 120 ALL',
  'BLPOP list:0 list:1 0.25',
  'BLMOVE list:2 list:3 LEFT RIGHT 0.3',
  'WAIT 2 200',
  'CONFIG SET maxmemory 900kb',
  'CONFIG SET maxmemory-clients 200kb',
  'CONFIG SET min-replicas-to-write 3',
  'CONFIG SET notify-keyspace-events KEA',
  'PSUBSCRIBE __key*',
  'MONITOR',
  'BGSAVE',
].map((line) => line.split(' '));
const LIMITS = ['maxmemory', 'maxmemory-clients', 'min-replicas-to-write'];
const END = ['CONFIG', 'SET', ...LIMITS.flatMap((name) => [name, '0'])];
/** A command without keys goes to either node, so it is repeated often enough to reach both. */
const OFTEN = 6;

const PERIOD_US = 600_000;
const QUIET_US = 350_000;
const PERIODS = 4;
const END_US = PERIODS * PERIOD_US;

/**
 * Ordinary commands on eight connections. Each period has one disruption, which ends before the
 * period's quiet phase.
 */
function mixture(seed: number): ReplayCommand[] {
  const draw = new Draw(seed);
  const commands: ReplayCommand[] = [];
  for (let atUs = 0; atUs < END_US; atUs += 200 + draw.below(600)) {
    const argv = draw.chance(1) ? [draw.pick(['MULTI', 'EXEC'])] : plainCommand(draw);
    commands.push({ atUs, client: draw.below(8), argv });
  }
  for (let atUs = 0; atUs < END_US; atUs += PERIOD_US) {
    // Three runs cover every kind of disruption.
    const kind = (seed * PERIODS + atUs / PERIOD_US) % DISRUPTIVE_COMMANDS.length;
    for (let time = 0; time < OFTEN; time++) {
      commands.push({ atUs, client: 8 + kind, argv: DISRUPTIVE_COMMANDS[kind] as Argv });
      commands.push({ atUs: atUs + PERIOD_US - QUIET_US, client: 30, argv: END });
    }
  }
  return commands.toSorted((a, b) => a.atUs - b.atUs);
}

function plainCommand(draw: Draw): Argv {
  for (;;) {
    for (const argv of draw.pick(FAMILIES).next(draw)) {
      if (PLAIN.has((argv[0] ?? '').toLowerCase())) return argv;
    }
  }
}

/**
 * Returns the states of a master and its replica under normal load mixed with many other commands.
 */
function eventful(seed: number): string[] {
  const setup: CountedSetup = {
    ...DEFAULT_SETUP,
    seed,
    topology: {
      masters: 1,
      replicasPerMaster: 1,
      emptyNodes: 0,
      start: 'formed',
      mode: 'standalone',
    },
    config: { 'repl-diskless-sync-delay': '0', 'repl-backlog-size': '16kb', save: '1 1000' },
    workload: { ...DEFAULT_SETUP.workload, ratePerSecond: 3_000, replay: mixture(seed) },
  };
  const world = createWorld(expandSetup(setup), createTraceSink(false));
  return Array.from({ length: 8 }, (_, at) => {
    runEvents(world, at * 400_000, Infinity);
    const state = copyState(world);
    for (const server of state.servers) if (server !== null) server.canSkipGates = false;
    return hashState(state);
  });
}

function disableGateSkipping(): void {
  const { skipTests } = kit;
  kit.skipTests = [() => false];
  onTestFinished(() => void (kit.skipTests = skipTests));
}

test.each(SEEDS)(
  'skipping dispatch checks gives the same result as running them, seed %i @costly',
  (seed) => {
    const skipping = eventful(seed);
    disableGateSkipping();
    expect(eventful(seed)).toEqual(skipping);
  },
);

test('a server skips dispatch checks under normal load, until a command needs them', () => {
  const c = healthyCluster({ replicasPerMaster: 1 });
  c.run(3_000);
  const { server } = c.node('A');
  const canSkipGates = (): boolean => server.canSkipGates;
  expect(canSkipGates()).toBe(true);
  c.node('A').ask('CONFIG', 'GET', 'save');
  expect(canSkipGates()).toBe(false);
  c.run(200);
  expect(canSkipGates()).toBe(true);
});

test('simple commands are those that only access keys', () => {
  for (const name of ['get', 'set', 'incr', 'hset', 'zadd', 'expire'])
    expect(PLAIN).toContain(name);
  for (const name of ['blpop', 'config|set', 'exec', 'flushall', 'publish', 'select', 'wait'])
    expect(PLAIN).not.toContain(name);
});
