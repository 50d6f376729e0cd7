/**
 * Connects the real-time simulation to its TCP listeners. Bytes from clients become simulation
 * inputs, and the nodes' replies are written back to the clients' sockets.
 */
import type { Socket } from 'node:net';
import type { LiveWorld } from '../../playback/host/live/LiveWorld.ts';
import type { OutsideEvent } from '../../model/protocol/Outside.ts';
import type { OutsideInput } from '../../model/protocol/WorldInput.ts';
import type { Clock } from './Clock.ts';
import { callerName } from './callerName.ts';
import { ClientTap } from './ClientTap.ts';
import { BridgeConnection } from './BridgeConnection.ts';
import { Listeners } from './Listeners.ts';
import { Loop } from './Loop.ts';
import { Starts } from './Starts.ts';

/** Callback that runs at the end of each iteration of the real-time simulation loop. */
type OnTurn = () => void;

export class BridgeServer {
  readonly loop: Loop;
  readonly starts: Starts;
  readonly tap = new ClientTap({
    toNodes: (input) => this.loop.give(input),
    toClients: (events) => this.deliver(events),
    reset: (conn) => this.connections.get(conn)?.reset(),
  });
  private readonly listeners: Listeners;
  private readonly connections = new Map<number, BridgeConnection>();
  /** The node and the client's address of each connection. */
  private readonly ends = new WeakMap<BridgeConnection, { node: number; caller: string }>();
  private world: LiveWorld;
  private lastConn = 0;

  constructor(
    world: LiveWorld,
    clock: Clock,
    host: string,
    log: (text: string) => void,
    onTurn: OnTurn,
  ) {
    this.world = world;
    this.loop = new Loop(world, clock, {
      onEvents: (events) => this.tap.deliver(events),
      onTurn: () => {
        this.listeners.follow((node) => this.world.isAccepting(node));
        onTurn();
      },
    });
    const take = (node: number, socket: Socket): void => this.accept(node, socket);
    this.listeners = new Listeners(host, world.ports(), take, log);
    this.starts = new Starts(this.loop.act.bind(this.loop), this.listeners);
  }

  /**
   * Opens the nodes' ports and starts the loop. Rejects with a readable message if a port cannot be
   * opened.
   */
  async open(): Promise<void> {
    await this.listeners.openAll(this.world.ports());
    this.loop.start();
  }

  /**
   * Closes all client connections and routes the ports to the nodes of another simulation. Rejects
   * with a readable message if a port cannot be opened.
   */
  replaceWorld(world: LiveWorld, clock: Clock): Promise<void> {
    for (const connection of this.connections.values()) connection.destroy();
    this.tap.clear();
    this.world = world;
    this.loop.replace(world, clock);
    return this.listeners.openAll(world.ports());
  }

  /** Resolves when the ports match the nodes, which a supervisor may just have stopped or started. */
  updatePorts(): Promise<unknown> {
    this.listeners.follow((node) => this.world.isAccepting(node), 0);
    return this.listeners.opened();
  }

  portError(): string | null {
    return this.listeners.error();
  }

  /** See `ControlContext.disconnect`. */
  disconnect(nodes: readonly number[] | null, caller?: string): number {
    const isChosen = (connection: BridgeConnection): boolean => {
      const ends = this.ends.get(connection);
      const isOfNode = nodes === null || nodes.includes(ends?.node ?? -1);
      return isOfNode && (caller === undefined || caller === ends?.caller);
    };
    const { length } = [...this.connections.values()].filter((one) => isChosen(one) && one.reset());
    if (length > 0) this.tap.noteDrop();
    return length;
  }

  close(): void {
    this.loop.stop();
    this.listeners.closeAll();
    for (const connection of this.connections.values()) connection.destroy();
  }

  private accept(node: number, socket: Socket): void {
    const conn = ++this.lastConn;
    const { remoteAddress = '?', remotePort = 0 } = socket;
    const give = (input: OutsideInput): void => this.tap.give(input, node);
    const gone = (): void => void this.connections.delete(conn);
    const caller = callerName(remoteAddress, remotePort);
    give({ type: 'outside.open', conn, node, caller });
    const connection = new BridgeConnection(socket, conn, give, gone);
    this.connections.set(conn, connection);
    this.ends.set(connection, { node, caller });
  }

  private deliver(events: readonly OutsideEvent[]): void {
    const touched = new Set<BridgeConnection>();
    for (const event of events) {
      const connection = this.connections.get(event.conn);
      if (connection === undefined) continue;
      connection.receive(event);
      touched.add(connection);
    }
    for (const connection of touched) connection.flush();
  }
}
