/**
 * A vitest reporter that ends a run in which no test has finished for a long time, and names the files that were running.
 * Vitest's own timeout cannot stop a test that loops without yielding, so such a run would otherwise never end.
 */
import { writeFileSync } from 'node:fs';

/** A run counts as stalled after this long, which exceeds the timeout of a single test. */
const STALL_MS = 600_000;

/** @typedef {{ moduleId: string }} TestFile */

/** @param {readonly string[]} paths */
function failRun(paths) {
  const message = `timeout: no test finished for ${STALL_MS / 60_000} minutes`;
  const errors = paths.map((path) => ({ message, VITEST_TEST_PATH: path }));
  const report = process.env['SLOTSCOPE_UNHANDLED_ERRORS'];
  if (report !== undefined) writeFileSync(report, JSON.stringify(errors));
  console.error(`\n${message}. Still running: ${paths.join(', ')}`);
  // Use SIGKILL, because `process.exit` would wait for a worker thread that is blocked in native
  // code.
  process.kill(process.pid, 'SIGKILL');
}

export default class StallReporter {
  /** @type {Set<string>} */
  #running = new Set();
  /** @type {NodeJS.Timeout | undefined} */
  #timer;
  #onStall;

  /** @param {{ onStall?: (paths: readonly string[]) => void }} [options] */
  constructor({ onStall = failRun } = {}) {
    this.#onStall = onStall;
  }

  /** @param {TestFile} file */
  onTestModuleQueued({ moduleId }) {
    this.#running.add(moduleId);
    this.#restartTimer();
  }

  onTestCaseResult() {
    this.#restartTimer();
  }

  /** @param {TestFile} file */
  onTestModuleEnd({ moduleId }) {
    this.#running.delete(moduleId);
    this.#restartTimer();
  }

  onTestRunEnd() {
    clearTimeout(this.#timer);
  }

  #restartTimer() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#onStall([...this.#running]), STALL_MS);
  }
}
