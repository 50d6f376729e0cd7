/** A real and a simulated cluster that are given the same steps at the same moments. */
import { setTimeout as wait } from 'node:timers/promises';
import type { Argv } from '../Family.ts';
import { plainReply } from '../replies.ts';
import { differenceOf, type Difference } from './Difference.ts';
import { freePorts } from '../../../tools/realServers/freePorts.ts';
import { RealCluster } from './RealCluster.ts';
import { replyText } from './replyText.ts';
import { Convergence } from './Convergence.ts';
import { NODE_TIMEOUT_MS, type Scene } from './Scene.ts';
import type { NodeAction, Side } from './Side.ts';
import { SimulatedCluster } from './SimulatedCluster.ts';
import type { ClusterSnapshot, State } from './ClusterSnapshot.ts';
import { readScriptLine } from './ScriptLine.ts';
import { lineText, QUESTIONS, readLines, readTable, type Table } from './Table.ts';

const LOOK_MS = 50;
/** The duration of a brief pause (a `blink` step), which is shorter than the node timeout. */
const BLINK_MS = NODE_TIMEOUT_MS / 3;

/** The state that a node must be in for each action. */
const NEEDED: Readonly<Record<NodeAction, State>> = {
  kill: 'up',
  pause: 'up',
  resume: 'paused',
  restart: 'dead',
  renew: 'dead',
};

export class Pair {
  readonly #firstPort: number;
  readonly #real: RealCluster;
  readonly #simulated: SimulatedCluster;
  readonly #states: State[];
  /** For each node, every node ID that it has had, oldest first. */
  readonly #ids: string[][];
  readonly #rest = new Convergence();
  #passedAtMs = performance.now();

  private constructor(firstPort: number, real: RealCluster, simulated: SimulatedCluster) {
    this.#firstPort = firstPort;
    this.#real = real;
    this.#simulated = simulated;
    this.#states = Array.from({ length: real.size }, () => 'up');
    this.#ids = this.#states.map(() => []);
  }

  static async start(size: number, scene: Scene): Promise<Pair> {
    const firstPort = await freePorts(size);
    const real = await RealCluster.start(firstPort, size, scene);
    const pair = new Pair(firstPort, real, new SimulatedCluster(firstPort, size, scene));
    await pair.#shareIds();
    return pair;
  }

  stop(): Promise<void> {
    return this.#real.stop();
  }

  get clusterState(): ClusterSnapshot {
    return { states: this.#states, tables: this.#rest.tables };
  }

  /** See `RealCluster.hasMetAgainSince`. */
  hasMetAgainSince(ms: number): boolean {
    return this.#real.hasMetAgainSince(ms);
  }

  /** Applies one step to both clusters and compares the replies immediately. */
  async step(text: string): Promise<Difference | null> {
    const step = readScriptLine(text, { firstPort: this.#firstPort, ids: this.#ids });
    if (step.kind === 'command') return this.#ask(step.node, step.argv);
    if (step.action !== 'blink') await this.#do(step.action, step.node);
    else {
      await this.#do('pause', step.node);
      await wait(BLINK_MS);
      await this.#do('resume', step.node);
    }
    return null;
  }

  /** Waits until both clusters converge, and compares the views of all nodes. */
  async settle(): Promise<Difference | null> {
    this.#rest.begin(performance.now());
    while (true) {
      const real = await this.#tablesOf(this.#real);
      this.#catchUp();
      const simulated = await this.#tablesOf(this.#simulated);
      const seen = this.#rest.look(performance.now(), real, simulated);
      if (seen !== 'wait') return seen;
      await wait(LOOK_MS);
    }
  }

  async #ask(node: number, argv: Argv): Promise<Difference | null> {
    // A script that was shrunk to reproduce a difference may address a node that is not running.
    if (this.#states[node] !== 'up') return null;
    const [real = ''] = await this.#real.ask(node, [argv]);
    this.#catchUp();
    const [simulated = ''] = await this.#simulated.ask(node, [argv]);
    await this.#shareIds();
    const { areEpochsRanked } = this.#rest;
    const [a, b] = [real, simulated].map((reply) => replyText(argv, reply, areEpochsRanked));
    const difference = differenceOf(a as string, b as string);
    const isSaved = argv[1]?.toLowerCase() === 'saveconfig';
    return difference ?? (isSaved ? this.#compareFiles(node) : null);
  }

  #compareFiles(node: number): Difference | null {
    const [real, simulated] = [this.#real, this.#simulated].map((side) => this.#file(side, node));
    return differenceOf(real as string, simulated as string);
  }

  /** Link states are omitted, because they are not loaded from the file. */
  #file(side: Side, node: number): string {
    const shown = this.#rest.areEpochsRanked ? { isLinked: true, epoch: '' } : { isLinked: true };
    const lines = readLines(side.savedConfig(node));
    return lines
      .map((line) => lineText({ ...line, ...shown }))
      .toSorted()
      .join('\n');
  }

  async #do(action: NodeAction, node: number): Promise<void> {
    // A script that was shrunk to reproduce a difference may undo a fault that was never applied.
    if (this.#states[node] !== NEEDED[action]) return;
    await this.#real.do(action, node);
    this.#catchUp();
    await this.#simulated.do(action, node);
    this.#states[node] = action === 'kill' ? 'dead' : action === 'pause' ? 'paused' : 'up';
    await this.#shareIds();
  }

  /**
   * Node IDs are random and decide epoch collisions, so the simulated nodes adopt the real nodes'
   * IDs.
   */
  async #shareIds(): Promise<void> {
    for (const [node, state] of this.#states.entries()) {
      if (state !== 'up') continue;
      const [reply = ''] = await this.#real.ask(node, [['CLUSTER', 'MYID']]);
      const id = plainReply(reply) as string;
      this.#simulated.rename(node, id);
      if (this.#ids[node]?.at(-1) !== id) this.#ids[node]?.push(id);
    }
  }

  #tablesOf(side: Side): Promise<(Table | null)[]> {
    return Promise.all(
      this.#states.map(async (state, node) =>
        state === 'up' ? readTable(await side.ask(node, QUESTIONS)) : null,
      ),
    );
  }

  /** Advances virtual time by the real time that has passed. */
  #catchUp(): void {
    const nowMs = performance.now();
    this.#simulated.pass(nowMs - this.#passedAtMs);
    this.#passedAtMs = nowMs;
  }
}
