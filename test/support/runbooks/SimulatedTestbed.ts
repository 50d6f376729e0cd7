import { finish, type Sandbox } from '../../../src/analysis/Sandbox.ts';
import type { World } from '../../../src/engine/kernel/World.ts';
import { NodeDirectory } from '../../../src/formats/faults/NodeDirectory.ts';
import { readAction } from '../../../src/formats/faults/readFaults.ts';
import type { ConsoleReply } from '../../../src/protocol/messages.ts';
import { SupervisedRun } from '../../../tools/simulation/SupervisedRun.ts';
import {
  ask,
  expand,
  TIMEOUT_MS,
  urlOf,
  type Deployment,
  type DiskFault,
  type StartOptions,
  type Testbed,
  type TestbedClient,
  type Variables,
} from './Testbed.ts';

interface Connection {
  /** The index of a client, or `SHELL`. */
  readonly client: number;
  readonly node: string;
}

const SHELL = -1;
const TICK_S = 0.2;
const FAULTS = { SIGTERM: 'stop', SIGKILL: 'kill', SIGSTOP: 'pause', SIGCONT: 'resume' } as const;

export class SimulatedTestbed implements Testbed {
  readonly deployment: Deployment;
  readonly closedPort = 7_999;
  readonly #sandbox: Sandbox;
  readonly #directory: NodeDirectory;
  readonly #clients: TestbedClient[] = [];
  /** Console N is at index N - 1. */
  #connections: Connection[] = [];
  #addedLines = new Map<string, string>();

  static create(deployment: Deployment, seed: number): SimulatedTestbed {
    const { mode, replicas, server, directives } = deployment;
    const settings = [
      `server ${server}; mode ${mode}; replicas ${replicas}; repl-diskless-sync-delay 0`,
      ...(mode === 'cluster' ? [`cluster-node-timeout ${TIMEOUT_MS}`] : []),
      ...(mode === 'sentinel' ? [`down-after-milliseconds ${TIMEOUT_MS}`] : []),
      ...directives,
    ];
    const run = new SupervisedRun(settings.join('; '), seed, (setup) => ({
      ...setup,
      workload: { ...setup.workload, clients: 0 },
    }));
    return new SimulatedTestbed(deployment, run.sandbox, NodeDirectory.after(run.setup, []));
  }

  private constructor(deployment: Deployment, sandbox: Sandbox, directory: NodeDirectory) {
    this.deployment = deployment;
    this.#sandbox = sandbox;
    this.#directory = directory;
  }

  fork(): SimulatedTestbed {
    const copy = new SimulatedTestbed(this.deployment, this.#sandbox.fork(), this.#directory);
    copy.#connections = [...this.#connections];
    copy.#addedLines = new Map(this.#addedLines);
    return copy;
  }

  address(node: string): ReturnType<Testbed['address']> {
    const { processes, hosts } = this.#world;
    const { host = 0, port = 0 } = processes[this.#indexOf(node)] ?? {};
    return { host: hosts[host]?.ip ?? '', port };
  }

  async shell(line: string, variables: Variables): Promise<string> {
    const [url, ...argv] = expand(line, variables).split(' ').slice(2);
    const node = this.#world.processes.find(({ name }) => urlOf(this, name) === url);
    if (node === undefined) throw new Error(`no node has the address ${url}`);
    const console = this.#connections.push({ client: SHELL, node: node.name });
    this.#send(console, node.name, argv);
    for (let tries = 0; tries < 2_000; tries++) {
      const reply = this.#advance(0.005).find((one) => one.console === console);
      if (reply !== undefined) return reply.text;
    }
    return 'There was no reply.';
  }

  addClient(client: TestbedClient): void {
    this.#clients.push(client);
  }

  isRunning(node: string): boolean {
    return this.#world.servers[this.#indexOf(node)] !== null;
  }

  async start(node: string, { server, withoutData }: StartOptions = {}): Promise<void> {
    const line = this.#addedLines.get(node);
    const options = [server && `as ${server}`, withoutData && 'without data', line && `--${line}`];
    this.#inject(['restart', node, ...options].filter(Boolean).join(' '));
    await this.wait(TICK_S);
    // The directives of a simulated restart apply only once, unless they are saved.
    if (this.#addedLines.delete(node)) await ask(this, node, 'CONFIG REWRITE');
  }

  async signal(node: string, signal: keyof typeof FAULTS): Promise<void> {
    if (!this.isRunning(node)) return;
    this.#inject(`${FAULTS[signal]} ${node}`);
    if (signal !== 'SIGTERM') return;
    for (let tries = 0; tries < 100 && this.isRunning(node); tries++) await this.wait(TICK_S);
  }

  configure(node: string, line: string): void {
    this.#addedLines.set(node, line);
  }

  /** The simulated disk cannot fail an fsync, so both faults fill it. */
  setDiskFault(node: string, fault: DiskFault | null): void {
    this.#inject(`DISK ${this.address(node).port} ${fault === null ? 'FREE' : 'FULL'}`);
  }

  async wait(seconds: number): Promise<void> {
    for (let ticks = Math.ceil(seconds / TICK_S); ticks > 0; ticks--) {
      for (const [at, client] of this.#clients.entries())
        client.onTick((node, argv) => this.#send(this.#consoleOf(at, node), node, argv));
      this.#advance(TICK_S);
    }
  }

  get #world(): World {
    return this.#sandbox.world as World;
  }

  #indexOf(node: string): number {
    return this.#world.processes.findIndex(({ name }) => name === node);
  }

  #inject(fault: string): void {
    for (const { input } of readAction(fault, this.#directory)) {
      const result = this.#sandbox.apply(input);
      if (!result.ok) throw new Error(result.error.text);
    }
  }

  #consoleOf(client: number, node: string): number {
    const at = this.#connections.findIndex((one) => one.client === client && one.node === node);
    return at >= 0 ? at + 1 : this.#connections.push({ client, node });
  }

  #send(console: number, name: string, argv: readonly string[]): void {
    const node = this.#indexOf(name);
    this.#sandbox.apply({ type: 'console.command', console, node, argv, follow: false });
  }

  #advance(seconds: number): readonly ConsoleReply[] {
    finish(this.#sandbox.runTo(this.#sandbox.nowUs + Math.round(seconds * 1e6)));
    const replies = this.#sandbox.takeReplies();
    for (const { console, text } of replies)
      this.#clients[this.#connections[console - 1]?.client ?? SHELL]?.onReply(text);
    return replies;
  }
}
