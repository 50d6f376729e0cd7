import type { RunMetrics, RunPlan } from '../../protocol/Measuring.ts';
import type { Answer, RequestError } from '../../protocol/messages.ts';

/**
 * A pool that executes simulation runs, using Web Workers in the browser or worker threads in Node.
 */
export interface Workers {
  /** Number of workers. Each executes one batch of runs (`RunPlan`) at a time. */
  readonly count: number;
  readonly measure: (plan: RunPlan) => Promise<Answer<readonly RunMetrics[]>>;
}

/**
 * Runs the jobs in order, one per worker at a time. No new job starts after one has failed.
 *
 * @param work resolves to null, or to the job's error
 */
export async function runJobs<Job>(
  { count }: Workers,
  jobs: Iterable<Job>,
  work: (job: Job) => Promise<RequestError | null>,
): Promise<RequestError | null> {
  const left = jobs[Symbol.iterator]();
  const failures: RequestError[] = [];
  const workOn = async (): Promise<void> => {
    for (let next = left.next(); !next.done && failures.length === 0; next = left.next()) {
      const failure = await work(next.value);
      if (failure !== null) failures.push(failure);
    }
  };
  await Promise.all(Array.from({ length: count }, workOn));
  return failures[0] ?? null;
}
