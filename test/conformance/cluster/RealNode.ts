/** A real server in cluster mode that can be killed, stopped and started again in its folder. */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Argv } from '../Family.ts';
import { RealClient } from '../RealServer.ts';
import { serverProgram } from '../../../tools/realServers/serverPrograms.ts';
import type { Scene } from './Scene.ts';

type NodeScene = Pick<Scene, 'server' | 'directives'>;

export class RealNode {
  /** When the server last logged that it repeats a MEET, by `performance.now()`. */
  metAgainMs = -Infinity;
  readonly #port: number;
  readonly #folder: string;
  readonly #scene: NodeScene;
  #process: ChildProcess | null = null;
  #client: RealClient | null = null;

  constructor(port: number, folder: string, scene: NodeScene) {
    this.#port = port;
    this.#scene = scene;
    this.#folder = folder;
  }

  /** Starts the server and resolves when it accepts connections. */
  async start(): Promise<void> {
    mkdirSync(this.#folder, { recursive: true });
    const own = {
      ...this.#scene.directives,
      port: String(this.#port),
      bind: '127.0.0.1',
      dir: this.#folder,
    };
    const words = Object.entries(own).flatMap(([name, value]) => [`--${name}`, value]);
    const program = serverProgram(this.#scene.server);
    const process = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] });
    this.#process = process;
    await new Promise<void>((resolve, reject) => {
      process.once('error', reject);
      process.once('exit', (code) => reject(new Error(`${program} ended with ${code}`)));
      process.stdout.on('data', (data: Buffer) => {
        if (data.includes('Ready to accept connections')) resolve();
        if (data.includes('there is no inbound link for it')) this.metAgainMs = performance.now();
      });
    });
    process.removeAllListeners('exit');
    this.#client = await RealClient.open(this.#port);
  }

  ask(commands: readonly Argv[]): Promise<readonly string[]> {
    if (this.#client === null) throw new Error(`the server on port ${this.#port} is not running`);
    return this.#client.send(commands);
  }

  /** Kills the server and resolves when its process has exited. */
  async kill(): Promise<void> {
    const process = this.#process;
    if (process === null) return;
    this.#client?.close();
    this.#client = this.#process = null;
    const gone = new Promise((resolve) => process.once('exit', resolve));
    process.kill('SIGKILL');
    await gone;
  }

  signal(name: 'SIGSTOP' | 'SIGCONT'): void {
    this.#process?.kill(name);
  }

  removeFiles(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  savedConfig(): string {
    return readFileSync(join(this.#folder, 'nodes.conf'), 'latin1');
  }
}
