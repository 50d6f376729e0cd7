/**
 * One TCP listener for each node, open while the node's process is alive. The port of a dead node
 * refuses connections, as it would on a real server.
 */
import { createServer, type Server, type Socket } from 'node:net';
import { monotonicMs } from './realTime.ts';

interface Door {
  port: number;
  server: Server | null;
  /**
   * `triedMs` is the time of the last attempt to reopen the port. `told` is the last error that was
   * reported to the user for this port.
   */
  triedMs: number;
  told: string;
}

const RETRY_MS = 250;
/**
 * Length of the accept queue (the OS may cap it). It is longer than redis-server's 511 because the
 * bridge accepts a burst of thousands of connections more slowly, and a dropped SYN is only
 * retransmitted a second later.
 */
const BACKLOG = 65_535;

export class Listeners {
  private readonly host: string;
  private readonly doors: Door[];
  private readonly onConnection: (node: number, socket: Socket) => void;
  private readonly say: (text: string) => void;
  private isClosed = false;

  /** @param ports the nodes' ports, by node index */
  constructor(
    host: string,
    ports: readonly number[],
    onConnection: (node: number, socket: Socket) => void,
    say: (text: string) => void,
  ) {
    this.host = host;
    this.doors = ports.map((port) => ({ port, server: null, triedMs: -Infinity, told: '' }));
    this.onConnection = onConnection;
    this.say = say;
  }

  /**
   * Makes every node listen on its port in `ports`, skipping nodes that already do. Tries all
   * ports, then rejects with the first error, if any.
   */
  async openAll(ports: readonly number[]): Promise<void> {
    for (const [node, door] of this.doors.entries())
      if (door.port !== ports[node]) this.close(door);
    const open = async (door: Door, node: number): Promise<void> => {
      if (door.server !== null) return;
      const port = ports[node] ?? door.port;
      Object.assign(door, { port, triedMs: monotonicMs() });
      this.replace(node, port, await this.listen(node, port));
      door.triedMs = -Infinity;
    };
    const tried = await Promise.allSettled(this.doors.map(open));
    for (const one of tried) if (one.status === 'rejected') throw one.reason;
  }

  /** Whether the node is already listening on this port. */
  isOpen(node: number, port: number): boolean {
    const door = this.doors[node];
    return door !== undefined && door.server !== null && door.port === port;
  }

  /** Replaces the node's listener with `server`, which was opened by `listen`. */
  replace(node: number, port: number, server: Server): void {
    const door = this.doors[node];
    if (door === undefined || this.isClosed) return void server.close();
    this.close(door);
    Object.assign(door, { port, server, told: '' });
  }

  /** Opens or closes each listener to match the state of its node. */
  follow(isAccepting: (node: number) => boolean): void {
    for (const [node, door] of this.doors.entries()) {
      const isWanted = isAccepting(node);
      if (isWanted === (door.server !== null)) continue;
      if (!isWanted) this.close(door);
      else this.reopen(node, door);
    }
  }

  closeAll(): void {
    this.isClosed = true;
    for (const door of this.doors) this.close(door);
  }

  private close(door: Door): void {
    door.server?.close();
    door.server = null;
  }

  private reopen(node: number, door: Door): void {
    const nowMs = monotonicMs();
    if (nowMs - door.triedMs < RETRY_MS) return;
    door.triedMs = nowMs;
    const { port } = door;
    this.listen(node, port).then(
      (server) => (this.isOpen(node, port) ? server.close() : this.replace(node, port, server)),
      ({ message }: Error) => {
        if (message !== door.told) this.say(message);
        door.told = message;
      },
    );
  }

  /** Starts a listener on `port` for connections to `node`. Rejects with a readable message. */
  listen(node: number, port: number): Promise<Server> {
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) =>
      this.onConnection(node, socket.unref()),
    );
    return new Promise((resolve, reject) => {
      server.once('error', (problem: NodeJS.ErrnoException) =>
        reject(
          new PortRefused(
            describeListenError(problem, this.host, port),
            port,
            problem.code === 'EADDRINUSE',
          ),
        ),
      );
      server.listen({ port, host: this.host, backlog: BACKLOG, exclusive: true }, () => {
        server.removeAllListeners('error');
        server.on('error', (problem) => this.say(problem.message));
        server.on('drop', () => this.say(`port ${port}: a connection was dropped`));
        resolve(server.unref());
      });
    });
  }
}

/** Thrown when the OS refuses to open a port. */
export class PortRefused extends Error {
  readonly port: number;
  /** True if another program is using the port. */
  readonly isInUse: boolean;

  constructor(text: string, port: number, isInUse = true) {
    super(text);
    this.isInUse = isInUse;
    this.port = port;
  }
}

/** Explains to the user why a port cannot be opened. */
export function describeListenError(
  problem: NodeJS.ErrnoException,
  host: string,
  port: number,
): string {
  switch (problem.code) {
    case 'EADDRINUSE':
      return `port ${port} on ${host} is in use by another program; choose another port`;
    case 'EACCES':
      return `permission denied for port ${port} on ${host}; use port 1024 or higher`;
    case 'EADDRNOTAVAIL':
      return `${host} is not an address of this machine; choose another --host`;
    default:
      return `port ${port} on ${host} cannot be opened: ${problem.message}`;
  }
}
