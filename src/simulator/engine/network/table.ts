/** Allocates and frees the entries of the connection and segment tables, and grows the tables. */
import {
  ConnState,
  NONE,
  type Network,
  SOCKET_TIMES,
  SOCKET_FIELDS,
  Time,
  SocketField,
} from './Network.ts';

type Column = Int32Array | Float64Array;

/**
 * Allocates a cleared entry in the connection table. Its generation number lets handlers ignore
 * events of earlier connections that used the same entry.
 */
export function takeConnection(net: Network, nowUs: number): number {
  let conn = net.freeHead;
  if (conn === NONE) {
    if (net.used * 2 * SOCKET_FIELDS === net.words.length) growConnections(net);
    conn = net.used++;
  } else {
    net.freeHead = net.words[conn * 2 * SOCKET_FIELDS + SocketField.ref] as number;
  }
  net.words[conn * 2 * SOCKET_FIELDS + SocketField.state] = ConnState.connecting;
  net.createdUs[conn] = nowUs;
  for (let socket = conn * 2; socket <= conn * 2 + 1; socket++) clearSocket(net, socket);
  return conn;
}

export function freeConnection(net: Network, conn: number): void {
  for (let socket = conn * 2; socket <= conn * 2 + 1; socket++) {
    dropSegments(net, net.words[socket * SOCKET_FIELDS + SocketField.recvHead] as number);
    net.words[socket * SOCKET_FIELDS + SocketField.recvHead] = net.words[
      socket * SOCKET_FIELDS + SocketField.recvTail
    ] = NONE;
    dropUnsentSegments(net, socket);
    net.wireEndsUs?.delete(socket);
    net.lostAddresses.delete(socket);
    net.words[socket * SOCKET_FIELDS + SocketField.bits] = 0;
  }
  net.callers.delete(conn);
  net.ends.delete(conn);
  net.words[conn * 2 * SOCKET_FIELDS + SocketField.state] = ConnState.free;
  net.words[conn * 2 * SOCKET_FIELDS + SocketField.generation] =
    (net.words[conn * 2 * SOCKET_FIELDS + SocketField.generation] as number) + 1;
  net.words[conn * 2 * SOCKET_FIELDS + SocketField.ref] = net.freeHead;
  net.freeHead = conn;
}

/** Frees the segments that a socket is holding back or retransmitting. */
export function dropUnsentSegments(net: Network, socket: number): void {
  const row = socket * SOCKET_FIELDS;
  dropSegments(net, net.words[row + SocketField.heldHead] as number);
  net.words[row + SocketField.heldHead] = net.words[row + SocketField.heldTail] = NONE;
  for (const seg of net.stalls.get(socket)?.lost ?? []) freeSegment(net, seg);
  net.stalls.delete(socket);
}

function clearSocket(net: Network, socket: number): void {
  net.words[socket * SOCKET_FIELDS + SocketField.process] = NONE;
  net.words[socket * SOCKET_FIELDS + SocketField.bits] = 0;
  net.words[socket * SOCKET_FIELDS + SocketField.role] = 0;
  net.words[socket * SOCKET_FIELDS + SocketField.ref] = NONE;
  net.words.fill(
    NONE,
    socket * SOCKET_FIELDS + SocketField.recvHead,
    socket * SOCKET_FIELDS + SocketField.recvTail + 1,
  );
  net.words.fill(
    NONE,
    socket * SOCKET_FIELDS + SocketField.heldHead,
    socket * SOCKET_FIELDS + SocketField.heldTail + 1,
  );
  net.words[socket * SOCKET_FIELDS + SocketField.recvOffset] = 0;
  net.times[socket * SOCKET_TIMES + Time.lastArrivalUs] = 0;
  net.words[socket * SOCKET_FIELDS + SocketField.queuedBytes] = 0;
  net.words[socket * SOCKET_FIELDS + SocketField.owedAt] = 0;
  net.times[socket * SOCKET_TIMES + Time.ackDueUs] = 0;
  net.times[socket * SOCKET_TIMES + Time.lastSentUs] = -1;
  net.times[socket * SOCKET_TIMES + Time.lastReceivedUs] = -1;
  net.words[socket * SOCKET_FIELDS + SocketField.sentSecond] = -1;
  net.words[socket * SOCKET_FIELDS + SocketField.sentThisSecond] = 0;
  net.words[socket * SOCKET_FIELDS + SocketField.sentLastSecond] = 0;
}

export function takeSegment(net: Network, bytes: number, payload: unknown): number {
  let seg = net.segFree;
  if (seg === NONE) {
    if (net.segUsed === net.segNext.length) {
      net.segNext = widened(net.segNext, 2);
      net.segBytes = widened(net.segBytes, 2);
      net.segSentUs = widened(net.segSentUs, 2);
    }
    seg = net.segUsed++;
  } else {
    net.segFree = net.segNext[seg] as number;
  }
  net.segNext[seg] = NONE;
  net.segBytes[seg] = bytes;
  net.segPayload[seg] = payload;
  return seg;
}

export function freeSegment(net: Network, seg: number): void {
  net.segPayload[seg] = undefined;
  net.segNext[seg] = net.segFree;
  net.segFree = seg;
}

/**
 * Appends a segment to one of a socket's two queues: received but unread segments (`recvHead`), or
 * written but not yet transmitted segments (`heldHead`).
 */
export function appendSegment(
  net: Network,
  socket: number,
  list: typeof SocketField.recvHead | typeof SocketField.heldHead,
  seg: number,
): void {
  const head = socket * SOCKET_FIELDS + list;
  net.segNext[seg] = NONE;
  const tail = net.words[head + 1] as number;
  if (tail === NONE) net.words[head] = seg;
  else net.segNext[tail] = seg;
  net.words[head + 1] = seg;
}

function dropSegments(net: Network, head: number): void {
  for (let seg = head; seg !== NONE;) {
    const following = net.segNext[seg] as number;
    freeSegment(net, seg);
    seg = following;
  }
}

function growConnections(net: Network): void {
  net.words = widened(net.words, 2);
  net.times = widened(net.times, 2);
  net.createdUs = widened(net.createdUs, 2);
}

function widened<T extends Column>(from: T, times: number): T {
  const to = new (from.constructor as new (length: number) => T)(from.length * times);
  to.set(from);
  return to;
}
