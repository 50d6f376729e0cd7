/**
 * Applies the same random steps to real and simulated standalone servers that replicate each other,
 * and compares the results.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { Draw } from '../Draw.ts';
import { reportUnrepeated } from '../reportUnrepeated.ts';
import { RealTree } from './RealTree.ts';
import { SimulatedTree } from './SimulatedTree.ts';
import { replicationStates, type Tree } from './Tree.ts';
import { sampleOf } from '../../support/sampleOf.ts';

const COUNT = 4;
const STEPS = 25;
/** The seeds of one row run at the same time. */
const SEEDS = [
  [1, 2, 3, 4],
  [5, 6, 7, 8],
];
/** The virtual time after each step, which covers the once-a-second ACK and one connection attempt. */
const SETTLE_MS = 2_300;
/** A real server's state counts as final once it has outlasted one run of the replication cron. */
const STABLE_MS = 1_200;
const POLL = { interval: 200, timeout: 30_000 };
/** Pings would make the offsets depend on when a server was started. */
const CONFIG = {
  save: '3600 1',
  'repl-diskless-sync-delay': '0',
  'repl-ping-replica-period': '100000',
  // Without pings, an idle replication link would time out.
  'repl-timeout': '3600',
};

type TreeAction = (tree: Tree) => Promise<string>;

/** Generates the next step, and updates which servers are running. */
function drawStep(draw: Draw, alive: boolean[], masters: (number | null)[]): [string, TreeAction] {
  const at = draw.below(COUNT);
  const other = (at + 1 + draw.below(COUNT - 1)) % COUNT;
  const send = (line: (tree: Tree) => string): TreeAction => {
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
  readonly take: TreeAction;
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

/** Waits until the real servers have reached the expected state and stay in it. Returns their last state. */
async function settle(
  tree: RealTree,
  alive: readonly boolean[],
  expected: readonly string[],
): Promise<string[]> {
  let states: string[] = [];
  const startMs = performance.now();
  let equalSinceMs = Infinity;
  const isSettled = async (): Promise<boolean> => {
    states = await replicationStates(tree, alive);
    const nowMs = performance.now();
    equalSinceMs = states.join() === expected.join() ? Math.min(equalSinceMs, nowMs) : Infinity;
    return nowMs - equalSinceMs >= STABLE_MS;
  };
  await vi.waitUntil(isSettled, POLL).catch((error: unknown) => {
    // The caller reports a difference better than the timeout does.
    if (states.join() === expected.join()) throw error;
  });
  const tookMs = Math.round(equalSinceMs - startMs);
  if (Number.isFinite(tookMs) && tookMs > SETTLE_MS)
    reportUnrepeated(`the real servers needed ${tookMs} ms to reach\n${states.join('\n')}`);
  return states;
}

/** Returns each step's reply, followed by the servers' states. */
async function simulate(seed: number): Promise<string[][]> {
  const tree = new SimulatedTree(seed, COUNT, CONFIG);
  const results: string[][] = [];
  for (const { take, alive } of drawSteps(seed)) {
    const reply = await take(tree);
    tree.pass(SETTLE_MS);
    results.push([reply, ...(await replicationStates(tree, alive))]);
  }
  return results;
}

/** Applies a seed's steps to real servers, and stops at the first result that is not the simulated one. */
async function expectRealResults(seed: number, simulated: readonly string[][]): Promise<void> {
  const tree = await RealTree.start(COUNT, CONFIG);
  onTestFinished(() => tree.stop());
  const script: string[] = [];
  for (const [at, { name, take, alive }] of drawSteps(seed).entries()) {
    script.push(name);
    const result = simulated[at] ?? [];
    const real = [await take(tree), ...(await settle(tree, alive, result.slice(1)))];
    expect(result, `seed ${seed}: ${script.join(', ')}`).toEqual(real);
  }
}

test.each(sampleOf(SEEDS, 1))(
  'real and simulated trees agree after each step, seeds %i, %i, %i and %i',
  { timeout: 300_000 },
  async (...seeds) => {
    // The simulated trees share the engine's tables of handlers, so only the real ones run concurrently.
    const runs: (readonly [number, string[][]])[] = [];
    for (const seed of seeds) runs.push([seed, await simulate(seed)]);

    await Promise.all(runs.map((run) => expectRealResults(...run)));
    expect.assertions(seeds.length * STEPS);
  },
);
