/**
 * Nodes that people start: a server that cannot have its port ends at once, so the port is opened before the node is told
 * to start, and whoever ordered it hears why it cannot be.
 */
import { fail, type Result } from '../base/Result.ts';
import type { Awaitable } from '../base/whenThere.ts';
import type { LiveWorld } from '../host/live/LiveWorld.ts';
import type { RequestError } from '../protocol/messages.ts';
import type { WorldInput } from '../protocol/WorldInput.ts';
import { PortRefused, type Doors } from './Doors.ts';

type Given = Result<null, RequestError>;
type Act = <T>(work: (world: LiveWorld) => T) => T;

/** Ports that are tried for a node that shall come back at any other one. */
const TRIES = 100;
const PORT_MAX = 65_535;

export class Starts {
  private readonly act: Act;
  private readonly doors: Doors;
  /** The last start ordered: two of one node must not take the port from each other. */
  private last: Promise<unknown> = Promise.resolve();

  constructor(act: Act, doors: Doors) {
    this.act = act;
    this.doors = doors;
  }

  /** Gives the world what somebody ordered. */
  give(input: WorldInput): Awaitable<Given> {
    const isStart = input.type === 'node.restart' || input.type === 'host.powerOn';
    if (!isStart) return this.act((world) => this.giveAtOnce(world, input));
    return this.inTurn(() => this.start(input));
  }

  /** Does something that opens ports, when all such work that was ordered before is done. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.last.then(work);
    this.last = done.catch(() => {});
    return done;
  }

  /** Whoever hears that a node was killed finds its port closed. */
  private giveAtOnce(world: LiveWorld, input: WorldInput): Given {
    const given = world.give(input);
    this.doors.follow((node) => world.isAccepting(node));
    return given;
  }

  private async start(input: Extract<WorldInput, { readonly node: number }>): Promise<Given> {
    const { node } = input;
    const isMoving = input.type === 'node.restart' && input.address === 'new';
    const ports = this.act((world) => world.ports());
    const wanted = isMoving ? input.port : ports[node];
    // Nothing to open; or another node's port, and the world says whose.
    const isKnown = isMoving && wanted !== undefined && ports.includes(wanted);
    if (isKnown || (wanted !== undefined && this.doors.isOpen(node, wanted)))
      return this.act((world) => world.give(input));
    try {
      const [port, server] = await this.open(node, wanted);
      const given = this.act((world) => world.give(isMoving ? { ...input, port } : input));
      if (given.ok) this.doors.replace(node, port, server);
      else server.close();
      return given;
    } catch (thrown) {
      if (!(thrown instanceof PortRefused)) throw thrown;
      const { message: text, port } = thrown;
      return fail({ code: 'livePortRefused', text, params: { port } });
    }
  }

  /** Opens the port that is wanted, or the next that nobody has. */
  private async open(node: number, wanted: number | undefined) {
    if (wanted !== undefined) return [wanted, await this.doors.listen(node, wanted)] as const;
    const ports = this.act((world) => world.ports());
    // Behind the last port there is none: whose that one is, the system or the world says.
    const first = Math.min(Math.max(...ports) + 1, PORT_MAX);
    for (let port = first; ; port++) {
      const isLast = port === first + TRIES || port >= PORT_MAX;
      const server = await this.doors.listen(node, port).catch((problem: unknown) => {
        if (isLast) throw problem;
      });
      if (server !== undefined) return [port, server] as const;
    }
  }
}
