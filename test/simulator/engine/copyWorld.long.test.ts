/** Copies share tables, so these tests change each kind of table and compare state hashes. */
import { expect, test } from 'vitest';
import { engineApi } from '../../../src/simulator/engine/engineApi.ts';
import {
  copyWorld,
  createTraceSink,
  createWorld,
  giveInput,
  hashWorld,
  runEvents,
  type World,
} from '../../../src/simulator/engine/index.ts';
import { nodesBySite } from '../../../src/model/formats/setup/sites.ts';
import { MemoryFile } from '../../../src/playback/host/storage/MemoryFile.ts';
import { StoredWorld } from '../../../src/playback/host/storage/StoredWorld.ts';
import type { RunSetup } from '../../../src/model/protocol/RunSetup.ts';
import type { WorldInput } from '../../../src/model/protocol/WorldInput.ts';
import { largeSetup } from '../../../tools/benchmarks/largeBenchmarks.ts';
import { DEFAULT_RUN } from '../../support/defaultRun.ts';

type TimedInput = readonly [input: WorldInput, thenSeconds: number];

const HEAL: TimedInput = [{ type: 'link.heal', fault: 'all' }, 0.1];

function quickSetup(masters: number): RunSetup {
  const setup = largeSetup(masters);
  return { ...setup, config: { ...setup.config, 'cluster-node-timeout': '2000' } };
}

function command(line: string): WorldInput {
  return { type: 'console.command', console: 0, node: 0, argv: line.split(' '), follow: false };
}

function partition(setup: RunSetup): TimedInput {
  const [from = [], ...others] = nodesBySite(setup);
  return [{ type: 'link.cut', from, to: others.flat(), ways: 'both', clients: false }, 6];
}

function play(world: World, [input, seconds]: TimedInput): string {
  expect(giveInput(world, input).ok).toBe(true);
  runEvents(world, world.nowUs + seconds * 1e6, Infinity);
  return hashWorld(world);
}

/** The ways to make a checkpoint. Each returns a function that restores it. */
const WAYS = {
  copy(world: World): () => World {
    const copy = copyWorld(world);
    return () => copyWorld(copy);
  },
  file(world: World): () => World {
    const stored = new StoredWorld(new MemoryFile());
    let block = 1000;
    stored.write(engineApi, world, () => (block -= 2));
    return () => stored.read() as World;
  },
};

/** Checks before each step that a restored world has the same state and future, and is independent. */
function expectExact(way: keyof typeof WAYS, setup: RunSetup, steps: readonly TimedInput[]): void {
  const neverCopied = createWorld(setup, createTraceSink(false));
  const world = createWorld(setup, createTraceSink(false));
  let before = hashWorld(neverCopied);
  for (const step of steps) {
    const after = play(neverCopied, step);
    const restore = WAYS[way](world);

    expect(play(restore(), step)).toBe(after);
    expect(play(world, step)).toBe(after);
    expect(hashWorld(restore())).toBe(before);
    before = after;
  }
}

test.each(['copy', 'file'] as const)(
  'a world restored from a %s is exact and independent',
  (way) => {
    const setup = quickSetup(3);
    expect.hasAssertions();
    expectExact(way, { ...setup, workload: DEFAULT_RUN.workload }, [
      [command('CONFIG SET maxmemory 1gb repl-backlog-size 1'), 0.1],
      partition(setup),
      HEAL,
      [command('CLUSTER DELSLOTS 5'), 1],
      [{ type: 'node.kill', node: 1 }, 0.1],
      [{ type: 'node.restart', node: 1, files: 'kept' }, 0.5],
      [command('CLUSTER RESET SOFT'), 0.1],
      [command(`CLUSTER MEET ${setup.hosts[2]?.ip} ${setup.processes[2]?.port}`), 1],
    ]);
  },
);

test('the compact tables of more than 128 nodes are restored exactly from a file @costly', () => {
  const setup = quickSetup(65);
  expect.hasAssertions();
  expectExact('file', setup, [partition(setup), HEAL]);
});

test('after a failover, each side of a partition shares one owner table', () => {
  const setup = quickSetup(3);
  const world = createWorld(setup, createTraceSink(false));
  play(world, partition(setup));
  const servers = [...world.servers, ...copyWorld(world).servers];

  expect(new Set(servers.map((server) => server?.cluster?.owner)).size).toBe(2);
});
