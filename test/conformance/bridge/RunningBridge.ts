/** A bridge that is started from the command line on free ports, and stopped by its owner. */
import { spawn, type ChildProcess } from 'node:child_process';
import { createServer } from 'node:net';
import { threadId } from 'node:worker_threads';
import { runProgram, type Ran, type RunOptions } from './runProgram.ts';

export interface BridgeFlags {
  readonly nodes: number;
  /** Extra flags. --port and --control-port are chosen automatically. */
  readonly flags?: readonly string[];
  readonly hasControl?: boolean;
}

/**
 * This range is below the system's ephemeral ports, and between the ranges of
 * `tools/realServers/freePorts.ts`, whose servers release their ports while killed and need them back.
 */
const FIRST_PORT = 15_000;
const LAST_PORT = 23_000;
/** Test files that run concurrently, in processes or threads, start at different ports. */
let nextPort = FIRST_PORT + ((process.pid + threadId * 37) % 80) * 100;

async function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(false));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
  });
}

/** The first of `count` consecutive ports that were free a moment ago. */
export async function freePorts(count: number): Promise<number> {
  for (;;) {
    const first = nextPort;
    nextPort = first + count > LAST_PORT ? FIRST_PORT : first + count;
    const ports = Array.from({ length: count }, (_, i) => first + i);
    const free = await Promise.all(ports.map(isFree));
    if (free.every(Boolean)) return first;
  }
}

export class RunningBridge {
  readonly port: number;
  readonly controlPort: number;
  readonly ready: string;
  readonly process: ChildProcess;
  readonly exit: Promise<number | null>;

  private constructor(port: number, controlPort: number, ready: string, child: ChildProcess) {
    this.port = port;
    this.controlPort = controlPort;
    this.ready = ready;
    this.process = child;
    this.exit = new Promise((resolve) => child.once('exit', resolve));
  }

  static async start({
    nodes,
    flags = [],
    hasControl = true,
  }: BridgeFlags): Promise<RunningBridge> {
    const port = await freePorts(nodes + 1);
    const controlPort = port + nodes;
    const control = hasControl ? ['--control-port', String(controlPort)] : [];
    const child = spawnBridge(['--port', String(port), ...control, ...flags]);
    const ready = await lineOf(child, /^ready .*$/m);
    return new RunningBridge(port, controlPort, ready, child);
  }

  /** The port of a node. */
  portOf(node: number): number {
    return this.port + node;
  }

  cli(args: readonly string[], options: RunOptions = {}): Promise<Ran> {
    return runProgram('redis-cli', ['-p', String(this.port), ...args], options);
  }

  /** Runs one control port command and returns its output. */
  async control(...words: string[]): Promise<string> {
    const args = ['-p', String(this.controlPort), ...words];
    return (await runProgram('redis-cli', args)).stdout.trim();
  }

  async stop(): Promise<number | null> {
    this.process.kill('SIGINT');
    return this.exit;
  }
}

/** Starts the bridge through `scripts/runNode.mjs`. */
export function spawnBridge(args: readonly string[]): ChildProcess {
  const command = ['scripts/runNode.mjs', 'src/bridge/bridge.ts', ...args];
  return spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'pipe'] });
}

/**
 * Resolves with the first matching line of a program's output. The program must keep running until
 * then.
 */
export function lineOf(child: ChildProcess, line: RegExp): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = '';
    const look = (bytes: Buffer): void => {
      text += bytes.toString();
      const found = line.exec(text);
      if (found !== null) resolve(found[0]);
    };
    child.stdout?.on('data', look);
    child.stderr?.on('data', look);
    child.once('exit', (code) =>
      reject(new Error(`the process exited with code ${code}: ${text}`)),
    );
  });
}
