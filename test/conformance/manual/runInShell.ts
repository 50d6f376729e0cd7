import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished } from 'vitest';

export interface ShellResult {
  /** The exit code, or `serving` for a server that has started. */
  readonly status: number | 'serving';
  readonly output: string;
}

/** A user's terminal has none of the variables that npm and Vitest set for the running tests. */
const TERMINAL_ENV = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(NODE_ENV|INIT_CWD|VITEST.*|npm_config_local_prefix)$/.test(name),
  ),
);

/** Runs a command in Bash until it exits or serves. A server is stopped when the test ends. */
export function runInShell(command: string, cwd: string, env: object): Promise<ShellResult> {
  const shell = spawn('bash', ['--norc', '-eo', 'pipefail', '-c', command], {
    cwd,
    env: { ...TERMINAL_ENV, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    // The command gets its own process group, so that one signal stops it as Ctrl-C would.
    detached: true,
  });
  const closed = once(shell, 'close');
  onTestFinished(async () => {
    if (shell.pid && (shell.exitCode ?? shell.signalCode) === null)
      process.kill(-shell.pid, 'SIGINT');
    await closed;
  });
  return new Promise((resolve, reject) => {
    let output = '';
    for (const stream of [shell.stdout, shell.stderr])
      stream.on('data', (bytes: Buffer) => {
        output += bytes.toString();
        if (/Press Ctrl-C|^ready .*\n/m.test(output)) resolve({ status: 'serving', output });
      });
    closed.then(([status]) => resolve({ status, output }), reject);
  });
}
