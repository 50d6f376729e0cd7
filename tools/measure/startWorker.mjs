import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

/**
 * Starts a process that runs one slice of work on each request and reports its cost.
 *
 * @param {string} checkout
 * @param {string} script
 * @param {string} argument
 */
export function startWorker(checkout, script, argument) {
  const program = ['scripts/runNode.mjs', script, argument];
  /** @type {['pipe', 'pipe', 'inherit']} */
  const stdio = ['pipe', 'pipe', 'inherit'];
  const worker = spawn(process.execPath, program, { cwd: checkout, stdio });
  const costs = createInterface(worker.stdout)[Symbol.asyncIterator]();
  return {
    async work(request = '') {
      worker.stdin.write(`${request}\n`);
      const { value, done } = await costs.next();
      if (done) throw new Error(`${script} ${argument}: exited early in ${checkout}`);
      return Number(value);
    },
    end: () => void worker.stdin.end(),
  };
}
