/**
 * Sends commands to the servers in a private copy of a simulation. No time passes, so all replies
 * describe the same instant. A paused or partitioned process answers too, as it would in a debugger.
 * The process table and the list of faults are read directly, and packets test who can reach whom.
 */
import { linkFaults, type World } from '../../../src/simulator/engine/index.ts';
import { keyOfSlot } from '../../clients/MixedClients.ts';
import { wallMs } from '../../../src/simulator/engine/kernel/Host.ts';
import { CLIENTS, IN_CALL } from '../../../src/simulator/engine/kernel/Process.ts';
import { resolveName } from '../../../src/simulator/engine/network/names.ts';
import { createClient } from '../../../src/simulator/engine/server/clients/Client.ts';
import { commandBytes } from '../../../src/simulator/engine/server/dispatch/Command.ts';
import { runCommand } from '../../../src/simulator/engine/server/dispatch/dispatch.ts';
import { isError, type Reply } from '../../../src/simulator/engine/server/resp/Reply.ts';
import { masterName } from '../../../src/model/formats/setup/sentinelProcesses.ts';
import { STALL_US } from '../../../src/model/protocol/Availability.ts';
import { holdsData, isSentinel } from '../../../src/model/protocol/deployment.ts';
import type { RunSetup } from '../../../src/model/protocol/RunSetup.ts';
import type { LinkFault, CutPlane } from '../../../src/model/protocol/WorldInput.ts';
import { deliversPacket } from './deliversPacket.ts';
import {
  itemsOf,
  parseClusterNodes,
  parseInfo,
  parsePairs,
  textOf,
  type Fields,
  type ListedNode,
} from './replies.ts';
import { listenerAt } from '../../../src/simulator/engine/network/nodeAtAddress.ts';
import { loggedBefore } from '../../../src/simulator/engine/server/lifecycle/logFile.ts';
import { isPoweredOff, machineOfHost } from '../../../src/simulator/engine/kernel/Machine.ts';
import { isClusterWorld } from '../../../src/simulator/engine/kernel/Deployment.ts';
import { segmentOfHost } from '../../../src/simulator/engine/network/faults.ts';

/** One Sentinel's report about one master. Each instance has its process's index as `node`. */
export interface SentinelReport {
  readonly node: number;
  /** The node in the reply to GET-MASTER-ADDR-BY-NAME. */
  readonly named: number;
  readonly master: Instance;
  readonly replicas: readonly Instance[];
  readonly peers: readonly Instance[];
}

export interface Instance {
  readonly node: number;
  readonly fields: Fields;
}

export class Servers {
  readonly world: World;
  readonly setup: RunSetup;
  readonly nowUs: number;
  readonly isCluster: boolean;
  /** The nodes that have not been removed. */
  readonly all: readonly number[];
  readonly dataNodes: readonly number[];
  readonly sentinels: readonly number[];
  readonly faults: readonly LinkFault[];
  /** The nodes that have waited for so long in a blocking call, such as MIGRATE, that clients notice. */
  private readonly stalled: readonly number[];
  private readonly known = new Map<string, unknown>();

  /** @param world a copy that is never run again, because the commands change its statistics */
  constructor(world: World) {
    this.world = world;
    this.setup = world.shared.setup;
    this.nowUs = world.nowUs;
    this.isCluster = isClusterWorld(world);
    this.all = [...world.processes.keys()].filter((node) => !world.processes[node]?.isRemoved);
    this.dataNodes = this.all.filter((node) => holdsData(world.processes[node]));
    this.sentinels = this.all.filter((node) => isSentinel(world.processes[node]));
    this.faults = linkFaults(world);
    this.stalled = this.all.filter(
      (node) =>
        this.isInCall(node) && this.nowUs - (world.servers[node]?.loopStartUs ?? 0) >= STALL_US,
    );
  }

  nameOf(node: number): string {
    return this.world.processes[node]?.name ?? 'no node';
  }

  /** Returns the node that has this name, or -1. */
  nodeNamed(name: unknown): number {
    return this.world.processes.findIndex((process) => process.name === name);
  }

  /** A container without a network reaches no address, but the addresses that it knows still name nodes. */
  nodeAt(host = '', port = '', caller = -1): number {
    const { world } = this;
    const from = world.processes[caller]?.host;
    const isDetached =
      from !== undefined && machineOfHost(world, from).nesting?.bridges.length === 0;
    return listenerAt(
      world,
      resolveName(world, host).ip,
      Number(port),
      isDetached ? undefined : from,
    );
  }

