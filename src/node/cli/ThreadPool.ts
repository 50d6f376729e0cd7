/** A pool of Node worker threads. Each thread runs this same program, and answers one job at a time. */
import { parentPort, Worker } from 'node:worker_threads';
import {
  PROGRAM_HUNG,
  PROGRAM_SILENCE_MS,
  type ProgramSignal,
} from '../../model/protocol/programWatch.ts';

/**
 * Size of each thread's young generation. Simulations are short-lived, so with enough space the
 * garbage collector rarely has to copy their state.
 */
const YOUNG_MB = 96;
/** The watchdog counts ticks, so the time in which the whole process was suspended does not count. */
const TICK_MS = 250;

export class ThreadPool<Job, Answer> {
  private readonly program: URL;
  private readonly started: Worker[] = [];
  private readonly idle: Worker[] = [];

  constructor(program: URL) {
    this.program = program;
  }

  /** Starts another thread if none is idle. The promise is rejected if the thread throws or its program hangs. */
  async run(job: Job, onProgress?: (share: number) => void): Promise<Answer> {
    const thread = this.idle.pop() ?? this.start();
    thread.postMessage(job);
    const answer = await answerOf<Answer>(thread, onProgress);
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

type ThreadMessage<Answer> =
  | ProgramSignal
  | { readonly share: number }
  | { readonly answer: Answer };

function answerOf<Answer>(thread: Worker, onProgress?: (share: number) => void): Promise<Answer> {
  let watchdog: NodeJS.Timeout | undefined;
  return new Promise<Answer>((resolve, reject) => {
    thread.on('error', reject).on('message', (message: ThreadMessage<Answer>) => {
      if ('share' in message) return onProgress?.(message.share);
      clearInterval(watchdog);
      if ('answer' in message) return resolve(message.answer);
      if (message.source === null) return;
      let silentMs = 0;
      watchdog = setInterval(() => {
        silentMs += TICK_MS;
        if (silentMs < PROGRAM_SILENCE_MS) return;
        void thread.terminate();
        reject(new Error(PROGRAM_HUNG.text));
      }, TICK_MS);
    });
  }).finally(() => {
    clearInterval(watchdog);
    thread.removeAllListeners('message').removeAllListeners('error');
  });
}

/** The entry point of a worker thread. */
export function serveJobs<Job>(work: (job: Job) => unknown): void {
  const serve = async (job: Job): Promise<void> =>
    parentPort?.postMessage({ answer: await work(job) });
  parentPort?.on('message', (job: Job) => void serve(job));
}

/** Reports the finished share of the present job. */
export function postProgress(share: number): void {
  parentPort?.postMessage({ share });
}

/** Tells the pool's watchdog whether this thread may be running a user's program. */
export function postSignal(signal: ProgramSignal): void {
  parentPort?.postMessage(signal);
}
