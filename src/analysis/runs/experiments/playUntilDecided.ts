import { fail, ok, type Result } from '../../../model/base/Result.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import { playExperiment, type Experiment } from './Experiment.ts';
import { forecastOf } from './forecast.ts';
import { STOPPED, type Workers } from './Workers.ts';

/** A forecast reads all runs so far, so the next one waits for this many percent more seeds. */
const STEP_PERCENT = 5;

/**
 * Runs seeds until the verdict is decided, and then the whole worst-case search. Forecasts are made
 * at fixed numbers of seeds, and the results and errors of later seeds are discarded. The outcome
 * therefore does not depend on the number of workers or on the order in which runs finish.
 *
 * @returns the finished experiment, whose question has only the seeds that were needed
 */
export async function playUntilDecided(
  { many, search }: Experiment,
  workers: Workers,
  onPlayed: () => void,
): Promise<Result<Experiment, RequestError>> {
  const plannedSeeds = many.question.seeds;
  let seeds = 1;
  let isDecided = false;
  const measure: Workers['measure'] = async (plan, onProgress) =>
    isDecided ? fail(STOPPED) : workers.measure(plan, onProgress);
  const failure = await many.play({ count: workers.count, measure }, () => {
    while (!isDecided && seeds <= many.completeSeeds) {
      isDecided = forecastOf(many.withSeeds(seeds), plannedSeeds)?.isDecided === true;
      if (!isDecided) seeds += Math.ceil((seeds * STEP_PERCENT) / 100);
    }
    onPlayed();
  });
  if (failure !== null && !isDecided) return fail(failure);
  const needed = { many: isDecided ? many.withSeeds(seeds) : many, search };
  const searchFailure = await playExperiment(needed, workers, onPlayed);
  return searchFailure === null ? ok(needed) : fail(searchFailure);
}
