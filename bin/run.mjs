import { spawn } from 'node:child_process';
import { constants, getPriority, setPriority } from 'node:os';
import { fileURLToPath } from 'node:url';

/** The project's root folder, regardless of the working directory. */
export const ROOT = fileURLToPath(new URL('..', import.meta.url));

/**
 * Runs a program with the terminal attached, by default in the project's root, and waits for it to
 * exit.
 *
 * Ctrl-C reaches the child directly through the shared terminal, so this process only waits for it.
 * The child gets a SIGTERM when this process gets one, or exits.
 *
 * - `tied`: for long-running programs. SIGINT is forwarded too (so the child may receive it twice),
 *   and an IPC channel lets the child detect that this process has exited for any reason.
 *
 * @typedef {{ env?: Record<string, string>, quiet?: boolean, hasLowPriority?: boolean }} Manner
 *
 * @param {string} program
 * @param {readonly string[]} args
 * @param {Manner & { tied?: boolean, cwd?: string }} [options]
 * @returns {Promise<number>} the exit code; 127 when the program cannot be started
 */
export function run(program, args, options = {}) {
  const { env = {}, quiet = false, tied = false, cwd = ROOT } = options;
  return new Promise((resolve) => {
    const stream = quiet ? 'ignore' : 'inherit';
    const child = spawn(program, args, {
      cwd,
      env: { ...process.env, ...env },
      stdio: [stream, stream, stream, ...(tied ? /** @type {const} */ (['ipc']) : [])],
    });
    if (options.hasLowPriority && child.pid !== undefined)
      setPriority(child.pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
    const onInterrupt = () => {
      if (tied) child.kill('SIGINT');
    };
    const passOn = () => child.kill('SIGTERM');
    process.on('SIGINT', onInterrupt);
    process.on('SIGTERM', passOn).on('exit', passOn);
    const settle = (/** @type {number} */ code) => {
      process.off('SIGINT', onInterrupt);
      process.off('SIGTERM', passOn).off('exit', passOn);
      resolve(code);
    };
    child.on('error', () => settle(127));
    child.on('close', (code) => settle(code ?? 1));
  });
}

/**
 * Runs a tool from node_modules by its script path, so that no shell or PATH lookup is involved.
 *
 * @param {string} script path inside node_modules
 * @param {readonly string[]} args
 * @param {Manner} [options]
 */
export function runTool(script, args, options) {
  // Several tools would write colour codes to a file or a pipe too.
  const hasColours = process.stdout.isTTY || process.env['FORCE_COLOR'];
  const env = { ...(!hasColours && { NO_COLOR: '1' }), ...options?.env };
  const program = [`node_modules/${script}`, ...args];
  return run(process.execPath, program, { ...options, env });
}
