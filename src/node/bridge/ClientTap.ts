/**
 * Stands between the clients' sockets and the loop. A listener sees the traffic before its receiver
 * does, and can hold it back, so that a fault strikes at an exact command.
 */
import { ownCopy } from '../../model/base/ownCopy.ts';
import type { OutsideEvent } from '../../model/protocol/Outside.ts';
import type { OutsideInput } from '../../model/protocol/WorldInput.ts';

/** The handshakes of client libraries are a few hundred bytes long. */
const HANDSHAKE_BYTES_MAX = 2_048;
const QUIT = /(?:^|\n)quit\r\n$/i;

export interface TappedConnection {
  readonly conn: number;
  readonly node: number;
  /** The first bytes that the client sent, in which it may name itself. They can contain a password. */
  handshake: string;
  hasHadReply: boolean;
  hasSentQuit?: true;
}

export interface TapListener {
  onRequest(connection: TappedConnection, bytes: string): void;
  /** @param start the first bytes of the replies */
  onReply(connection: TappedConnection, start: string): void;
  onClose(connection: TappedConnection): void;
}

export interface TapEnds {
  toNodes(input: OutsideInput): void;
  toClients(events: readonly OutsideEvent[]): void;
  reset(conn: number): void;
}

interface Traffic {
  readonly inputs: OutsideInput[];
  readonly events: OutsideEvent[];
}

interface Partition extends Traffic {
  readonly isCut: (connection: TappedConnection) => boolean;
  /** A connection stays cut once some of its traffic is queued, so that its bytes stay in order. */
  readonly conns: Set<number>;
}

export class ClientTap {
  listener: TapListener | null = null;
  /** Counts what the clients have done, so that a caller can wait until they are idle. */
  inputCount = 0;
  /** The open connections, by ID. */
  readonly connections = new Map<number, TappedConnection>();
  private readonly ends: TapEnds;
  /** Set when a node ends a connection. It lists the nodes that clients have left by themselves since. */
  private leftSinceDrop: Set<number> | null = null;
  private held: Traffic | null = null;
  private partition: Partition | null = null;

  constructor(ends: TapEnds) {
    this.ends = ends;
  }

  /**
   * Whether a client is connected or may be trying to reconnect. A client that a node has
   * disconnected counts until some client closes a connection to a server by itself. A connection to a
   * Sentinel does not show that, because a client opens and closes one for each attempt.
   */
  hasClients(isSentinel: (node: number) => boolean): boolean {
    if (this.connections.size > 0) return true;
    return this.leftSinceDrop !== null && [...this.leftSinceDrop].every(isSentinel);
  }

  give(input: OutsideInput, node: number): void {
    this.inputCount++;
    if (input.type === 'outside.open')
      this.connections.set(input.conn, {
        conn: input.conn,
        node,
        handshake: '',
        hasHadReply: false,
      });
    if (input.type === 'outside.data') this.noteRequest(input.conn, input.bytes);
    if (this.held === null) this.sendToNodes(input);
    else this.held.inputs.push(input);
    if (input.type === 'outside.close') this.noteClose(input.conn, 'client');
  }

  deliver(events: readonly OutsideEvent[]): void {
    const { partition } = this;
    const passing = partition === null ? events : events.filter(({ conn }) => !this.isCut(conn));
    if (partition !== null)
      for (const event of events) if (this.isCut(event.conn)) partition.events.push(event);
    for (const event of passing) {
      if (event.kind === 'data') this.noteReply(event.conn, event.pieces[0] ?? '');
      else if (event.kind !== 'full') this.noteClose(event.conn, 'node');
    }
    if (this.held === null) this.ends.toClients(passing);
    else for (const event of passing) this.held.events.push(event);
  }

  /** Queues all traffic in both directions, including what the listener is being shown. */
  hold(): void {
    this.held ??= { inputs: [], events: [] };
  }

  release(): void {
    const { held } = this;
    if (held === null) return;
    this.held = null;
    this.ends.toClients(held.events);
    for (const input of held.inputs) this.sendToNodes(input);
  }

  /** Queues the traffic of some connections until `heal`, as TCP does during a network partition. */
  cut(isCut: Partition['isCut']): void {
    this.partition ??= { isCut, conns: new Set(), inputs: [], events: [] };
  }

  heal(): void {
    const { partition } = this;
    if (partition === null) return;
    this.partition = null;
    this.deliver(partition.events);
    if (this.held === null) for (const input of partition.inputs) this.ends.toNodes(input);
    else this.held = { ...this.held, inputs: [...partition.inputs, ...this.held.inputs] };
  }

  /** Notes that the bridge has reset connections, which their clients will open again. */
  noteDrop(): void {
    this.leftSinceDrop = new Set();
  }

  /** Resets a connection, whose held replies then never reach the client. */
  reset(conn: number): void {
    this.ends.reset(conn);
  }

  /** Forgets the listener, the connections and their queued traffic, when the simulation is replaced. */
  clear(): void {
    this.listener = null;
    this.held = null;
    this.partition = null;
    this.leftSinceDrop = null;
    this.connections.clear();
  }

  private sendToNodes(input: OutsideInput): void {
    if ('conn' in input && this.isCut(input.conn)) this.partition?.inputs.push(input);
    else this.ends.toNodes(input);
  }

  private isCut(conn: number): boolean {
    const { partition } = this;
    if (partition === null) return false;
    const connection = this.connections.get(conn);
    if (connection !== undefined && partition.isCut(connection)) partition.conns.add(conn);
    return partition.conns.has(conn);
  }

  private noteRequest(conn: number, bytes: string): void {
    const connection = this.connections.get(conn);
    if (connection === undefined) return;
    const room = HANDSHAKE_BYTES_MAX - connection.handshake.length;
    if (room > 0) connection.handshake += ownCopy(bytes, 0, Math.min(room, bytes.length));
    if (QUIT.test(bytes.slice(-8))) connection.hasSentQuit = true;
    this.listener?.onRequest(connection, bytes);
  }

  private noteReply(conn: number, start: string): void {
    const connection = this.connections.get(conn);
    if (connection === undefined) return;
    connection.hasHadReply = true;
    this.listener?.onReply(connection, start);
  }

  private noteClose(conn: number, by: 'client' | 'node'): void {
    const connection = this.connections.get(conn);
    if (connection === undefined) return;
    this.connections.delete(conn);
    if (by === 'node' && !connection.hasSentQuit) this.leftSinceDrop = new Set();
    else this.leftSinceDrop?.add(connection.node);
    this.listener?.onClose(connection);
  }
}
