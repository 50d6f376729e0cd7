/**
 * A few real standalone redis-servers on loopback addresses, which keep their folders when they are
 * killed.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { freePort, RealClient } from '../RealServer.ts';
import type { Tree } from './Tree.ts';

export class RealTree implements Tree {
  readonly ports: number[] = [];
  readonly #config: Readonly<Record<string, string>>;
  readonly #folder = mkdtempSync(join(tmpdir(), 'slotscope-tree-'));
  readonly #processes: (ChildProcess | null)[] = [];

  private constructor(config: Readonly<Record<string, string>>) {
    this.#config = config;
  }

  static async start(count: number, config: Readonly<Record<string, string>>): Promise<RealTree> {
    const tree = new RealTree(config);
    for (let index = 0; index < count; index++) {
      tree.ports.push(await freePort());
      await tree.start(index);
    }
    return tree;
  }

  /** Retries, because another connection may be using the port at the moment. */
  async start(index: number): Promise<void> {
    await vi.waitUntil(() => this.#launch(index), { timeout: 30_000 });
  }

  #launch(index: number): Promise<boolean> {
    const port = String(this.ports[index]);
    const all = { port, bind: '127.0.0.1', dir: this.#folder, dbfilename: `${port}.rdb` };
    const args = Object.entries({ ...all, ...this.#config }).flatMap(([k, v]) => [`--${k}`, v]);
    const child = spawn('redis-server', args, { stdio: ['ignore', 'pipe', 'inherit'] });
    this.#processes[index] = child;
    return new Promise((resolve, reject) => {
      child.once('error', reject);
      child.stdout.on('data', (data: Buffer) => {
        if (data.includes('Ready to accept connections')) resolve(true);
      });
      child.once('exit', () => resolve(false));
    });
  }

  async kill(index: number): Promise<void> {
    const child = this.#processes[index];
    if (!child) return;
    this.#processes[index] = null;
    // The process may already have exited after a SHUTDOWN command.
    if (child.exitCode !== null) return;
    const gone = new Promise((resolve) => child.once('exit', resolve));
    child.kill('SIGKILL');
    await gone;
  }

  async ask(index: number, line: string): Promise<string> {
    const client = await RealClient.open(this.ports[index] as number);
    const [reply = ''] = await client.send([line.split(' ')]).catch(() => []);
    client.close();
    return reply;
  }

  addressOf(index: number): string {
    return `127.0.0.1 ${this.ports[index]}`;
  }

  until(check: () => Promise<void>): Promise<void> {
    return vi.waitFor(check, { interval: 20, timeout: 30_000 });
  }

  async stop(): Promise<void> {
    for (const index of this.#processes.keys()) await this.kill(index);
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
