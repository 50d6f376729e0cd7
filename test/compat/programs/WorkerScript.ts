/**
 * The test scenario for a job queue with one worker, shared by all queue libraries. The worker
 * finishes the job `first`, fails `flaky` once, and is processing `held` when the master is killed,
 * with `waiting` queued behind it. Then `delayed` and `last` are added.
 */
import { expect, vi } from 'vitest';
import { POLLING, type Site } from './Program.ts';

export interface JobQueue {
  /** @param delayMs the delay before the job may run, or 0 for none */
  add(job: string, delayMs: number): Promise<unknown>;
  /** Returns the number of jobs that the server has recorded as completed. */
  countDone(): Promise<number>;
}

/** Long enough that no worker is considered stalled during a test. */
export const STALL_MS = 600_000;
/** An error handler for lost connections, which the client reports and then restores. */
export const ignore = (): void => {};

const DELAY_MS = 100;

export const WORKED = ['first', 'flaky', 'flaky', 'held', 'waiting', 'delayed', 'last'];

export class WorkerScript {
  readonly #worked: string[] = [];
  #letGo: () => void = () => {};
  readonly #isLetGo = new Promise<void>((resolve) => {
    this.#letGo = resolve;
  });

  async work(job: string): Promise<string> {
    const isFirstTry = !this.#worked.includes(job);
    this.#worked.push(job);
    if (job === 'flaky' && isFirstTry) throw new Error('try again');
    if (job === 'held') await this.#isLetGo;
    return `${job} is done`;
  }

  /** @returns the jobs in the order in which they were begun */
  async run(masterDies: Site['masterDies'], queue: JobQueue): Promise<readonly string[]> {
    const done = (count: number): Promise<void> =>
      vi.waitFor(async () => expect(await queue.countDone()).toBe(count), POLLING);
    for (const job of ['first', 'flaky']) await queue.add(job, 0);
    await done(2);
    for (const job of ['held', 'waiting']) await queue.add(job, 0);
    await vi.waitUntil(() => this.#worked.includes('held'), POLLING);
    await masterDies();
    this.#letGo();
    await done(4);
    await queue.add('delayed', DELAY_MS);
    await done(5);
    await queue.add('last', 0);
    await done(6);
    return this.#worked;
  }
}
