/**
 * Connects the real-time simulation to its TCP listeners. Bytes from clients become simulation
 * inputs, and the nodes' replies are written back to the clients' sockets.
 */
import type { Socket } from 'node:net';
import type { LiveWorld } from '../host/live/LiveWorld.ts';
import type { OutsideEvent } from '../protocol/Outside.ts';
import type { OutsideInput } from '../protocol/WorldInput.ts';
import type { Clock } from './Clock.ts';
import { callerName } from './callerName.ts';
import { Connection } from './Connection.ts';
import { Listeners } from './Listeners.ts';
import { Loop } from './Loop.ts';
import { Starts } from './Starts.ts';

/** Callback that runs at the end of each iteration of the real-time simulation loop. */
type OnTurn = () => void;

export class BridgeServer {
  readonly loop: Loop;
  readonly starts: Starts;
  private readonly listeners: Listeners;
  private readonly connections = new Map<number, Connection>();
  /** The node that each connection belongs to. */
  private readonly nodes = new WeakMap<Connection, number>();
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
      onEvents: (events) => this.deliver(events),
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
    this.world = world;
    this.loop.replace(world, clock);
    return this.listeners.openAll(world.ports());
  }

  /**
   * Resets the connections to these nodes, or to all nodes if `nodes` is null.
   *
   * @returns the number of connections that were reset
   */
  disconnect(nodes: readonly number[] | null): number {
    return [...this.connections.values()].filter(
      (one) => (nodes === null || nodes.includes(this.nodes.get(one) ?? -1)) && one.reset(),
    ).length;
  }

  close(): void {
    this.loop.stop();
    this.listeners.closeAll();
    for (const connection of this.connections.values()) connection.destroy();
  }

  private accept(node: number, socket: Socket): void {
    const conn = ++this.lastConn;
    const { remoteAddress = '?', remotePort = 0 } = socket;
    const give = (input: OutsideInput): void => this.loop.give(input);
    const gone = (): void => void this.connections.delete(conn);
    give({ type: 'outside.open', conn, node, caller: callerName(remoteAddress, remotePort) });
    const connection = new Connection(socket, conn, give, gone);
    this.connections.set(conn, connection);
    this.nodes.set(connection, node);
  }

  private deliver(events: readonly OutsideEvent[]): void {
    const touched = new Set<Connection>();
    for (const event of events) {
      const connection = this.connections.get(event.conn);
      if (connection === undefined) continue;
      connection.receive(event);
      touched.add(connection);
    }
    for (const connection of touched) connection.flush();
  }
}
