import type { RunMetrics, RunPlan } from '../../../model/protocol/Measuring.ts';
import type { Answer, RequestError } from '../../../model/protocol/messages.ts';
import type { TrialPlan, TrialResult } from '../../../model/protocol/Trial.ts';

/**
 * A pool that executes simulation runs, using Web Workers in the browser or worker threads in Node.
 */
export interface Workers {
  /** How many batches of runs (`RunPlan`) may execute at once. This can change at any time. */
  readonly count: number;
  /** @param onProgress receives the finished share of a plan that has a duration, from 0 to 1 */
  readonly measure: (
    plan: RunPlan,
    onProgress?: (share: number) => void,
  ) => Promise<Answer<readonly RunMetrics[]>>;
}

export interface TrialWorkers extends Pick<Workers, 'count'> {
  readonly playTrial: (plan: TrialPlan) => Promise<Answer<TrialResult>>;
}

/** The error for runs that are no longer wanted. */
export const STOPPED = { code: 'stopped', text: 'The runs were stopped.' } as const;

/**
 * Runs the jobs in order, one per worker at a time. The number of workers is read again whenever a
 * job ends. No new job starts after one has failed.
 *
 * @param work resolves to null, or to the job's error
 */
export async function runJobs<Job>(
  workers: Pick<Workers, 'count'>,
  jobs: Iterable<Job>,
  work: (job: Job) => Promise<RequestError | null>,
): Promise<RequestError | null> {
  const failures: RequestError[] = [];
  const running = new Set<Promise<void>>();
  for (const job of jobs) {
    while (running.size >= workers.count) await Promise.race(running);
    if (failures.length > 0) break;
    const ended = work(job).then((failure) => {
      running.delete(ended);
      if (failure !== null) failures.push(failure);
    });
    running.add(ended);
  }
  await Promise.all(running);
  return failures[0] ?? null;
}
