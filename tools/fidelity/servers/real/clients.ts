/** The real counterparts of the engine's paced writer and mixed clients. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from '../../restarts/Client.ts';
import type { Testbed, TestbedNode } from './Testbed.ts';

const REDIRECTIONS_MAX = 4;
const RETRY_MS = 5;

/** The first word of an error reply, or null for any other reply. */
export function errorCode(reply: unknown): string | null {
  return reply instanceof Error ? (reply.message.split(' ')[0] ?? '') : null;
}

/** A cluster client. It uses only the port of a redirection, and always connects to 127.0.0.1. */
export class Router {
  /** The number of error replies and redirections, by their first word. */
  readonly errors: Record<string, number> = {};
  /** The port of the node that was asked last, apart from ASK redirections. */
  port = 0;
  readonly #clients: ReadonlyMap<number, Client>;

  constructor(bed: Testbed) {
    this.#clients = new Map(bed.nodes.map(({ port }) => [port, bed.connect(port)]));
  }

  async send(port: number, name: string, ...args: readonly string[]): Promise<unknown> {
    let [reply, code, next]: [unknown, string | null, number] = [null, 'MOVED', port];
    for (let hops = 0; hops <= REDIRECTIONS_MAX && (code === 'MOVED' || code === 'ASK'); hops++) {
      const client = this.#clients.get(next);
      if (client === undefined) break;
      if (code === 'ASK') await client.ask('ASKING');
      else this.port = next;
      reply = await client.ask(name, ...args);
      code = errorCode(reply);
      if (code === null) break;
      this.errors[code] = (this.errors[code] ?? 0) + 1;
      next = Number((reply as Error).message.split(':').at(-1));
    }
    return reply;
  }
}

/** Repeats an operation, one at a time, until the returned function is called or the run ends. */
export function repeat(bed: Testbed, operation: () => Promise<void>): () => Promise<void> {
  let isStopped = false;
  const done = (async (): Promise<void> => {
    while (!isStopped) await operation();
  })();
  const stop = (): Promise<void> => {
    isStopped = true;
    return done;
  };
  bed.onStop(stop);
  return stop;
}

interface Writing {
  /** The writer takes turns between these nodes, each with a hash tag for one of its slots. */
  readonly targets: readonly (readonly [node: number, tag: string])[];
  readonly periodMs?: number;
  readonly valueBytes?: number;
  /** The number of keys to cycle through. By default, each write has a key of its own. */
  readonly keys?: number;
  /** Whether the writer stays with its node after an error, instead of trying a random other one. */
  readonly isBound?: boolean;
}

/** Writes at a steady rate, and retries each write until it is acknowledged. */
export class PacedWriter {
  readonly acks: { readonly key: string; readonly atMs: number }[] = [];
  firstRefusalMs: number | null = null;
  readonly stop: () => Promise<void>;

  constructor(bed: Testbed, writing: Writing) {
    const { targets, periodMs = 5, valueBytes = 16, keys = Infinity, isBound = false } = writing;
    const router = new Router(bed);
    const value = 'x'.repeat(valueBytes);
    const owners = targets.map(([node]) => bed.node(node).port);
    let dueMs = performance.now();
    this.stop = repeat(bed, async () => {
      const turn = this.acks.length % targets.length;
      const key = `${targets[turn]?.[1]}${this.acks.length % keys}`;
      const reply = await router.send(owners[turn] ?? 0, 'SET', key, value);
      if (reply !== 'OK') {
        if (errorCode(reply) === 'CLUSTERDOWN') this.firstRefusalMs ??= Date.now();
        const others = bed.nodes.filter(({ port }) => port !== router.port);
        if (!isBound) owners[turn] = others[Math.floor(Math.random() * others.length)]?.port ?? 0;
        return sleep(RETRY_MS);
      }
      owners[turn] = router.port;
      this.acks.push({ key, atMs: Date.now() });
      // Timers have a resolution of 1 ms, so a writer that is late by less than 2 ms catches up.
      dueMs = Math.max(dueMs + periodMs, performance.now() - 2);
      if (dueMs > performance.now()) await sleep(dueMs - performance.now());
    });
  }

  /** The longest time between two acknowledgements, of which the second came after `fromMs`. */
  greatestGapMs(fromMs: number): number {
    const gaps = this.acks.map(({ atMs }, at) =>
      atMs > fromMs ? atMs - (this.acks[at - 1]?.atMs ?? atMs) : 0,
    );
    return Math.max(...gaps);
  }

  /** Stops the writer, and counts the acknowledged writes to one slot that a master does not have. */
  async lostAt({ client }: TestbedNode): Promise<number> {
    await this.stop();
    const held = await client.ask('EXISTS', ...this.acks.map(({ key }) => key));
    if (held instanceof Error) throw held;
    return this.acks.length - Number(held);
  }
}
