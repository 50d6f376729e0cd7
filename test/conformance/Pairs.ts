/**
 * Several clients, each connected to both a real and a simulated server.
 *
 * Only one unblocked connection sends at a time, so that commands run in the same order on both
 * sides.
 */
import type { Argv } from './Family.ts';
import type { RealClient, RealServer } from './RealServer.ts';
import type { SimulatedServer } from './SimulatedServer.ts';

interface Pair {
  readonly client: RealClient;
  readonly realId: string;
  isWaiting: boolean;
  /** The pending reply from the real server. */
  reply: Promise<string[]>;
}

/**
 * Each client's replies so far, from both servers. An empty string means that the client is
 * blocked.
 */
export interface Answers {
  readonly real: readonly string[];
  readonly simulated: readonly string[];
}

/** Builds a command for the real or the simulated server, given the client IDs on that server. */
export type Orders = (idOf: (index: number) => string, side: 'real' | 'simulated') => Argv;

/** The time within which a real server replies, if it replies at all. */
const TIMEOUT_MS = 2_000;

export class Pairs {
  readonly #pairs: Pair[] = [];
  readonly #simulated: SimulatedServer;
  readonly #control: RealClient;

  private constructor(simulated: SimulatedServer, control: RealClient) {
    this.#simulated = simulated;
    this.#control = control;
  }

  static async open(real: RealServer, simulated: SimulatedServer, count: number): Promise<Pairs> {
    const pairs = new Pairs(simulated, await real.open());
    for (let i = 0; i < count; i++) {
      const client = await real.open();
      const [id = ''] = await client.send([['CLIENT', 'ID']]);
      const reply = Promise.resolve<string[]>([]);
      pairs.#pairs.push({ client, realId: id.slice(1, -2), isWaiting: false, reply });
    }
    return pairs;
  }

  /** The clients that are not blocked. */
  free(): number[] {
    return this.#pairs.flatMap(({ isWaiting }, index) => (isWaiting ? [] : [index]));
  }

  /** Sends a command as one client to both the real and the simulated server. */
  async order(index: number, orders: Orders): Promise<void> {
    const pair = this.#pairs[index] as Pair;
    const words = orders((at) => (this.#pairs[at] as Pair).realId, 'real');
    Object.assign(pair, { reply: pair.client.send([words]), isWaiting: true });
    // Once these PINGs are answered, the real server has also served any client that the command
    // unblocked.
    await this.#control.send([['PING'], ['PING']]);
    this.#simulated.begin(index, this.#named(orders));
  }

  /** Sends a command from a separate control connection, and returns both replies. */
  async control(orders: Orders): Promise<[real: string, simulated: string]> {
    const words = orders((at) => (this.#pairs[at] as Pair).realId, 'real');
    const [real = ''] = await this.#control.send([words]);
    return [real, this.#simulated.run(this.#named(orders))];
  }

  #named(orders: Orders): Argv {
    return orders((at) => this.#simulated.idOf(at), 'simulated');
  }

  /** Takes the replies received since the last call. */
  async take(): Promise<Answers> {
    const simulated = this.#pairs.map((_pair, at) => this.#simulated.takeOf(at));
    const real: string[] = [];
    for (const [index, { reply, isWaiting }] of this.#pairs.entries()) {
      const answer = simulated[index] === '' ? now(reply) : soon(reply);
      real.push(isWaiting ? await answer : '');
    }
    for (const [at, pair] of this.#pairs.entries())
      if (simulated[at] !== '') pair.isWaiting = false;
    return { real, simulated };
  }
}

async function now(reply: Promise<string[]>): Promise<string> {
  return (await Promise.race([reply, Promise.resolve([''])])).join('');
}

async function soon(reply: Promise<string[]>): Promise<string> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<string[]>((resolve) => {
    timer = setTimeout(() => resolve(['no reply']), TIMEOUT_MS);
  });
  const found = await Promise.race([reply, late]);
  clearTimeout(timer);
  return found.join('');
}
