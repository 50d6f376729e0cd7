/**
 * The classes that the library returns. Each method sends a control-port command, and is documented
 * in `slotscope.d.ts`.
 */
import { bytesOf } from '../control/bytes.ts';
import { explainIncident, type Explained } from '../explain/explainIncident.ts';
import { checkOptions } from './checkOptions.ts';
import type { FinalState, Transport } from './Transport.ts';
import { trackOpenWorld } from './openWorlds.ts';
import type * as Api from './slotscope.d.ts';
import { until, type Clocks } from './until.ts';
import {
  callerOf,
  commandWords,
  diskWords,
  errorWords,
  failoverWords,
  moveWords,
  portOf,
  portsOf,
  restartWords,
  rolloutWords,
  sideOf,
  upgradeWords,
} from './commandArguments.ts';

const CHANGES_ADDRESSES = /^(?:RESTART|RESET|ADD-NODE|ADD-SENTINEL|REMOVE-NODE)$/i;

export class TestWorld implements Api.World {
  readonly controlPort: number | null;
  readonly pageUrl: string | null;
  readonly #transport: Transport;
  readonly #clocks: Clocks;
  /** The names of the Sentinels, which report no role while they are down. */
  readonly #sentinelNames = new Set<string>();
  readonly #untrack: () => void;
  #all: readonly Api.NodeInfo[] = [];
  /** The argument of the latest FAST-FORWARD, which a reset keeps. */
  #skipping = 'ON';
  #closed: Promise<() => FinalState> | null = null;

  constructor(transport: Transport, { nodes }: Api.Status, clocks: Clocks) {
    this.controlPort = transport.controlPort;
    this.pageUrl = transport.pageUrl;
    this.#transport = transport;
    this.#clocks = clocks;
    this.#untrack = trackOpenWorld(nodes[0]?.port ?? 0);
    this.#remember(nodes);
  }

