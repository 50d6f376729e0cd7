import { expect, test } from 'vitest';
import {
  differencesIn,
  differencesOf,
  packBeliefs,
} from '../../../../src/model/protocol/beliefLists.ts';
import { beliefAt, TRUSTED, type Beliefs } from '../../../../src/model/protocol/Beliefs.ts';
import { markPfail } from '../../../../src/simulator/engine/cluster/failureDetection/failure.ts';
import {
  createTraceSink,
  createWorld,
  fillFrame,
  giveInput,
  runEvents,
  type World,
} from '../../../../src/simulator/engine/index.ts';
import { fillBeliefs } from '../../../../src/simulator/engine/observers/frame/beliefs.ts';
import { columnAt } from '../../../../src/simulator/engine/topology/identity.ts';
import type { ServerState } from '../../../../src/simulator/engine/server/ServerState.ts';
import { largeSetup } from '../../../../tools/benchmarks/largeHostBenchmark.ts';
import {
  Belief,
  BELIEF_LINKED,
  BELIEF_MASK,
  NodeField,
  readFrame,
  type FrameView,
} from '../../../../src/model/protocol/Frame.ts';
import { ObservedRun } from '../../../support/observedRun.ts';

const WANTS = { beliefs: true, slots: false, packets: false, seenBy: -1 };

function frameOf(world: World, playing: boolean): FrameView {
  const clock = { headUs: 0, pace: 1, behind: false, playing };
  return readFrame(fillFrame(world, WANTS, clock, (bytes) => new ArrayBuffer(bytes)));
}

const beliefsOf = (world: World): Beliefs => frameOf(world, false).beliefs;

function matrixOf(beliefs: Beliefs, nodes: number): Uint8Array {
  return Uint8Array.from({ length: nodes * nodes }, (_, at) =>
    beliefAt(beliefs, nodes, Math.floor(at / nodes), at % nodes),
  );
}

function wholeMatrix(world: World): Uint8Array {
  const cells = new Uint8Array(world.servers.length ** 2);
  fillBeliefs(world, cells);
  return cells;
}

test('a pair that is in no list is healthy and connected', () => {
  expect(TRUSTED).toBe(Belief.fine | BELIEF_LINKED);
});

test('lists that lie beyond the first 65,536 words are found', () => {
  const nodes = 400;
  const matrix = Uint8Array.from({ length: nodes * nodes }, (_, at) =>
    at % (nodes + 1) === 0 ? Belief.unknown : 1 + ((at * at) % 11),
  );
  const lists = Array.from({ length: nodes }, (_, row) => differencesOf(matrix, nodes, row));
  const packed = packBeliefs(lists);

  expect(packed.length).toBeGreaterThan(2 ** 17);
  expect(Buffer.compare(matrixOf(packed, nodes), matrix)).toBe(0);
  expect(differencesOf(packed, nodes, 399)).toEqual(differencesIn(matrix.slice(-nodes), 399));
});

test('a large frame encodes every pair, in a size that grows with the disagreement @costly', () => {
  const run = new ObservedRun({ topology: { masters: 33 }, workload: { clients: 0 } }).to(4_000);
  const nodes = 66;
  expect(beliefsOf(run.world)).toHaveLength(nodes * 3);

  run.kill(0).kill(40);
  for (let ms = 4_500; ms < 9_000; ms += 500)
    expect(matrixOf(beliefsOf(run.to(ms).world), nodes)).toEqual(wholeMatrix(run.world));
  const agreed = beliefsOf(run.world);
  expect(beliefAt(agreed, nodes, 1, 0) & BELIEF_MASK).toBe(Belief.fail);
  expect(differencesOf(agreed, nodes, 0)).toBeNull();
  expect(agreed.length).toBeLessThan(nodes * 3 + 10);
});

test('during playback, PFAIL flags and exits appear in the next frame, and data within a few', () => {
  const world = createWorld(largeSetup(100), createTraceSink(false));
  runEvents(world, 100_000, Infinity);
  frameOf(world, true);
  giveInput(world, { type: 'node.kill', node: 0 });
  runEvents(world, 400_000, Infinity);
  const observers = Array.from({ length: 199 }, (_, at) => at + 1);
  for (const node of observers)
    markPfail(world, world.servers[node] as ServerState, columnAt(world, 0), 2_001);
  const { beliefs, nodes } = frameOf(world, true);

  const held = observers.map((node) => beliefAt(beliefs, 200, node, 0) & BELIEF_MASK);
  expect(new Set(held)).toEqual(new Set([Belief.pfail]));
  const seen = observers.map((node) => nodes[node * NodeField.size + NodeField.pfailSeen]);
  expect(new Set(seen)).toEqual(new Set([1]));
  const next = frameOf(world, true).nodes;
  const whole = frameOf(world, false).nodes;
  expect(nodes.slice(0, NodeField.size)).toEqual(whole.slice(0, NodeField.size));
  expect(nodes).not.toEqual(whole);
  expect(next).toEqual(whole);
});
