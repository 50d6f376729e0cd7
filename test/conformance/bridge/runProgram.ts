/** Runs a program to completion or for a limited time, and returns its output. */
import { spawn } from 'node:child_process';

export interface Ran {
  readonly stdout: string;
  readonly stderr: string;
  /** The exit code, or null if the program was stopped. */
  readonly code: number | null;
}

export interface RunOptions {
  readonly input?: string;
  readonly cwd?: string;
  /** Variables to add to this process's environment. */
  readonly env?: Readonly<Record<string, string>>;
  /** Stops the program after this time, as Ctrl-C would. */
  readonly timeoutMs?: number;
  /** Stops the program once its output satisfies this condition. */
  readonly until?: (stdout: string) => boolean;
  /** Called once, on the first output. */
  readonly onOutput?: () => void;
}

export function runProgram(
  program: string,
  args: readonly string[],
  { input, cwd, env, timeoutMs = 60_000, until, onOutput }: RunOptions = {},
): Promise<Ran> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { cwd, env: { ...process.env, ...env } });
    let [stdout, stderr] = ['', ''];
    const timer = setTimeout(() => child.kill('SIGTERM'), timeoutMs);
    child.stdout.on('data', (bytes: Buffer) => {
      if (stdout === '') onOutput?.();
      stdout += bytes.toString();
      if (until?.(stdout) === true) child.kill('SIGTERM');
    });
    child.stderr.on('data', (bytes: Buffer) => (stderr += bytes.toString()));
    child.once('error', reject);
    child.once('close', (code) => {
      clearTimeout(timer);
      resolve({ stdout, stderr, code });
    });
    child.stdin.on('error', () => {});
    child.stdin.end(input ?? '');
  });
}
