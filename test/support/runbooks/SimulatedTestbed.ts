import { SupervisedRun } from '../../../tools/simulation/SupervisedRun.ts';
import {
  ask,
  expand,
  TIMEOUT_MS,
  urlOf,
  type Deployment,
  type DiskFault,
  type Send,
  type StartOptions,
  type Testbed,
  type Variables,
} from './Testbed.ts';

const TICK_S = 0.2;
const FAULTS = { SIGTERM: 'stop', SIGKILL: 'kill', SIGSTOP: 'pause', SIGCONT: 'resume' } as const;

export class SimulatedTestbed implements Testbed {
  readonly deployment: Deployment;
  readonly closedPort = 7_999;
  readonly #run: SupervisedRun;
  readonly #clients: (() => void)[] = [];
  readonly #listeners = new Map<number, (text: string) => void>();
  readonly #addedLines = new Map<string, string>();
  #consoles = 0;

  constructor(deployment: Deployment, seed = 1) {
    const { mode, replicas, server, directives } = deployment;
    const settings = [
      `server ${server}; mode ${mode}; replicas ${replicas}; repl-diskless-sync-delay 0`,
      ...(mode === 'cluster' ? [`cluster-node-timeout ${TIMEOUT_MS}`] : []),
      ...(mode === 'sentinel' ? [`down-after-milliseconds ${TIMEOUT_MS}`] : []),
      ...directives,
    ];
    this.deployment = deployment;
    this.#run = new SupervisedRun(settings.join('; '), seed, (setup) => ({
      ...setup,
      workload: { ...setup.workload, clients: 0 },
    }));
  }

  address(node: string): ReturnType<Testbed['address']> {
    const { processes, hosts } = this.#run.world;
    const { host = 0, port = 0 } = processes[this.#run.node(node)] ?? {};
    return { host: hosts[host]?.ip ?? '', port };
  }

  async shell(line: string, variables: Variables): Promise<string> {
    const [url, ...argv] = expand(line, variables).split(' ').slice(2);
    const node = this.#run.world.processes.find(({ name }) => urlOf(this, name) === url);
    if (node === undefined) throw new Error(`no node has the address ${url}`);
    const replies: string[] = [];
    this.#connect()(node.name, argv, (text) => replies.push(text));
    for (let tries = 0; tries < 2_000 && replies.length === 0; tries++) this.#advance(0.005);
    return replies[0] ?? 'There was no reply.';
  }

  addClient(tick: (send: Send) => void): void {
    const send = this.#connect();
    this.#clients.push(() => tick(send));
  }

  isRunning(node: string): boolean {
    return this.#run.world.servers[this.#run.node(node)] !== null;
  }

  async start(node: string, { server, withoutData }: StartOptions = {}): Promise<void> {
    const line = this.#addedLines.get(node);
    const options = [server && `as ${server}`, withoutData && 'without data', line && `--${line}`];
    this.#run.do(['restart', node, ...options].filter(Boolean).join(' '));
    await this.wait(TICK_S);
    // The directives of a simulated restart apply only once, unless they are saved.
    if (this.#addedLines.delete(node)) await ask(this, node, 'CONFIG REWRITE');
  }

  async signal(node: string, signal: keyof typeof FAULTS): Promise<void> {
    if (!this.isRunning(node)) return;
    this.#run.do(`${FAULTS[signal]} ${node}`);
    if (signal !== 'SIGTERM') return;
    for (let tries = 0; tries < 100 && this.isRunning(node); tries++) await this.wait(TICK_S);
  }

  configure(node: string, line: string): void {
    this.#addedLines.set(node, line);
  }

  /** The simulated disk cannot fail an fsync, so both faults fill it. */
  setDiskFault(node: string, fault: DiskFault | null): void {
    this.#run.do(`DISK ${this.address(node).port} ${fault === null ? 'FREE' : 'FULL'}`);
  }

  async wait(seconds: number): Promise<void> {
    for (let ticks = Math.ceil(seconds / TICK_S); ticks > 0; ticks--) {
      for (const tick of this.#clients) tick();
      this.#advance(TICK_S);
    }
  }

  #connect(): Send {
    const consoles = new Map<string, number>();
    return (name, argv, onReply) => {
      const console = consoles.get(name) ?? ++this.#consoles;
      const node = this.#run.node(name);
      consoles.set(name, console);
      this.#listeners.set(console, onReply);
      this.#run.sandbox.apply({ type: 'console.command', console, node, argv, follow: false });
    };
  }

  #advance(seconds: number): void {
    for (const { console, text } of this.#run.wait(seconds).sandbox.takeReplies()) {
      this.#listeners.get(console)?.(text);
      this.#listeners.delete(console);
    }
  }
}
