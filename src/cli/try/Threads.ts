/** A pool of Node worker threads for an experiment. Each thread runs this same program. */
import { once } from 'node:events';
import { parentPort, Worker } from 'node:worker_threads';
import { engineApi } from '../../engine/engineApi.ts';
import { measureRuns } from '../../analysis/experiments/measureRuns.ts';
import type { Workers } from '../../analysis/experiments/Workers.ts';

/**
 * Size of each thread's young generation. Simulations are short-lived, so with enough space the
 * garbage collector rarely has to copy their state.
 */
const YOUNG_MB = 96;

export class Threads implements Workers {
  readonly count: number;
  private readonly program: URL;
  private readonly started: Worker[] = [];
  private readonly idle: Worker[] = [];

  constructor(program: URL, count: number) {
    this.program = program;
    this.count = count;
  }

  readonly measure: Workers['measure'] = async (plan) => {
    const thread = this.idle.pop() ?? this.start();
    thread.postMessage(plan);
    try {
      const [answer] = await once(thread, 'message');
      this.idle.push(thread);
      return answer;
    } catch (thrown) {
      const text = `The run with seed ${plan.setup.seed} failed: ${(thrown as Error).message}.`;
      return { ok: false, error: { code: 'tryFailed', text } };
    }
  };

  async close(): Promise<void> {
    await Promise.all(this.started.map((thread) => thread.terminate()));
  }

  private start(): Worker {
    const thread = new Worker(this.program, {
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_MB },
    });
    this.started.push(thread);
    return thread;
  }
}

/**
 * The entry point of a worker thread, which simulates each batch of runs that it receives and
 * replies with the measured metrics.
 */
export function servePlans(): void {
  parentPort?.on('message', (plan: unknown) =>
    parentPort?.postMessage(measureRuns(engineApi, plan)),
  );
}