  #remember(nodes: readonly Api.NodeInfo[]): void {
    this.#all = nodes.map((node) => ({ ...node }));
    for (const { name, role } of nodes) if (role === 'sentinel') this.#sentinelNames.add(name);
  }

  get nodes(): Api.Address[] {
    return this.addresses(false);
  }

  /**
   * Returns new objects each time, because client libraries mutate the options that they receive.
   */
  protected addresses(ofSentinels: boolean): Api.Address[] {
    return this.#all
      .filter(({ name }) => this.#sentinelNames.has(name) === ofSentinels)
      .map(addressIn);
  }

  async control(...args: readonly (string | number | Uint8Array)[]): Promise<unknown> {
    if (this.#closed !== null) throw new Error('slotscope: this world is closed');
    const sent = args.map((arg) => bytesOf(arg instanceof Uint8Array ? arg : String(arg)));
    try {
      const answer = await this.#transport.control(sent);
      const [name, word = ''] = sent.slice(0, 2).map((one) => one.toUpperCase());
      if (name === 'FAST-FORWARD') this.#skipping = word;
      if (name === 'FAULT-BEGIN') this.#skipping = 'OFF';
      if (name === 'RESET') await this.#transport.control(['FAST-FORWARD', this.#skipping]);
      if (CHANGES_ADDRESSES.test(sent[0] ?? '')) await this.status();
      return answer;
    } catch (thrown) {
      // Rethrow as a new error, so that the stack trace includes the calling test.
      throw new Error(`slotscope: ${(thrown as Error).message}`);
    }
  }

  async advance(ms: number): Promise<void> {
    await this.control('ADVANCE', inMs(ms));
  }

  async settled(options: { readonly withinMs?: number | undefined } = {}): Promise<number> {
    checkOptions(options, ['withinMs']);
    return (await this.control('SETTLED', ...given(options.withinMs).map(inMs))) as number;
  }

  until<T>(condition: () => T, options?: Api.UntilOptions): Promise<Api.Truthy<Awaited<T>>>;
  until<T>(promise: PromiseLike<T>, options?: Api.UntilOptions): Promise<T>;
  until(wanted: Parameters<typeof until>[0], options: Api.UntilOptions = {}): Promise<unknown> {
    return until(wanted, this, options, { ...this.#clocks, maySkip: this.#skipping !== 'OFF' });
  }

  async reset(): Promise<void> {
    await this.control('RESET');
  }

  async ownerOf(key: string | Uint8Array): Promise<Api.Address> {
    if (key === undefined) throw new TypeError('slotscope: ownerOf requires a key');
    return (await this.control('OWNER', key)) as Api.Address;
  }

  async masters(): Promise<Api.Address[]> {
    return (await this.control('MASTERS')) as Api.Address[];
  }

  async replicasOf(master: Api.NodeRef): Promise<Api.Address[]> {
    const port = portOf(master);
    const { nodes } = await this.status();
    if (!nodes.some((node) => node.port === port))
      throw new Error(`slotscope: unknown node '${port}'`);
    return nodes.filter((node) => node.master === port).map(addressIn);
  }

  async status(): Promise<Api.Status> {
    const status = (await this.control('STATUS')) as Api.Status;
    this.#remember(status.nodes);
    return status;
  }

  async lost(): Promise<Api.LostWrite[]> {
    return (await this.control('LOST')) as Api.LostWrite[];
  }

  async atRisk(): Promise<Api.LostWrite[]> {
    return (await this.control('ATRISK')) as Api.LostWrite[];
  }

  async waiting(): Promise<Api.WaitingClient[]> {
    return (await this.control('WAITING')) as Api.WaitingClient[];
  }

  async kill(nodes: Api.Nodes): Promise<void> {
    await this.control('KILL', portsOf(nodes));
  }

  async restart(nodes: Api.Nodes, options: Api.RestartOptions = {}): Promise<void> {
    await this.control('RESTART', ...restartWords(nodes, options));
  }

  async pause(nodes: Api.Nodes): Promise<void> {
    await this.control('PAUSE', portsOf(nodes));
  }

  async resume(nodes: Api.Nodes): Promise<void> {
    await this.control('RESUME', portsOf(nodes));
  }

  async powerOff(nodes: Api.Nodes): Promise<void> {
    await this.control('POWEROFF', portsOf(nodes));
  }

  async powerOn(nodes: Api.Nodes): Promise<void> {
    await this.control('POWERON', portsOf(nodes));
  }

  async cut(
    a: Api.Nodes,
    b: Api.Side = 'others',
    options: { readonly oneWay?: boolean | undefined } = {},
  ): Promise<void> {
    checkOptions(options, ['oneWay']);
    await this.control(options.oneWay === true ? 'CUT-ONE-WAY' : 'CUT', sideOf(a), sideOf(b));
  }

  async latency(ms: number, a?: Api.Nodes, b: Api.Side = 'others'): Promise<void> {
    await this.control('LATENCY', inMs(ms), ...(a === undefined ? [] : [sideOf(a), sideOf(b)]));
  }

  async lag(ms: number, replicas?: Api.Nodes): Promise<void> {
    await this.control('LAG', ms, ...given(replicas).map(portsOf));
  }

  async heal(id?: number): Promise<void> {
    await this.control('HEAL', ...given(id));
  }

  async disk(nodes: Api.Nodes, fault: Api.DiskFault): Promise<void> {
    await this.control('DISK', portsOf(nodes), ...diskWords(fault));
  }

  async clock(nodes: Api.Nodes, ms: number | 'right'): Promise<void> {
    await this.control('CLOCK', portsOf(nodes), ms === 'right' ? ms : inMs(ms));
  }

  async disconnect(nodes?: Api.Nodes): Promise<number> {
    return (await this.control('DISCONNECT', ...given(nodes).map(sideOf))) as number;
  }

  async resetConnection(node: Api.NodeRef, client: Api.ClientRef): Promise<void> {
    await this.control('DISCONNECT', portOf(node), callerOf(client));
  }

  async forceError(command: string, error: string, options: Api.ErrorOptions = {}): Promise<void> {
    if (typeof error !== 'string') throw new TypeError('slotscope: the error must be a string');
    await this.control('ERROR', command, error, ...errorWords(options));
  }

  async failover(replica: Api.NodeRef, options: Api.FailoverOptions = {}): Promise<void> {
    await this.control('FAILOVER', portOf(replica), ...failoverWords(options));
  }

  async moveSlot(
    keyOrSlot: string | Uint8Array | number,
    to: Api.NodeRef,
    options: Api.MoveOptions = {},
  ): Promise<void> {
    await this.control(...moveWords(keyOrSlot, to, options));
  }

  async rebalance(): Promise<void> {
    await this.control('REBALANCE');
  }

  async addNode(options: Api.AddNodeOptions = {}): Promise<Api.Address> {
    checkOptions(options, ['replicaOf']);
    return (await this.control('ADD-NODE', ...given(options.replicaOf).map(portOf))) as Api.Address;
  }

  async removeNode(node: Api.NodeRef): Promise<void> {
    await this.control('REMOVE-NODE', portOf(node));
  }

  async shutdown(nodes: Api.Nodes): Promise<void> {
    await this.control('SHUTDOWN', portsOf(nodes));
  }

  async rollingRestart(options: Api.RollingRestartOptions = {}): Promise<void> {
    checkOptions(options, ['failover', 'downMs']);
    const how = options.failover === false ? ['NO-FAILOVER'] : [];
    await this.control('ROLLING-RESTART', ...given(options.downMs).map(inMs), ...how);
  }

  async stop(nodes: Api.Nodes): Promise<void> {
    await this.control('STOP', portsOf(nodes));
    await this.control('WAIT-EXIT', portsOf(nodes));
  }

  async deletePod(nodes: Api.Nodes): Promise<void> {
    await this.control('DELETE-POD', portsOf(nodes));
    await this.control('WAIT-EXIT', portsOf(nodes));
  }

  async drain(nodes: Api.Nodes, options: Api.RolloutOptions = {}): Promise<void> {
    await this.control('DRAIN', portsOf(nodes), ...rolloutWords(options));
    await this.control('WAIT-ROLLOUT', ...given(options.withinMs).map(inMs));
  }

  async rollout(options: Api.UpgradeOptions = {}): Promise<void> {
    await this.control('ROLLOUT', ...upgradeWords(options));
    await this.control('WAIT-ROLLOUT', ...given(options.withinMs).map(inMs));
  }

  async command(
    node: Api.NodeRef,
    ...args: readonly (string | number | Uint8Array)[]
  ): Promise<Api.Reply> {
    return (await this.control('SEND', portOf(node), ...commandWords(args))) as Api.Reply;
  }

  async log(node: Api.NodeRef, lines?: number): Promise<string> {
    return (await this.control('LOG', portOf(node), ...given(lines))) as string;
  }

  async link(page?: string): Promise<string> {
    return (await this.control('LINK', ...given(page))) as string;
  }

  async explain(): Promise<string> {
    if (this.#closed === null) return ((await this.control('EXPLAIN')) as Explained).text;
    const { report, incident } = (await this.#closed)();
    if (incident === null) throw new Error(`slotscope: ${report}`);
    return (await explainIncident(incident)).text;
  }

  async report(): Promise<string> {
    const report =
      this.#closed === null
        ? ((await this.control('REPORT')) as string)
        : (await this.#closed)().report;
    // The rest of the report is still useful if there is no explanation.
    const explanation = await this.explain().catch(() => null);
    if (explanation === null) return report;
    // The status stays the first paragraph, and the link stays the last.
    const at = report.lastIndexOf('\n\n') + 2;
    return `${report.slice(0, at)}${explanation}\n${report.slice(at)}`;
  }

  async close(): Promise<void> {
    this.#untrack();
    await (this.#closed ??= this.#transport.close());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

export class SentinelTestWorld extends TestWorld implements Api.SentinelWorld {
  readonly name = 'mymaster';

  get sentinels(): Api.Address[] {
    return this.addresses(true);
  }

  async master(name: string = this.name): Promise<Api.Address> {
    return (await this.control('MASTER', name)) as Api.Address;
  }

  async addSentinel(): Promise<Api.Address> {
    return (await this.control('ADD-SENTINEL')) as Api.Address;
  }
}

export class SingleWorld extends TestWorld implements Api.ServerWorld {
  get host(): string {
    return (this.nodes[0] as Api.Address).host;
  }

  get port(): number {
    return (this.nodes[0] as Api.Address).port;
  }

  get url(): string {
    return (this.nodes[0] as Api.Address).url;
  }
}

function addressIn({ host, port, url }: Api.Address): Api.Address {
  return { host, port, url };
}

function given<T>(value: T | undefined): readonly T[] {
  return value === undefined ? [] : [value];
}

/** Rounds to whole microseconds, the resolution of simulated time. */
function inMs(ms: number): number {
  return typeof ms === 'number' ? Math.round(ms * 1_000) / 1_000 : ms;
}
