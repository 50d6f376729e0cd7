/** Writes new keys to one shard of a real deployment, and records which were acknowledged. */
import { setTimeout as sleep } from 'node:timers/promises';
import { HASH_TAGS, WRITER } from './cases.ts';
import { announcedPort, Client } from './Client.ts';
import type { RealDeployment, RealNode } from './RealDeployment.ts';

export class Writer {
  readonly acknowledged: string[] = [];
  /** The longest time between two acknowledgements, apart from the writer's own pause. */
  longestGapMs = 0;
  readonly #servers: readonly Client[];
  readonly #sentinels: readonly Client[];
  readonly #done: Promise<void>;
  #failures = 0;
  #isStopped = false;

  constructor({ shards, sentinels }: RealDeployment, shard: number) {
    const connect = ({ client }: RealNode): Client => new Client(client.port);
    this.#servers = shards[shard]?.map(connect) ?? [];
    this.#sentinels = sentinels.map(connect);
    this.#done = this.#run(HASH_TAGS[shard] ?? '');
  }

  /** An outage that has not ended counts until now. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#done;
    for (const client of [...this.#servers, ...this.#sentinels]) client.close();
  }

  async #run(tag: string): Promise<void> {
    for (let serial = 0, sinceMs = performance.now(); !this.#isStopped; serial++) {
      const key = `${tag}write:${serial}`;
      const reply = await (await this.#master())?.ask('SET', key, 1);
      this.longestGapMs = Math.max(this.longestGapMs, performance.now() - sinceMs);
      await sleep(WRITER.intervalMs);
      if (reply === 'OK') {
        this.acknowledged.push(key);
        sinceMs = performance.now();
      } else this.#failures++;
    }
  }

  /** In a cluster, each failure or redirection makes the writer try the shard's other node. */
  async #master(): Promise<Client | undefined> {
    if (this.#sentinels.length === 0) return this.#servers[this.#failures % this.#servers.length];
    for (const sentinel of this.#sentinels) {
      const port = await announcedPort(sentinel);
      if (port !== undefined) return this.#servers.find((one) => one.port === port);
    }
    return undefined;
  }
}