  /** The endpoint that stands for a node's machine in network faults. */
  hostOf(node: number): number {
    return segmentOfHost(this.world, this.world.processes[node]?.host ?? -1);
  }

  hasPower(node: number): boolean {
    return !isPoweredOff(this.world, this.hostOf(node));
  }

  /** The time on the node's own clock, in which it reports timestamps. */
  clockMs(node: number): number {
    return wallMs(this.world, this.hostOf(node), this.nowUs);
  }

  stateOf(node: number): 'running' | 'paused' | 'dead' {
    return this.world.processes[node]?.state ?? 'dead';
  }

  isRunning(node: number): boolean {
    return this.stateOf(node) === 'running';
  }

  isBusy(node: number): boolean {
    return (this.world.processes[node]?.busyUntilUs ?? 0) > this.nowUs;
  }

  isInCall(node: number): boolean {
    return this.world.processes[node]?.busyUntilUs === IN_CALL;
  }

  isStalled(node: number): boolean {
    return this.stalled.includes(node);
  }

  isDead(node: number): boolean {
    return this.stateOf(node) === 'dead';
  }

  drops(sender: number, receiver: number, plane: CutPlane = 'data'): boolean {
    const isLost = (): boolean => !deliversPacket(this.world, sender, receiver, plane);
    // Some checks ask about node -1, which does not exist.
    return (
      sender !== -1 && receiver !== -1 && this.once(`drops ${sender} ${receiver} ${plane}`, isLost)
    );
  }

  /** Whether packets pass in both directions, which a TCP connection needs. */
  areConnected(a: number, b: number): boolean {
    return !this.drops(a, b) && !this.drops(b, a);
  }

  isCutFromClients(node: number): boolean {
    return !this.areConnected(CLIENTS, node);
  }

  answersClients(node: number): boolean {
    return this.isRunning(node) && !this.isCutFromClients(node) && !this.isStalled(node);
  }

  /** Returns undefined if the node has no process, or if it blocks the client. */
  ask(node: number, ...argv: readonly string[]): Reply | undefined {
    return this.askInTurn(node, [argv]);
  }

  /** Sends commands on one connection, and returns the reply to the last one. */
  private askInTurn(node: number, commands: readonly (readonly string[])[]): Reply | undefined {
    const server = this.world.servers[node];
    if (!server) return undefined;
    // The command is the first of a new iteration of the event loop, which reads the clock.
    Object.assign(server, { loopStartUs: this.nowUs, cpuUs: 0 });
    // A server keeps replies only for a client that has a socket. Nothing is ever sent on it.
    const client = createClient(0, 0, this.nowUs);
    for (const argv of commands)
      runCommand(this.world, server, client, { argv, bytes: commandBytes(argv) });
    return client.output[commands.length - 1];
  }

  /** The fields of one section of INFO. */
  info(node: number, section = 'replication'): Fields {
    return this.once(`info ${node} ${section}`, () => parseInfo(this.ask(node, 'INFO', section)));
  }

  config(node: number, name: string): string | undefined {
    return parsePairs(this.ask(node, 'CONFIG', 'GET', name))[name];
  }

  isMaster(node: number): boolean {
    return this.once(`role ${node}`, () => textOf(itemsOf(this.ask(node, 'ROLE'))[0]) === 'master');
  }

  /** The node that ROLE names as a replica's master, or -1. */
  masterOf(node: number): number {
    const [role, host, port] = itemsOf(this.ask(node, 'ROLE')).map(textOf);
    // A loopback address leads to the replica's own machine, unless the nodes have it, as in the bridge.
    const isOwn = host === '127.0.0.1' && this.nodeAt(host, port) < 0;
    const ip = isOwn ? this.world.hosts[this.hostOf(node)]?.ip : host;
    return role === 'slave' ? this.nodeAt(ip, port, node) : -1;
  }

  isLinkUp(node: number): boolean {
    return this.info(node)['master_link_status'] === 'up';
  }

  keyCount(node: number): number {
    const databases = Object.values(this.info(node, 'keyspace'));
    return databases.reduce((sum, text) => sum + Number(/keys=(\d+)/.exec(text ?? '')?.[1]), 0);
  }

  clusterInfo(node: number): Fields {
    return this.once(`cluster ${node}`, () => parseInfo(this.ask(node, 'CLUSTER', 'INFO')));
  }

