/**
 * A running bridge, which exposes a real-time simulation to real Redis clients. It consists of the
 * simulation, the nodes' TCP ports, the control port and the web UI's server. Both the command-line
 * tool and the test library use it.
 */
import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { fileURLToPath } from 'node:url';
import { liveEngineApi } from '../../playback/host/live/liveEngineApi.ts';
import { mapTexts } from '../../model/formats/secrets/mapTexts.ts';
import { hasExcessiveGossip } from '../../model/protocol/hasExcessiveGossip.ts';
import { isLoopback } from './access.ts';
import { beginWorld, type WorldSession } from './beginWorld.ts';
import { BridgeServer } from './BridgeServer.ts';
import type { ControlContext } from './control/ControlContext.ts';
import { ControlServer } from './control/ControlServer.ts';
import { crashText } from './crashText.ts';
import type { TwinOptions } from './files/loadTwin.ts';
import { hiderOf } from './livePasswords.ts';
import { MemoryWatch } from './MemoryWatch.ts';
import { nodeCount, type BridgeOptions } from './parseOptions.ts';
import { inFreeBlock, sparePort, type PortBlock } from './PortBlock.ts';
import { protectedModeWarning } from './protectedMode.ts';
import { TimePasser, type Skipping } from './TimePasser.ts';
import { RealClock } from './RealClock.ts';
import { monotonicMs, wallMs } from './realTime.ts';
import type { PageServer } from './ui/PageServer.ts';
import { nearestServerNotice } from '../../model/formats/settings/nearestServer.ts';
import '../../simulator/engine/lua.ts';

/**
 * Path of the built web UI, relative to the bundle that contains this code. Bundles are in a
 * subfolder of .build/node, both in a checkout and in the npm package.
 */
const PAGE = '../../../dist';

export interface BridgeHosting {
  readonly log: (text: string) => void;
  /**
   * True if the simulation runs inside a test's process. Memory usage is then not monitored, and
   * control commands arrive as function calls.
   */
  readonly isInTestProcess: boolean;
}

export class OpenBridge {
  readonly context: ControlContext;
  /** The control port and page URL that were actually opened, or null if not requested. */
  controlPort: number | null = null;
  pageUrl: string | null = null;
  readonly time: TimePasser;
  private readonly options: BridgeOptions | TwinOptions;
  private readonly ip: string;
  private readonly hosting: BridgeHosting;
  private readonly server: BridgeServer;
  private readonly opened: { close(): void }[] = [];
  /** The reserved ports. The list is empty if the first port was given. */
  private readonly blocks: PortBlock[] = [];
  private session: WorldSession;
  private memory: MemoryWatch | null = null;
  private pages: PageServer | null = null;

