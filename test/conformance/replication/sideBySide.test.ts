/**
 * Applies the same random steps to real and simulated standalone servers that replicate each other,
 * and compares the results.
 */
import { expect, test } from 'vitest';
import { Draw } from '../Draw.ts';
import { RealTree } from './RealTree.ts';
import { SimulatedTree } from './SimulatedTree.ts';
import { replicationStates, type Tree } from './Tree.ts';

const COUNT = 4;
const STEPS = 25;
const SEEDS = 8;
/** Long enough for the once-a-second ACK and one connection attempt. */
const REST_MS = 2_300;
/** Pings would make the offsets depend on when a server was started. */
const CONFIG = {
  save: '3600 1',
  'repl-diskless-sync-delay': '0',
  'repl-ping-replica-period': '100000',
  // Without pings, an idle replication link would time out.
  'repl-timeout': '3600',
};

type Step = (tree: Tree) => Promise<string>;

/** Generates the next step, and updates which servers are running. */
function drawStep(draw: Draw, alive: boolean[], masters: (number | null)[]): [string, Step] {
  const at = draw.below(COUNT);
  const other = (at + 1 + draw.below(COUNT - 1)) % COUNT;
  const send = (line: (tree: Tree) => string): Step => {
    return async (tree) => (await tree.ask(at, line(tree))).split(/\r| \(/)[0] ?? '';
  };
  if (alive[at] !== true) {
    alive[at] = true;
    masters[at] = null;
    return [`start ${at}`, async (tree) => (await tree.start(at), '')];
  }
  const kind = draw.below(10);
  const key = `k${draw.below(5)}`;
  if (kind < 3) return [`write ${at}`, send(() => `SET ${key} ${'x'.repeat(kind * 9)}`)];
  if (kind < 6) {
    const isCircle = (from: number | null): boolean =>
      from !== null && (from === at || isCircle(masters[from] ?? null));
    if (isCircle(other)) return [`write ${at}`, send(() => 'SET circle 1')];
    masters[at] = other;
    return [`follow ${at} ${other}`, send((tree) => `REPLICAOF ${tree.addressOf(other)}`)];
  }
  if (kind === 6) {
    masters[at] = null;
    return [`promote ${at}`, send(() => 'REPLICAOF NO ONE')];
  }
  if (kind < 9) {
    const replica = masters.findIndex((master, one) => master === at && alive[one] === true);
    const to = replica < 0 ? other : replica;
    if (replica >= 0 && masters[at] === null) {
      masters[at] = replica;
      masters[replica] = null;
    }
    return [
      `failover ${at} ${to}`,
      send((tree) => `FAILOVER TO ${tree.addressOf(to)} TIMEOUT 1500`),
    ];
  }
  alive[at] = false;
  masters[at] = null;
  if (draw.chance(50)) return [`shutdown ${at}`, send(() => 'SHUTDOWN NOW')];
  return [`kill ${at}`, async (tree) => (await tree.kill(at), '')];
}

interface NamedStep {
  readonly name: string;
  readonly take: Step;
  /** Which servers are running after the step. */
  readonly alive: readonly boolean[];
}

function drawSteps(seed: number): NamedStep[] {
  const draw = new Draw(seed);
  const alive = Array.from({ length: COUNT }, () => true);
  const masters: (number | null)[] = alive.map(() => null);
  return Array.from({ length: STEPS }, () => {
    const [name, take] = drawStep(draw, alive, masters);
    return { name, take, alive: [...alive] };
  });
}

/** Returns each step's reply, followed by the servers' state. */
async function play(tree: Tree, steps: readonly NamedStep[]): Promise<string[][]> {
  const replies: string[][] = [];
  for (const { take, alive } of steps) {
    const reply = await take(tree);
    await tree.rest(REST_MS);
    replies.push([reply, ...(await replicationStates(tree, alive))]);
  }
  return replies;
}

async function playReal(seed: number): Promise<string[][]> {
  const tree = await RealTree.start(COUNT, CONFIG);
  try {
    return await play(tree, drawSteps(seed));
  } finally {
    await tree.stop();
  }
}

test('real and simulated trees agree after each step', { timeout: 300_000 }, async () => {
  const seeds = Array.from({ length: SEEDS }, (_, at) => at + 1);
  const real = await Promise.all(seeds.map(playReal));
  for (const [at, seed] of seeds.entries()) {
    const steps = drawSteps(seed);
    const simulated = await play(new SimulatedTree(seed, COUNT, CONFIG), steps);
    const first = simulated.findIndex(
      (replies, step) => replies.join() !== real[at]?.[step]?.join(),
    );
    const script = steps.slice(0, first + 1).map(({ name }) => name);
    expect.soft(simulated[first], `seed ${seed}: ${script.join(', ')}`).toEqual(real[at]?.[first]);
  }
});
