import { stripVTControlCharacters } from 'node:util';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { runProgram } from '../bridge/runProgram.ts';
import { missingServer } from '../../../tools/realServers/serverPrograms.ts';
import { freePorts } from '../../../tools/realServers/freePorts.ts';
import { myself, openMatters } from './openDisagreements.ts';
import { RealCluster } from './RealCluster.ts';
import type { Scene } from './Scene.ts';
import { SimulatedCluster } from './SimulatedCluster.ts';
import type { Side } from './Side.ts';
import { QUESTIONS, readTable } from './Table.ts';

const NODES = 8;
const SCENE: Scene = {
  seed: 1,
  server: 'redis-7.0',
  slots: 16_384,
  keys: [],
  directives: {
    'cluster-enabled': 'yes',
    'repl-diskless-sync-delay': '0',
    'enable-debug-command': 'yes',
    save: '',
  },
};
const POLL = { interval: 100, timeout: 60_000 };

beforeAll(() => {
  const missing = missingServer('redis-7.0');
  if (missing !== null) throw new Error(missing);
});

async function idOf(side: Side, node: number): Promise<string> {
  const [reply = ''] = await side.ask(node, [['CLUSTER', 'MYID']]);
  return reply.split('\r\n')[1] ?? '';
}

/** Removes colours, waiting time and the arbitrary order of a node's table from the output. */
async function plain(text: string, side: Side): Promise<string> {
  let output = stripVTControlCharacters(text)
    .replaceAll(/^\.+$/gm, '')
    // The empty line after a node's error message must stay with that message when lines are
    // reordered.
    .replaceAll(/^(127\.0\.0\.1:\d+: .*)\n\n/gm, '$1 and an empty line\n');
  for (let node = 0; node < NODES; node++) {
    const id = await idOf(side, node);
    output = output.replaceAll(id, `<${node}>`).replaceAll(id.slice(0, 8), `<${node}>`);
  }
  const blocks = output.split(/\n(?! {3})/);
  const isMember = (block = ''): boolean => /^([MS]: |127\.0\.0\.1:\d+:? )/.test(block);
  for (let from = 0; from < blocks.length; from++) {
    let to = from;
    while (isMember(blocks[to])) to++;
    if (to === from) continue;
    blocks.splice(from, to - from, ...blocks.slice(from, to).toSorted());
    from = to;
  }
  return blocks.join('\n');
}

/**
 * What keeps a cluster from being converged: nodes that see each other differently, masters that
 * share a config epoch, a cluster that is down, or a replica that is not in sync.
 */
async function unsettledIn(side: Side): Promise<string[]> {
  const all = await Promise.all(
    Array.from({ length: NODES }, async (_, node) => readTable(await side.ask(node, QUESTIONS))),
  );
  const members = all.filter(({ lines }) => lines.length > 1);
  const masters = members.map(myself).filter(({ flags }) => flags.includes('master'));
  const epochs = masters.map(({ epoch }) => epoch);
  return [
    ...openMatters(members),
    ...(new Set(epochs).size < epochs.length ? [`config epochs ${epochs.join()}`] : []),
    ...members
      .filter(({ info, others }) => info['cluster_state'] !== 'ok' || others.includes('link down'))
      .map((table) => `${myself(table).address} is not ready`),
  ];
}

interface Printed {
  readonly real: string;
  readonly simulated: string;
}

class Comparison {
  readonly #first: number;
  readonly #real: RealCluster;
  readonly #simulated: SimulatedCluster;

  constructor(first: number, real: RealCluster) {
    this.#first = first;
    this.#real = real;
    this.#simulated = new SimulatedCluster(first, NODES, SCENE);
  }

