/**
 * The network's state: TCP connections, stored as records of numbers.
 *
 * A connection has two sides: side 0 initiated it and side 1 accepted it. A *socket* is numbered `2
 * × connection + side`, and the *direction* with the same number carries the data that this side
 * sends. Data travels as segments `{bytes, payload}`, one for each application write. Segments
 * arrive in order and are never lost while the connection is open. Buffering, Nagle's algorithm and
 * retransmission are modelled on whole segments.
 */
import { randomStream } from '../../../model/base/random.ts';
import type { World } from '../kernel/World.ts';
import type { NetworkSetup } from '../../../model/protocol/RunSetup.ts';
import type { LinkFault } from '../../../model/protocol/WorldInput.ts';

export const ConnState = { free: 0, connecting: 1, established: 2 } as const;

/** Flag bits of a socket. */
export const SocketBit = {
  open: 1,
  /** The socket is in its process's list of sockets with pending events (the ready list). */
  listed: 2,
  connected: 4,
  connectFailed: 8,
  eof: 16,
  reset: 32,
  wantsWrite: 64,
  /** Small writes wait for the acknowledgement of earlier ones (no TCP_NODELAY). */
  nagle: 128,
  /** Linux's interactive ("pingpong") mode: acknowledgements are delayed. */
  pingpong: 256,
  acceptPending: 512,
  writable: 1024,
  /** Set on both sockets of a connection if either one belongs to a simulated client. */
  withClients: 2048,
  /**
   * Set on both sockets of a connection if either one belongs to a real client outside the
   * simulation.
   */
  withOutside: 4096,
  /** The socket's owner will write to it at the end of the current event loop iteration. */
  owed: 8192,
  /** Set on both sockets of a connection from a supervisor's agent to its own machine. */
  loopback: 16_384,
} as const;

/**
 * Offsets of the 32-bit fields in a socket's record. The record fills exactly one CPU cache line,
 * so that handling a message, which touches most fields, costs only one cache miss. This matters
 * because the two million sockets of a thousand nodes do not fit in any CPU cache.
 */
export const SocketField = {
  process: 0,
  bits: 1,
  /** The purpose of the socket. Its owner defines the values of `role` and `ref`. */
  role: 2,
  ref: 3,
  /** The queue of received, unread segments. */
  recvHead: 4,
  recvTail: 5,
  /** Bytes of the first unread segment already consumed. */
  recvOffset: 6,
  /** The queue of segments that are written but not yet transmitted. */
  heldHead: 7,
  heldTail: 8,
  /**
   * Traffic counters for display: the latest virtual second in which the socket sent data, the
   * number of segments sent in that second, and the number sent in the second before it.
   */
  sentSecond: 9,
  sentThisSecond: 10,
  sentLastSecond: 11,
  /** The connection's `ConnState`. It is stored only in the record of the initiating socket. */
  state: 12,
  generation: 13,
  /** Bytes written but not yet read by the peer application. */
  queuedBytes: 14,
  /**
   * Index of this socket's pending write in its owner's list of writes for the end of the event
   * loop iteration. Valid only while `SocketBit.owed` is set.
   */
  owedAt: 15,
} as const;
export const SOCKET_FIELDS = 16;

/**
 * Offsets of the timestamps in a socket's record. The timestamps for one direction of a connection
 * are stored with the sending socket.
 */
export const Time = {
  lastArrivalUs: 0,
  /**
   * The time at which the ACK for everything sent so far will arrive, or Infinity while that is
   * unknown. Nagle's algorithm holds data back until then.
   */
  ackDueUs: 1,
  lastSentUs: 2,
  lastReceivedUs: 3,
} as const;
export const SOCKET_TIMES = 4;

/**
 * One direction of a connection whose packets are not getting through. The kernel retransmits with
 * exponential back-off.
 */
export interface StalledDirection {
  sinceUs: number;
  /**
   * The initial retransmission timeout. It stays fixed, because no ACK arrives to update the
   * round-trip time.
   */
  timeoutUs: number;
  tries: number;
  /** Number of segments that were delivered but whose ACKs were lost. */
  passed: number;
  /** Segments in flight when the path broke, in order. */
  lost: number[];
  /**
   * Once the network path has recovered, retransmission waits for the segments that are still in
   * flight. This is the time in µs at which that wait ends, or -1 if no wait has begun.
   */
  resumedUs: number;
}

/**
 * An active network fault. It is specified in terms of nodes, but applies to their segments
 * (`segmentOfHost`).
 */
export interface HostLinkFault extends LinkFault {
  readonly fromHosts: readonly number[];
  readonly toHosts: readonly number[];
  /**
   * A fault separates two groups of hosts, `from` and `to`. For each host, this array holds the
   * groups that it belongs to, as `Side` bits.
   */
  sides: Uint8Array;
}

