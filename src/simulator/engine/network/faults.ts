/**
 * Network faults: which hosts can reach each other, and with what delay. Faults can overlap, and
 * each heals separately.
 *
 * A fault names groups of nodes and affects their hosts. A partition drops packets silently, so
 * connections stay open until their own timers detect it.
 */
import {
  NONE,
  SOCKET_FIELDS,
  SocketField,
  instanceOnHost,
  hasOwnConsole,
  addHostLink,
} from './Network.ts';
import type { World } from '../kernel/World.ts';
import type { CutPlane, LinkFault, NodeIndex } from '../../../model/protocol/WorldInput.ts';
import type { Network, HostLinkFault } from './Network.ts';
import { withCopyLayout } from '../../../model/base/stateCopy.ts';
import { siteOfInstance } from '../../../model/protocol/network/instanceSites.ts';
import { NO_INSTANCE, sideOfInstance } from '../../../model/protocol/network/sideOfInstance.ts';
import { machineOfHost, isPoweredOff } from '../kernel/Machine.ts';
import { hostOf } from '../kernel/Host.ts';

const Side = { neither: 0, from: 1, to: 2 } as const;

/**
 * The endpoint that stands for this one in network faults. A fault applies to whole machines, unless all
 * servers have to share one (`Network.loneHost`).
 */
export function segmentOfHost(world: World, host: number): number {
  const first = host === NONE ? NONE : machineOfHost(world, host).host;
  return first === world.net.loneHost ? host : first;
}

/** Adds an endpoint to a machine, within the faults that separate that machine. */
export function addEndpoint(world: World, beside: number, ip: string): number {
  const index = world.hosts.length;
  world.hosts.push({ ...hostOf(world, { host: beside }), index, ip });
  addHostLink(world);
  for (const fault of world.net.faults) {
    const { sides } = fault;
    fault.sides = Uint8Array.from(
      world.hosts.keys(),
      (host) => sides[segmentOfHost(world, host)] ?? 0,
    );
  }
  return index;
}

/** Adds a fault between the hosts of two groups of nodes and returns its id. */
export function addFault(world: World, fault: Omit<LinkFault, 'id' | 'sinceUs'>): number {
  const id = world.net.nextFault++;
  const hostsOf = (nodes: readonly NodeIndex[]): number[] =>
    nodes.map((node) => segmentOfHost(world, world.processes[node]?.host ?? NONE));
  const fromHosts = hostsOf(fault.from);
  const toHosts = hostsOf(fault.to);
  const sides = new Uint8Array(world.hosts.length);
  for (const host of fromHosts) sides[host] = Side.from;
  for (const host of toHosts) sides[host] = (sides[host] as number) | Side.to;
  for (const host of world.hosts.keys()) sides[host] = sides[segmentOfHost(world, host)] as number;
  world.net.faults.push(
    withCopyLayout({ ...fault, id, sinceUs: world.nowUs, fromHosts, toHosts, sides }),
  );
  return id;
}

/**
 * Lists the active network faults in terms of nodes, without the internal fields that map them to
 * hosts.
 */
export function linkFaults(world: World): readonly LinkFault[] {
  return world.net.faults.map(({ fromHosts: _from, toHosts: _to, sides: _sides, ...fault }) =>
    withPresentInstances(world, fault),
  );
}

/** A fault of a site also covers the instances that may be added to that site, which no report names. */
export function withPresentInstances({ net, clients }: World, fault: LinkFault): LinkFault {
  if (!hasOwnConsole(net)) return fault;
  const { fromInstances = [], toInstances = [], ...rest } = fault;
  const [from = [], to = []] = [fromInstances, toInstances].map((instances) =>
    instances.filter((instance) => instance < (clients.load.setup.instances ?? 1)),
  );
  return {
    ...rest,
    ...(from.length > 0 && { fromInstances: from }),
    ...(to.length > 0 && { toInstances: to }),
  };
}

/** Removes one fault, or all. Returns false if there was none. */
export function healFault(world: World, id: number | 'all'): boolean {
  const { net } = world;
  const before = net.faults.length;
  net.faults = id === 'all' ? [] : net.faults.filter((fault) => fault.id !== id);
  return net.faults.length < before;
}

/**
 * Whether a connection belongs to the cluster bus or carries data, according to the role of its
 * initiating socket.
 */
export function planeOf(net: Network, conn: number): CutPlane {
  return net.words[conn * 2 * SOCKET_FIELDS + SocketField.role] === BUS_ROLE ? 'bus' : 'data';
}