  /**
   * Runs redis-cli against both clusters. In `line`, `@1` is the address of node 1 and `#1` its ID.
   */
  async run(line: string, answers: readonly string[] = []): Promise<Printed> {
    const input = answers.map((answer) => `${answer}\n`).join('');
    const real = await runProgram('redis-cli', await this.#words(line, this.#real), { input });
    const simulated = this.#simulated.operate(await this.#words(line, this.#simulated), answers);
    return {
      real: await plain(real.stdout + real.stderr, this.#real),
      simulated: await plain(simulated, this.#simulated),
    };
  }

  /** Sends a command to the given node in both clusters. */
  async ask(node: number, line: string): Promise<void> {
    for (const side of [this.#real, this.#simulated])
      await side.ask(node, [await this.#words(line, side)]);
  }

  /** Waits until both clusters have converged. */
  async settle(): Promise<void> {
    await vi.waitFor(async () => {
      this.#simulated.pass(POLL.interval);
      const [real, simulated] = [await unsettledIn(this.#real), await unsettledIn(this.#simulated)];
      if (real.length + simulated.length > 0) throw new Error(JSON.stringify({ real, simulated }));
    }, POLL);
  }

  async #words(line: string, side: Side): Promise<string[]> {
    const ids = await Promise.all(Array.from({ length: NODES }, (_, node) => idOf(side, node)));
    return line
      .replaceAll(/@(\d)/g, (_, node) => `127.0.0.1:${this.#first + Number(node)}`)
      .replaceAll(/#(\d)/g, (_, node) => ids[Number(node)] ?? '')
      .split(' ');
  }
}

test('an operator in the simulation does and prints what redis-cli --cluster does', async () => {
  const first = await freePorts(NODES);
  const real = await RealCluster.start(first, NODES, SCENE);
  onTestFinished(() => real.stop());
  const both = new Comparison(first, real);
  const compare = async (line: string, answers?: readonly string[]): Promise<void> => {
    const printed = await both.run(line, answers);
    expect.soft(printed.simulated, line).toBe(printed.real);
  };

  await compare('--cluster check @0');
  await compare('--cluster create @0 @1 @2 --cluster-replicas 1');
  // Create the cluster without replicas. redis-cli would swap them at random, because they share a
  // machine with their masters.
  await compare('--cluster create @0 @1 @2 --cluster-yes');
  await both.settle();
  await compare('--cluster add-node @3 @0 --cluster-slave');
  await both.settle();
  for (const key of ['a', 'b', 'c', 'd', 'e{a}', 'f{a}'])
    for (const node of [0, 1, 2]) await both.ask(node, `SET ${key} v`);
  await compare('--cluster check @0');
  await compare('--cluster info @1');
  await compare('--cluster call @1 DBSIZE');
  await compare('--cluster call @1 GET a --cluster-only-masters');

  await compare(
    '--cluster reshard @0 --cluster-from #2 --cluster-to #0 --cluster-slots 400 --cluster-yes',
  );
  await compare('--cluster reshard @0 --cluster-from #2 --cluster-to #3 --cluster-slots 4');
  await compare('--cluster rebalance @0 --cluster-simulate --cluster-weight #1=2');
  await compare('--cluster rebalance @0');
  await compare('--cluster rebalance @0');

  await compare('--cluster add-node @6 @0');
  await both.settle();
  await compare('--cluster add-node @7 @0 --cluster-slave --cluster-master-id #6');
  await both.settle();
  await compare('--cluster add-node @7 @0');

  await both.ask(1, 'CLUSTER SETSLOT 7 IMPORTING #0');
  await both.ask(0, 'CLUSTER SETSLOT 7 MIGRATING #1');
  await both.ask(2, 'CLUSTER SETSLOT 8 IMPORTING #0');
  await both.ask(0, 'CLUSTER SETSLOT 9 MIGRATING #1');
  await compare('--cluster reshard @0');
  await compare('--cluster fix @0');
  await both.settle();
  await compare('--cluster check @0');
  await both.ask(1, 'CLUSTER DELSLOTS 6000 6001');
  await compare('--cluster fix @1', ['no']);

  await compare('--cluster del-node @0 #0');
  await compare('--cluster del-node @0 #7');
  await compare('--cluster set-timeout @0 50');
  await compare('--cluster check');
  await compare('--cluster check nonsense');
  await compare('--cluster frobnicate @0');
  await compare('--cluster check 127.0.0.1:1');
}, 400_000);