/** A fault that is waiting for the next message of a type between two groups of nodes. */
export interface MessageFault extends Pick<LinkFault, 'from' | 'to'> {
  /** The fault's trace event. */
  readonly seq: number;
  readonly message: string;
  /** Null if the message is to be lost. */
  readonly delayUs: number | null;
}

export interface Network {
  /** An input can change the latency. */
  options: NetworkSetup & { latencyUs: number };
  stream: number;
  /**
   * Every IP that was ever a connection target. `ipNumbers` maps each IP to its index in this list.
   */
  ips: string[];
  ipNumbers: Map<string, number>;
  faults: HostLinkFault[];
  nextFault: number;
  /**
   * The host of redis-cli and, unless they are in sites, of the first instance of the clients. Inter-node
   * latency does not apply to it.
   */
  clientHost: number;
  /** The host of each instance of the clients, once there have been several or if they are in sites. */
  instanceHosts?: number[];
  /**
   * The host that represents real clients outside the simulation, or -2 if there is none. It has no
   * simulated latency, because the real network already adds latency.
   */
  outsideHost: number;
  /**
   * The first endpoint of a machine that is the only one for servers, or -2. No network between machines
   * could fail then, so faults separate that machine's endpoints, and its terminals are with the clients.
   */
  loneHost: number;
  /**
   * Maps a connection from a real external client to that client's actual `ip:port`, which differs
   * from the address of the simulated host that represents it.
   */
  callers: Map<number, string>;
  /** The addresses of a connection's caller and acceptor, unless they are those of the two machines. */
  ends: Map<number, readonly [string, string]>;
  /** By socket, the address that it uses and that its machine no longer has. */
  lostAddresses: Map<number, string>;
  /**
   * The time at which each host's network link will be free again. Used for the bandwidth limit.
   */
  linkFreeUs: Float64Array;

  used: number;
  freeHead: number;
  /** `SOCKET_FIELDS` integers for each socket; see `SocketField`. */
  words: Int32Array;
  /** The timestamps of all sockets. Each socket has `SOCKET_TIMES` of them, listed in `Time`. */
  times: Float64Array;
  /** Creation time of each connection. */
  createdUs: Float64Array;
  stalls: Map<number, StalledDirection>;
  /** For each socket whose machine has lost its power, when its last packet on the wire arrives. */
  wireEndsUs?: Map<number, number>;

  segNext: Int32Array;
  segBytes: Int32Array;
  /** When each segment was sent, or last retransmitted. */
  segSentUs: Float64Array;
  segPayload: unknown[];
  segUsed: number;
  segFree: number;
  /** Total number of segments sent, for display and checks. */
  segmentsSent: number;
  messageFaults: MessageFault[];
}

declare module '../kernel/World.ts' {
  interface World {
    net: Network;
  }
}

export const NONE = -1;
/** A host number that matches no host, not even the unknown host `NONE`. */
export const NO_HOST = -2;

/** The instance of the simulated clients that runs on a host, or -1. */
export function instanceOnHost(net: Network, host: number): number {
  if (host === net.clientHost || host === net.loneHost) return 0;
  return net.instanceHosts === undefined ? -1 : net.instanceHosts.indexOf(host);
}

/** Whether the clients are in sites, so that `clientHost` runs only redis-cli, which is in no site. */
export function hasOwnConsole({ options }: Network): boolean {
  return options.sites?.ofInstance !== undefined;
}

/** Whether either host runs simulated clients. */
export function isClientLink(net: Network, from: number, to: number): boolean {
  return instanceOnHost(net, from) >= 0 || instanceOnHost(net, to) >= 0;
}

/** Adds the bandwidth state for a new host's network link. */
export function addHostLink({ net, hosts }: World): void {
  const links = new Float64Array(hosts.length + 1);
  links.set(net.linkFreeUs);
  net.linkFreeUs = links;
}

export function createNetwork(world: World, options: NetworkSetup, clientHost: number): Network {
  const room = 64;
  return {
    options,
    stream: randomStream(world.random, 'network'),
    ips: [],
    ipNumbers: new Map(),
    faults: [],
    nextFault: 1,
    clientHost,
    outsideHost: NO_HOST,
    loneHost: NO_HOST,
    callers: new Map(),
    ends: new Map(),
    lostAddresses: new Map(),
    linkFreeUs: new Float64Array(world.hosts.length + 1),
    used: 0,
    freeHead: NONE,
    words: new Int32Array(room * 2 * SOCKET_FIELDS),
    times: new Float64Array(room * 2 * SOCKET_TIMES),
    createdUs: new Float64Array(room),
    stalls: new Map(),
    segNext: new Int32Array(256),
    segBytes: new Int32Array(256),
    segSentUs: new Float64Array(256),
    segPayload: [],
    segUsed: 0,
    segFree: NONE,
    segmentsSent: 0,
    messageFaults: [],
  };
}
