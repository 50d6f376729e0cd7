/** A pool of Node worker threads. Each thread runs this same program, and answers one job at a time. */
import { once } from 'node:events';
import { parentPort, Worker } from 'node:worker_threads';

/**
 * Size of each thread's young generation. Simulations are short-lived, so with enough space the
 * garbage collector rarely has to copy their state.
 */
const YOUNG_MB = 96;

export class ThreadPool<Job, Answer> {
  private readonly program: URL;
  private readonly started: Worker[] = [];
  private readonly idle: Worker[] = [];

  constructor(program: URL) {
    this.program = program;
  }

  /** Starts another thread if none is idle. The promise is rejected if the thread throws. */
  async run(job: Job): Promise<Answer> {
    const thread = this.idle.pop() ?? this.start();
    thread.postMessage(job);
    const [answer] = await once(thread, 'message');
    this.idle.push(thread);
    return answer;
  }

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

/** The entry point of a worker thread. */
export function serveJobs<Job>(answer: (job: Job) => unknown): void {
  parentPort?.on('message', (job: Job) => parentPort?.postMessage(answer(job)));
}