  clusterNodes(node: number): readonly ListedNode[] {
    return this.once(`nodes ${node}`, () =>
      parseClusterNodes(this.ask(node, 'CLUSTER', 'NODES'), (host, port) =>
        this.nodeAt(host, port),
      ).map((listed) => (listed.flags.includes('myself') ? { ...listed, node } : listed)),
    );
  }

  /** A node that has met itself gives clients a loopback address, so another node must give them its real one. */
  isLocated(master: number): boolean {
    return this.once(`located ${master}`, () => {
      const own = this.myself(master);
      if (own?.ip !== '127.0.0.1' || this.nodeAt(own.ip, own.port) === master) return true;
      const listsIt = (node: number): boolean =>
        this.clusterInfo(node)['cluster_state'] === 'ok' &&
        this.clusterNodes(node).some((one) => one.node === master && one.slots.length > 0);
      return this.dataNodes.some(
        (node) => node !== master && this.answersClients(node) && listsIt(node),
      );
    });
  }

  myself(node: number): ListedNode | undefined {
    return this.clusterNodes(node).find(({ flags }) => flags.includes('myself'));
  }

  /** The name under which the clients ask the Sentinels for a shard's master. */
  groupOf(shard: number): string {
    if (this.setup.lab)
      return this.world.servers.flatMap((one) => one?.sentinel?.masters ?? [])[0]?.name ?? '';
    const search = this.world.clients.searches.find(
      (one) => (one.shard < 0 ? one.place : one.shard) === shard,
    );
    // The first Sentinel monitors the master before the clients are told its name.
    return search === undefined ? '' : search.name || masterName(search.place);
  }

  /** Returns null if the Sentinel has no process, or does not monitor that master. */
  sentinel(node: number, shard = 0): SentinelReport | null {
    const ask = (what: string): Reply | undefined =>
      this.ask(node, 'SENTINEL', what, this.groupOf(shard));
    const instanceOf = (reply: Reply | undefined): Instance => {
      const fields = parsePairs(reply);
      return { node: this.nodeAt(fields['ip'], fields['port'], node), fields };
    };
    return this.once(`sentinel ${node} ${shard}`, () => {
      const [host, port] = itemsOf(ask('GET-MASTER-ADDR-BY-NAME')).map(textOf);
      if (host === undefined) return null;
      return {
        node,
        named: this.nodeAt(host, port, node),
        master: instanceOf(ask('MASTER')),
        replicas: itemsOf(ask('REPLICAS')).map(instanceOf),
        peers: itemsOf(ask('SENTINELS')).map(instanceOf),
      };
    });
  }

  /** The reports of the running Sentinels. */
  sentinelReports(shard = 0): readonly SentinelReport[] {
    return this.sentinels.flatMap((node) =>
      this.isRunning(node) ? (this.sentinel(node, shard) ?? []) : [],
    );
  }

  /**
   * Returns `OK`, the first word of the error, or an empty string if the write gets no reply. The
   * key does not exist and the command has XX, so it passes every check of a write but stores nothing.
   * The client follows one ASK redirect, and the result is `ASK` if the target does not accept the write.
   */
  write(node: number, slot: number): string {
    return this.once(`write ${node} ${slot}`, () => {
      if (this.rejectsLogin(node)) return 'NOAUTH';
      const set = ['SET', keyOfSlot(slot, 0), 'x', 'XX'];
      const reply = this.ask(node, ...set);
      if (reply === undefined) return '';
      if (!isError(reply)) return 'OK';
      const [error = '', , host, port] = reply.error.split(/[ :]/);
      if (error !== 'ASK') return error;
      const target = this.nodeAt(host, port);
      const second =
        this.answersClients(target) && !this.rejectsLogin(target)
          ? this.askInTurn(target, [['ASKING'], set])
          : undefined;
      return second === undefined || isError(second) ? error : 'OK';
    });
  }

  /** The log of a process that is not running, one line after the other. */
  lastLog(node: number): string {
    return loggedBefore(this.world, node)
      .map(([, , text]) => text)
      .join('\n');
  }

  /** The clients know only the password with which the deployment started. */
  rejectsLogin(node: number): boolean {
    if (this.setup.lab || this.world.servers[node]?.needsLogin !== true) return false;
    return this.config(node, 'requirepass') !== (this.setup.config['requirepass'] ?? '');
  }

  protected once<T>(question: string, answer: () => T): T {
    if (!this.known.has(question)) this.known.set(question, answer());
    return this.known.get(question) as T;
  }

  isOnHostOf(group: readonly number[], node: number): boolean {
    return group.some((other) => this.hostOf(other) === this.hostOf(node));
  }
}
