/** The library's worlds: each method is a word of the control port, and is described in `slotscope.d.ts`. */
import { bytesOf } from '../control/bytes.ts';
import { checkOptions } from './checkOptions.ts';
import type { Door } from './Door.ts';
import { trackOpenWorld } from './openWorlds.ts';
import type * as Api from './slotscope.d.ts';
import { until } from './until.ts';
import { diskWords, errorWords, portOf, restartWords, sideOf } from './words.ts';

export class TestWorld implements Api.World {
  readonly controlPort: number | null;
  readonly pageUrl: string | null;
  readonly #door: Door;
  /** Numbers of the Sentinels among all nodes. */
  readonly #watchers: ReadonlySet<number>;
  readonly #untrack: () => void;
  #all: readonly Api.NodeInfo[];
  #closed: Promise<() => string> | null = null;

  constructor(door: Door, { nodes }: Api.Status) {
    this.controlPort = door.controlPort;
    this.pageUrl = door.pageUrl;
    this.#door = door;
    this.#all = nodes;
    this.#untrack = trackOpenWorld(nodes[0]?.port ?? 0);
    this.#watchers = new Set(nodes.flatMap(({ role }, at) => (role === 'sentinel' ? [at] : [])));
  }

  get nodes(): Api.Address[] {
    return this.addresses(false);
  }

  /** New objects each time: client libraries change what they are given. */
  protected addresses(ofSentinels: boolean): Api.Address[] {
    return this.#all.filter((_, at) => this.#watchers.has(at) === ofSentinels).map(addressIn);
  }

  async order(...words: readonly (string | number | Uint8Array)[]): Promise<unknown> {
    if (this.#closed !== null) throw new Error('slotscope: this world is closed');
    const sent = words.map((word) => bytesOf(word instanceof Uint8Array ? word : String(word)));
    try {
      const answer = await this.#door.order(sent);
      if (/^(RESTART|RESET)$/i.test(sent[0] ?? '')) await this.status();
      return answer;
    } catch (thrown) {
      // Made here, so that its stack leads to the test.
      throw new Error(`slotscope: ${(thrown as Error).message}`);
    }
  }

  async advance(ms: number): Promise<void> {
    await this.order('ADVANCE', inMs(ms));
  }

  async settled(options: { readonly withinMs?: number | undefined } = {}): Promise<number> {
    checkOptions(options, ['withinMs']);
    return (await this.order('SETTLED', ...given(options.withinMs).map(inMs))) as number;
  }

  until<T>(condition: () => T, options?: Api.UntilOptions): Promise<Api.Truthy<Awaited<T>>>;
  until<T>(promise: PromiseLike<T>, options?: Api.UntilOptions): Promise<T>;
  until(wanted: Parameters<typeof until>[0], options: Api.UntilOptions = {}): Promise<unknown> {
    return until(wanted, (ms) => this.advance(ms), options);
  }

  async reset(): Promise<void> {
    await this.order('RESET');
  }

  async ownerOf(key: string | Uint8Array): Promise<Api.Address> {
    if (key === undefined) throw new TypeError('slotscope: ownerOf takes a key');
    return (await this.order('OWNER', key)) as Api.Address;
  }

  async replicasOf(master: Api.NodeRef): Promise<Api.Address[]> {
    const port = portOf(master);
    const { nodes } = await this.status();
    if (!nodes.some((node) => node.port === port))
      throw new Error(`slotscope: '${port}' is no node`);
    return nodes.filter((node) => node.master === port).map(addressIn);
  }

  async status(): Promise<Api.Status> {
    const status = (await this.order('STATUS')) as Api.Status;
    this.#all = structuredClone(status.nodes);
    return status;
  }

  async lost(): Promise<Api.LostWrite[]> {
    return (await this.order('LOST')) as Api.LostWrite[];
  }

  async atRisk(): Promise<Api.LostWrite[]> {
    return (await this.order('ATRISK')) as Api.LostWrite[];
  }

  async kill(node: Api.NodeRef): Promise<void> {
    await this.order('KILL', portOf(node));
  }

  async restart(node: Api.NodeRef, options: Api.RestartOptions = {}): Promise<void> {
    await this.order('RESTART', portOf(node), ...restartWords(options));
  }

  async pause(node: Api.NodeRef): Promise<void> {
    await this.order('PAUSE', portOf(node));
  }

  async resume(node: Api.NodeRef): Promise<void> {
    await this.order('RESUME', portOf(node));
  }

  async powerOff(node: Api.NodeRef): Promise<void> {
    await this.order('POWEROFF', portOf(node));
  }

  async powerOn(node: Api.NodeRef): Promise<void> {
    await this.order('POWERON', portOf(node));
  }

  async cut(
    a: Api.Nodes,
    b: Api.Side = 'others',
    options: { readonly oneWay?: boolean | undefined } = {},
  ): Promise<void> {
    checkOptions(options, ['oneWay']);
    await this.order(options.oneWay === true ? 'CUT-ONE-WAY' : 'CUT', sideOf(a), sideOf(b));
  }

  async latency(ms: number, a?: Api.Nodes, b: Api.Side = 'others'): Promise<void> {
    await this.order('LATENCY', inMs(ms), ...(a === undefined ? [] : [sideOf(a), sideOf(b)]));
  }

  async heal(id?: number): Promise<void> {
    await this.order('HEAL', ...given(id));
  }

  async disk(node: Api.NodeRef, fault: Api.DiskFault): Promise<void> {
    await this.order('DISK', portOf(node), ...diskWords(fault));
  }

  async clock(node: Api.NodeRef, ms: number | 'right'): Promise<void> {
    await this.order('CLOCK', portOf(node), ms === 'right' ? ms : inMs(ms));
  }

  async disconnect(nodes?: Api.Nodes): Promise<number> {
    return (await this.order('DISCONNECT', ...given(nodes).map(sideOf))) as number;
  }

  async forceError(command: string, error: string, options: Api.ErrorOptions = {}): Promise<void> {
    if (typeof error !== 'string') throw new TypeError('slotscope: an error is given as its text');
    await this.order('ERROR', command, error, ...errorWords(options));
  }

  async log(node: Api.NodeRef, lines?: number): Promise<string> {
    return (await this.order('LOG', portOf(node), ...given(lines))) as string;
  }

  async link(page?: string): Promise<string> {
    return (await this.order('LINK', ...given(page))) as string;
  }

  async report(): Promise<string> {
    return this.#closed === null
      ? ((await this.order('REPORT')) as string)
      : (await this.#closed)();
  }

  async close(): Promise<void> {
    this.#untrack();
    await (this.#closed ??= this.#door.close());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

export class WatchedWorld extends TestWorld implements Api.SentinelWorld {
  readonly name = 'mymaster';

  get sentinels(): Api.Address[] {
    return this.addresses(true);
  }

  async master(name: string = this.name): Promise<Api.Address> {
    return (await this.order('MASTER', name)) as Api.Address;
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

/** The world counts whole µs. */
function inMs(ms: number): number {
  return typeof ms === 'number' ? Math.round(ms * 1_000) / 1_000 : ms;
}