/** The socket role of outbound cluster bus links (`SocketRole.busOut`). */
const BUS_ROLE = 2;

/**
 * Whether a packet sent now from host `from` reaches host `to`, on a connection of the given kind
 * (cluster bus or data).
 */
export function isReachable(world: World, from: number, to: number, plane: CutPlane): boolean {
  if (isPoweredOff(world, to) || isPoweredOff(world, from)) return false;
  return isPathOpen(world, from, to, plane);
}

/** Whether no partition drops the packets from one host to another. */
export function isPathOpen(world: World, from: number, to: number, plane: CutPlane): boolean {
  const { net } = world;
  if (net.faults.length === 0 || from === to) return true;
  for (const fault of net.faults) {
    if (fault.kind !== 'cut' || (fault.plane ?? plane) !== plane) continue;
    if (isBetween(net, fault, from, to))
      return segmentOfHost(world, from) === segmentOfHost(world, to);
  }
  return true;
}

/** Whether a packet reaches a host and its reply gets back. */
export function passesBothWays(world: World, from: number, to: number, plane: CutPlane): boolean {
  return isReachable(world, from, to, plane) && isReachable(world, to, from, plane);
}

/** Whether any network fault lies between two hosts, in either direction. */
export function hasFaultBetween(net: Network, one: number, other: number): boolean {
  const { faults } = net;
  for (let at = 0; at < faults.length; at++) {
    const here = sidesOf(net, faults[at] as HostLinkFault, one);
    const there = sidesOf(net, faults[at] as HostLinkFault, other);
    if (here !== 0 && there !== 0 && (here | there) === (Side.from | Side.to)) return true;
  }
  return false;
}

/** Whether some pairs of hosts may have different network conditions than others. */
export function isUneven({ faults, options }: Network): boolean {
  return faults.length > 0 || options.sites !== undefined;
}

/** One-way latency between the sites of two hosts, in µs. A host in no site is close to all of them. */
export function distanceUs(net: Network, from: number, to: number): number {
  const { sites } = net.options;
  if (sites === undefined) return 0;
  const here = siteOfHost(net, from);
  const there = siteOfHost(net, to);
  return here === there || here < 0 || there < 0 ? 0 : sites.latencyUs;
}

/** The 0-based site of a host, or -1 if it is in none. */
export function siteOfHost(net: Network, host: number): number {
  const { sites } = net.options;
  if (host === net.outsideHost || host === net.clientHost) return -1;
  const instance = instanceOnHost(net, host);
  return instance < 0 ? (sites?.ofHost[host] ?? 0) : siteOfInstance(sites, instance);
}

/**
 * The extra delay between two hosts, in µs: the latency between their sites (data centres) plus the
 * delay of any `slow` network faults.
 */
export function addedLatencyUs(net: Network, from: number, to: number): number {
  let added = distanceUs(net, from, to);
  for (const fault of net.faults) {
    if (fault.kind === 'slow' && isBetween(net, fault, from, to)) added += fault.amount;
  }
  return added;
}

/**
 * Packet loss between two hosts, in permille. It is the network's configured loss rate or the
 * highest rate of any `lossy` fault between the hosts, whichever is greater.
 */
export function lossPermille(net: Network, from: number, to: number): number {
  let loss = net.options.lossPermille;
  for (const fault of net.faults) {
    if (fault.kind === 'lossy' && isBetween(net, fault, from, to))
      loss = Math.max(loss, fault.amount);
  }
  return loss;
}

function isBetween(net: Network, fault: HostLinkFault, from: number, to: number): boolean {
  const here = sidesOf(net, fault, from);
  const there = sidesOf(net, fault, to);
  if ((here & Side.from) !== 0 && (there & Side.to) !== 0) return true;
  return fault.ways === 'both' && (here & Side.to) !== 0 && (there & Side.from) !== 0;
}

/**
 * Returns which of a network fault's two groups (`from`, `to`) a host belongs to, as `Side` bits.
 */
function sidesOf(net: Network, fault: HostLinkFault, host: number): number {
  const { sides, clients } = fault;
  if (host === net.outsideHost) return clients ? Side.to : 0;
  const instance = instanceOnHost(net, host);
  if (instance >= 0) {
    const isConsole = host === net.clientHost && hasOwnConsole(net);
    return Side[sideOfInstance(fault, isConsole ? NO_INSTANCE : instance)];
  }
  return host >= 0 && host < sides.length ? (sides[host] as number) : 0;
}
