/** Runs one Tcl test file of Redis or Valkey against a fresh bridge. */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

const BUNDLE = "await (await import('./scripts/build/bundleNode.mjs')).bundlePackage()";
const BRIDGE = ['--max-semi-space-size=64', '.build/node/package/bridge.cjs'];

/** `guards.tcl` expects the control port at this distance from the first port. */
const CONTROL_PORT_OFFSET = 99;

export interface TestFileRun {
  /** The folder that contains the copy of the suite's `tests`. */
  readonly folder: string;
  /** The arguments of `tclsh`. */
  readonly script: readonly string[];
  /** The arguments of `slotscope bridge`, without the ports. */
  readonly bridgeFlags: readonly string[];
  readonly firstPort: number;
  readonly timeoutMs: number;
  readonly logPath: string;
}

/** Builds the bridge from the current source. Call it once, before the first test file. */
export function buildBridge(): void {
  execFileSync(process.execPath, ['--input-type=module', '-e', BUNDLE], { stdio: 'inherit' });
}

/** @returns the output of the test file, which is also saved at `logPath` */
export async function runTestFile(run: TestFileRun): Promise<string> {
  const bridge = await startBridge(run);
  const closed = once(bridge, 'exit');
  try {
    await runScript(run);
  } finally {
    bridge.kill('SIGKILL');
    await closed;
  }
  return readFileSync(run.logPath, 'latin1');
}

async function startBridge({ firstPort, bridgeFlags }: TestFileRun): Promise<ChildProcess> {
  const ports = ['--port', `${firstPort}`, '--control-port', `${firstPort + CONTROL_PORT_OFFSET}`];
  const bridge = spawn(process.execPath, [...BRIDGE, ...ports, ...bridgeFlags]);
  const output: string[] = [];
  return new Promise((resolve, reject) => {
    for (const input of [bridge.stdout, bridge.stderr])
      createInterface({ input }).on('line', (line) => {
        if (line.startsWith('ready')) resolve(bridge);
        else output.push(line);
      });
    bridge.once('close', () => reject(new Error(`The bridge ended:\n${output.join('\n')}`)));
  });
}

/** Runs `tclsh` in its own process group, so that its load generators can be stopped with it. */
async function runScript(run: TestFileRun): Promise<void> {
  const log = openSync(run.logPath, 'w');
  const tcl = spawn('tclsh', run.script, {
    cwd: run.folder,
    env: { ...process.env, TERM: 'dumb', FIRST_PORT: `${run.firstPort}` },
    stdio: ['ignore', log, log],
    detached: true,
    timeout: run.timeoutMs,
  });
  closeSync(log);
  await once(tcl, 'exit');
  try {
    process.kill(-(tcl.pid as number), 'SIGKILL');
  } catch {
    // The group is already empty, because the file has stopped all its load generators.
  }
}
