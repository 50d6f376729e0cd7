/**
 * A real redis-server in sentinel mode, started on a free port with its own config file and stopped
 * by its owner.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort, RealClient } from '../RealServer.ts';
import { RealProcess } from '../../../tools/realServers/RealProcess.ts';

export class RealSentinel {
  readonly port: number;
  readonly #process: RealProcess;
  readonly #folder: string;
  readonly #clients: RealClient[] = [];

  private constructor(port: number, process: RealProcess, folder: string) {
    this.port = port;
    this.#process = process;
    this.#folder = folder;
  }

  /** Rejects with the server's output if it does not start with these config lines. */
  static async start(lines: readonly string[]): Promise<RealSentinel> {
    const port = await freePort();
    const folder = mkdtempSync(join(tmpdir(), 'slotscope-sentinel-'));
    const process = new RealProcess('sentinel', port, folder, lines);
    try {
      await process.start();
    } catch (refusal) {
      rmSync(folder, { recursive: true, force: true });
      throw refusal;
    }
    return new RealSentinel(port, process, folder);
  }

  async open(): Promise<RealClient> {
    const client = await RealClient.open(this.port);
    this.#clients.push(client);
    return client;
  }

  /** Returns the lines of the Sentinel's config file. */
  directives(): string[] {
    return this.#process.directives();
  }

  async stop(): Promise<void> {
    for (const client of this.#clients) client.close();
    await this.#process.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
