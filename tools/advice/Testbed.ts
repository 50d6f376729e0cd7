/** A simulated deployment without a workload, and an operator who can reach each of its nodes. */
import { splitWords } from '../../src/model/base/splitWords.ts';
import type { ServerName } from '../../src/model/protocol/servers/serverNames.ts';
import type { WorldInput } from '../../src/model/protocol/WorldInput.ts';
import { liveSetup, type LiveOptions } from '../../src/playback/host/live/liveSetup.ts';
import { readReply, type NodeReply } from '../../src/playback/host/live/readReply.ts';
import {
  createTraceSink,
  createWorld,
  giveInput,
  loginAt,
  nodeStatuses,
  runEvents,
  whyUnsettled,
  type NodeStatus,
  type TraceSink,
  type World,
} from '../../src/simulator/engine/index.ts';
import { respBytes } from '../../src/simulator/engine/RespReader.ts';

export const HOST = '127.0.0.1';
export const MASTER_NAME = 'mymaster';
export const TIMEOUT_MS = 1_000;
export const FAILOVER_TIMEOUT_MS = 5_000;
const FIRST_PORT = 7_000;
const REPLY_MS = 2_000;
const SETTLE_MS = 45_000;

export interface TestbedSetup {
  readonly seed: number;
  readonly mode: LiveOptions['mode'];
  readonly server: ServerName;
  readonly replicas: number;
  /** The number of cluster nodes that have not joined the cluster. */
  readonly empty: number;
  readonly quorum: number;
  readonly config: Readonly<Record<string, string>>;
}

export class Testbed {
  readonly setup: TestbedSetup;
  readonly world: World;
  /** What has happened so far, for the report of a counterexample. */
  readonly transcript: string[] = [];
  readonly #sink: TraceSink = { ...createTraceSink(), outside: [] };
  #connections = 0;

  constructor(setup: TestbedSetup) {
    const { mode, quorum } = setup;
    const timeouts = { downAfterMs: TIMEOUT_MS, failoverTimeoutMs: FAILOVER_TIMEOUT_MS };
    const built = liveSetup(
      {
        ...setup,
        masters: mode === 'cluster' ? 3 : 1,
        sentinels: mode === 'sentinel' ? { count: 3, quorum, ...timeouts } : null,
        nodeTimeoutMs: TIMEOUT_MS,
        ip: HOST,
        port: FIRST_PORT,
        cpu: 'free',
        startWallUs: 1_700_000_000_000_000,
      },
      () => null,
    );
    if (!built.ok) throw new Error(built.error.text);
    this.setup = setup;
    this.world = createWorld(built.value, this.#sink);
  }

  get nodes(): readonly NodeStatus[] {
    return nodeStatuses(this.world);
  }

  statusOf(node: number): NodeStatus {
    return this.nodes[node] as NodeStatus;
  }

  portOf(node: number): number {
    return FIRST_PORT + node;
  }

  nodeAt(port: number | string): number {
    return Number(port) - FIRST_PORT;
  }

  note(text: string): void {
    this.transcript.push(`${(this.world.nowUs / 1e6).toFixed(1).padStart(6)} s  ${text}`);
  }

  wait(ms: number): void {
    runEvents(this.world, this.world.nowUs + ms * 1_000, Infinity);
  }

  /** @returns whether the condition became true in time */
  until(isDone: () => boolean, withinMs = SETTLE_MS, stepMs = 250): boolean {
    for (let waitedMs = 0; waitedMs < withinMs; waitedMs += stepMs) {
      if (isDone()) return true;
      this.wait(stepMs);
    }
    return isDone();
  }

  /** A replica can report its link as up until it has noticed a change, so the wait has a minimum. */
  settle(): void {
    this.wait(1_500);
    this.until(() => whyUnsettled(this.world, new Set([0])) === null, SETTLE_MS, 500);
  }

  /** Ignores an input that the state does not allow, such as the kill of a dead node. */
  give(input: WorldInput): void {
    if (!giveInput(this.world, input).ok) return;
    const { type, ...fields } = input;
    const name = 'node' in input ? `${this.statusOf(input.node).name} ` : '';
    this.note(`${type} ${name}${JSON.stringify(fields)}`);
  }

  /** Sends commands on one new connection, and returns the last reply. */
  ask(node: number, ...lines: readonly string[]): NodeReply {
    if (this.statusOf(node).state !== 'up') return { error: 'the node is not running' };
    const { world } = this;
    const conn = ++this.#connections;
    const login = loginAt(world, node);
    const commands = [...(login ? [['AUTH', ...login]] : []), ...lines.map((l) => splitWords(l))];
    const bytes = commands.map((argv) => respBytes(argv ?? [], 2)).join('');
    giveInput(world, { type: 'outside.open', conn, node, caller: `${HOST}:1` });
    giveInput(world, { type: 'outside.data', conn, bytes });
    let received = '';
    let reply: NodeReply | undefined;
    const hasEnded = (): boolean => {
      const events = this.#sink.outside?.splice(0).filter((event) => event.conn === conn) ?? [];
      for (const event of events) if (event.kind === 'data') received += event.pieces.join('');
      reply = readLast(received, commands.length);
      return reply !== undefined || events.some(({ kind }) => kind === 'end' || kind === 'reset');
    };
    this.until(hasEnded, REPLY_MS, 0.5);
    giveInput(world, { type: 'outside.close', conn, how: 'gone' });
    return reply === undefined ? { error: 'no reply' } : reply;
  }

  /** Like `ask`, for a command that changes something, which the transcript therefore shows. */
  send(node: number, ...lines: readonly string[]): NodeReply {
    const reply = this.ask(node, ...lines);
    this.note(`${this.statusOf(node).name}> ${lines.join('; ')}  ->  ${JSON.stringify(reply)}`);
    return reply;
  }

  /** Runs `redis-cli --cluster` to its end, answers its questions with yes, and returns its output. */
  runTool(node: number, line: string): string {
    const { replies } = this.#sink;
    const console = ++this.#connections % 8;
    const type = (argv: readonly string[]): unknown =>
      giveInput(this.world, { type: 'console.command', console, node, argv, follow: false });
    let output = '';
    const hasEnded = (): boolean => {
      const parts = replies.splice(0).map(({ reply }) => reply);
      output += parts.map(({ text }) => text).join('');
      if (parts.at(-1)?.text.includes("'yes'")) type(['yes']);
      return parts.some(({ kind }) => kind === 'ended');
    };
    replies.length = 0;
    type(splitWords(line) ?? []);
    if (!this.until(hasEnded, SETTLE_MS, 20))
      giveInput(this.world, { type: 'console.interrupt', console });
    this.note(`$ ${line}  ->  ${output.trim().split('\n').at(-1)?.slice(0, 100)}`);
    return output;
  }
}

function readLast(bytes: string, count: number): NodeReply | undefined {
  let read = readReply(bytes, 0);
  for (let left = count - 1; left > 0 && read !== null; left--) read = readReply(bytes, read.end);
  return read?.reply;
}
