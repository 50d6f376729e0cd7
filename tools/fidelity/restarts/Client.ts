/** A connection to a real server on loopback, which is opened again after it has failed. */
import { Redis } from 'ioredis';
import { WRITER } from './cases.ts';

export class Client {
  readonly port: number;
  readonly host: string;
  readonly #timeoutMs: number;
  #redis: Redis | null = null;

  constructor(port: number, host = '127.0.0.1', timeoutMs: number = WRITER.timeoutMs) {
    this.#timeoutMs = timeoutMs;
    this.host = host;
    this.port = port;
  }

  /** @returns an Error for an error reply, a timeout or a lost connection */
  async ask(name: string, ...args: readonly (string | number)[]): Promise<unknown> {
    if (this.#redis === null || this.#redis.status === 'end') this.#redis = this.#connect();
    try {
      return await this.#redis.call(name, ...args);
    } catch (problem) {
      if ((problem as Error).name !== 'ReplyError') this.close();
      return problem;
    }
  }

  /** The fields of a reply to INFO or CLUSTER INFO. There are none if the command fails. */
  async fields(name: string, ...args: readonly string[]): Promise<Record<string, string>> {
    const reply = await this.ask(name, ...args);
    const lines = typeof reply === 'string' ? [...reply.matchAll(/^(\w+):(.*)$/gm)] : [];
    return Object.fromEntries(lines.map(([, field = '', value = '']) => [field, value]));
  }

  close(): void {
    this.#redis?.disconnect();
    this.#redis = null;
  }

  #connect(): Redis {
    const redis = new Redis(this.port, this.host, {
      commandTimeout: this.#timeoutMs,
      disconnectTimeout: 0,
      retryStrategy: () => null,
      protocol: 2,
      enableReadyCheck: false,
      disableClientInfo: true,
    });
    // The command that was waiting reports the error.
    return redis.on('error', () => {});
  }
}

/** The port of the master that a Sentinel announces, or undefined if it does not answer. */
export async function announcedPort(sentinel: Client): Promise<number | undefined> {
  const reply = await sentinel.ask('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
  return Array.isArray(reply) ? Number(reply[1]) : undefined;
}

/** Sends a command that must succeed. */
export async function order(client: Client, ...argv: Parameters<Client['ask']>): Promise<unknown> {
  const reply = await client.ask(...argv);
  if (reply instanceof Error) throw new Error(`${argv[0]} on ${client.port}: ${reply.message}`);
  return reply;
}
