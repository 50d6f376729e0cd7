/**
 * One listening port for each node, open while its process lives: a dead node's port refuses, as a real
 * one's does.
 */
import { createServer, type Server, type Socket } from 'node:net';
import { monotonicMs } from './realTime.ts';

interface Door {
  port: number;
  server: Server | null;
  /** Opening again failed: when it was tried last, ms, and what was said of it. */
  triedMs: number;
  told: string;
}

const RETRY_MS = 250;
/**
 * Connections that wait to be taken (the system may allow fewer). Longer than a redis-server's 511: thousands
 * that come at once are taken more slowly here, and a SYN that finds no room is repeated a second later.
 */
const BACKLOG = 65_535;

export class Doors {
  private readonly host: string;
  private readonly doors: Door[];
  private readonly onConnection: (node: number, socket: Socket) => void;
  private readonly say: (text: string) => void;
  private isClosed = false;

  /** @param ports of the nodes, by their numbers */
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

  /** Opens each at its port, unless it is open there. Rejects with the first problem, when all have been tried. */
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

  /** Whether the node has this port already. */
  isOpen(node: number, port: number): boolean {
    const door = this.doors[node];
    return door !== undefined && door.server !== null && door.port === port;
  }

  /** From now on the node is reached by this server, which `listen` has opened. */
  replace(node: number, port: number, server: Server): void {
    const door = this.doors[node];
    if (door === undefined || this.isClosed) return void server.close();
    this.close(door);
    Object.assign(door, { port, server, told: '' });
  }

  /** Brings every door into the state of its node. */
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

  /** A server at this port, whose connections go to that node. Rejects with a plain reason. */
  listen(node: number, port: number): Promise<Server> {
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) =>
      this.onConnection(node, socket.unref()),
    );
    return new Promise((resolve, reject) => {
      server.once('error', (problem: NodeJS.ErrnoException) =>
        reject(
          new PortRefused(whyNot(problem, this.host, port), port, problem.code === 'EADDRINUSE'),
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

/** The system does not let us have a port. */
export class PortRefused extends Error {
  readonly port: number;
  /** Another program has it. */
  readonly isInUse: boolean;

  constructor(text: string, port: number, isInUse = true) {
    super(text);
    this.isInUse = isInUse;
    this.port = port;
  }
}

/** Why a port cannot be opened, in plain words. */
export function whyNot(problem: NodeJS.ErrnoException, host: string, port: number): string {
  switch (problem.code) {
    case 'EADDRINUSE':
      return `port ${port} on ${host} is in use by another program; choose another port`;
    case 'EACCES':
      return `port ${port} on ${host} may not be opened by this user; ports from 1024 on may`;
    case 'EADDRNOTAVAIL':
      return `${host} is no address of this machine; choose another --host`;
    default:
      return `port ${port} on ${host} cannot be opened: ${problem.message}`;
  }
}