  /** Opens a bridge. On failure, closes everything and rejects with a readable message. */
  static async open(
    requested: BridgeOptions | TwinOptions,
    hosting: BridgeHosting,
  ): Promise<OpenBridge> {
    const ip = await announcedIp(requested.host);
    for (const remark of remarksOn(requested, ip)) hosting.log(remark);
    const openAt = (port: number): Promise<OpenBridge> => {
      const bridge = new OpenBridge({ ...requested, port }, ip, hosting);
      return bridge.orClose(() => bridge.server.open());
    };
    const [bridge, block] =
      requested.port === 0
        ? await inFreeBlock(nodeCount(requested), openAt)
        : [await openAt(requested.port)];
    if (block !== undefined) bridge.blocks.push(block);
    return bridge.orClose(() => bridge.#openServices());
  }

  private constructor(options: BridgeOptions | TwinOptions, ip: string, hosting: BridgeHosting) {
    this.options = options;
    this.ip = ip;
    this.hosting = hosting;
    this.session = this.begin();
    const { world, clock } = this.session;
    this.server = new BridgeServer(world, clock, options.host, hosting.log, () => this.onTurn());
    this.opened.push(this.server);
    const { loop, starts } = this.server;
    const { tap } = this.server;
    this.time = new TimePasser({ loop, tap, session: () => this.session, log: hosting.log });
    loop.keepsProcessAlive = !hosting.isInTestProcess;
    this.context = {
      act: (work) => loop.act(work),
      give: (input) => starts.give(input),
      recorder: () => this.session.recorder,
      fastForward: (us, isDone) => this.withOpenPorts(this.time.wait(us, isDone)),
      advance: (us) => this.withOpenPorts(this.time.skip(us, () => false)),
      waitsForClients: () => this.time.waitsForClients,
      setSkipping: (skipping) => this.setSkipping(skipping),
      tap,
      add: (inputAt) => starts.add(inputAt, (taken) => this.nextPort(taken)),
      reset: () => starts.inTurn(() => this.reset()),
      disconnect: (nodes, caller) => this.server.disconnect(nodes, caller),
      portError: () => this.server.portError(),
    };
  }

  /** The fields of the `ready` line that is printed at startup, once all ports are open. */
  get ready(): readonly string[] {
    const { controlPort, pageUrl } = this;
    return [
      ...this.session.world.ports().map(String),
      ...(controlPort === null ? [] : [`control=${controlPort}`]),
      ...(pageUrl === null ? [] : [`ui=${pageUrl}`]),
    ];
  }

  /**
   * Resolves when the simulation has received what in-process clients have sent, and they have
   * received its replies.
   */
  exchange(): Promise<void> {
    return this.server.loop.exchange();
  }

  close(): void {
    for (const each of [...this.opened.splice(0), ...this.blocks.splice(0)]) each.close();
  }

  private async withOpenPorts(passing: Promise<number | null>): Promise<number | null> {
    const passedUs = await passing;
    await this.server.updatePorts();
    return passedUs;
  }

  /** Without fake timers, a manual clock cannot stay with the clients' timers, so it becomes a real one. */
  private setSkipping(skipping: Skipping): void {
    this.time.skipping = skipping;
    if (skipping !== 'off' || this.time.advanceTimers !== null || !this.session.clock.isRepeatable)
      return;
    const { nowUs } = this.session.world;
    // The nodes' wall clocks keep their offset from real time, because a jump would put Sentinels in TILT.
    const clock = new RealClock(nowUs, wallMs() * 1_000 - nowUs);
    this.session = { ...this.session, clock };
    this.server.loop.useClock(clock);
  }

  private async nextPort(taken: readonly number[]): Promise<number> {
    return this.blocks.length > 0 ? sparePort(this.blocks, taken) : Math.max(...taken) + 1;
  }

  private async orClose(work: () => Promise<void>): Promise<this> {
    try {
      await work();
      return this;
    } catch (thrown) {
      this.close();
      throw thrown;
    }
  }

  private begin(): WorldSession {
    const { options, hosting } = this;
    const life = beginWorld(options, this.ip, hosting.log);
    if (hosting.isInTestProcess || options.controlPort !== null) life.world.nameWrites();
    if (!hosting.isInTestProcess)
      this.memory = new MemoryWatch(life.world, hosting.log, () => this.pages?.follow());
    return life;
  }

  private reset(): Promise<void> {
    this.session = this.begin();
    this.time.skipping = 'on';
    this.pages?.detachAll();
    return this.server.replaceWorld(this.session.world, this.session.clock);
  }

  private onTurn(): void {
    const { world, recorder } = this.session;
    recorder.add(world.takeCommands(recorder.isRecording(world.nowUs)));
    world.keepHistory(monotonicMs);
    this.memory?.check(monotonicMs());
    for (const crash of world.takeCrashes())
      this.hosting.log(crashText(mapTexts(crash, hiderOf(world)), world.ports()));
    this.pages?.turn();
  }

  async #openServices(): Promise<void> {
    const { host, controlPort, uiPort, token } = this.options;
    /** Without an access token, the control port and the web UI listen on loopback only. */
    const ownHost = token !== null || isLoopback(host) ? host : '127.0.0.1';
    if (controlPort !== null) {
      const control = new ControlServer(this.context, token);
      this.opened.push(control);
      this.controlPort = await control.open(ownHost, controlPort);
    }
    if (uiPort === null) return;
    const access = { host: ownHost, port: uiPort, token };
    const folder = fileURLToPath(new URL(PAGE, import.meta.url));
    // Most tests show no page, so they do not wait for the HTTP libraries to load.
    const ui = await import('./ui/PageServer.ts');
    this.pages = new ui.PageServer(() => this.session, this.server.starts, folder, access);
    this.opened.push(this.pages);
    const port = await this.pages.open();
    const shown = token === null ? '' : `?token=${encodeURIComponent(token)}`;
    const ip = await announcedIp(ownHost);
    this.pageUrl = `http://${isIP(ip) === 6 ? `[${ip}]` : ip}:${port}/${shown}`;
  }
}

/**
 * The address that nodes announce: the first IPv4 address of a hostname, or loopback for a wildcard
 * address.
 */
async function announcedIp(host: string): Promise<string> {
  if (host === '0.0.0.0') return '127.0.0.1';
  if (host === '::') return '::1';
  if (isIP(host) !== 0) return host;
  // A URL may contain a password, which must reach neither the resolver nor the message.
  if (/[@/]/.test(host)) throw new Error('--host must be an IP address or a hostname, not a URL');
  const found = await lookup(host, { family: 4 }).catch(() => null);
  if (found !== null) return found.address;
  throw new Error(`--host ${host} is neither an IP address nor a hostname that resolves`);
}

function gossipWarning({
  mode,
  masters,
  replicas,
  nodeTimeoutMs,
  config,
}: BridgeOptions): string | null {
  const nodes = masters * (1 + replicas);
  const timeoutMs = Number(config['cluster-node-timeout'] ?? nodeTimeoutMs);
  if (mode !== 'cluster' || !hasExcessiveGossip(nodes, timeoutMs)) return null;
  return `${nodes} nodes send so many heartbeats at a cluster-node-timeout of ${timeoutMs} ms that the simulation may fall behind real time; Redis's default is 15000`;
}

/** Warnings about options that will not behave as the user probably expects. */
function remarksOn(options: BridgeOptions | TwinOptions, ip: string): readonly string[] {
  const server = 'twin' in options ? options.twin.setup.server : options.server.name;
  const onConfig = Object.entries(options.config).map(([name, value]) =>
    liveEngineApi.observers.remarkOnConfig(name, value, server),
  );
  if ('twin' in options) return onConfig.filter((one) => one !== null);
  return [
    nearestServerNotice(options.server),
    protectedModeWarning({ ...options, ip }),
    gossipWarning(options),
    ...onConfig,
  ].filter((one) => one !== null);
}
