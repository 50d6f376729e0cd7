import type { RunMetrics, RunPlan } from '../../protocol/Measuring.ts';
import type { Answer, RequestError } from '../../protocol/messages.ts';

/** Whoever plays runs: the page's background workers, or Node's threads. */
export interface Workers {
  /** So many plans can be played at a time. */
  readonly count: number;
  readonly measure: (plan: RunPlan) => Promise<Answer<readonly RunMetrics[]>>;
}

/**
 * Does the jobs in their order, as many at a time as there are workers. None is begun after one has failed.
 *
 * @param work answers null, or why the job failed
 */
export async function shareOut<Job>(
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
