/**
 * Executes the simulation runs of an experiment and holds the metrics of the finished runs.
 * Execution can be stopped and resumed.
 */
import { ok, type Result } from '../../../model/base/Result.ts';
import type { RunMetrics, RunPlan } from '../../../model/protocol/Measuring.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import { METRICS, type MetricName } from '../../../model/formats/questions/metrics.ts';
import { listRequestedMetrics } from './checkMetrics.ts';
import { Omissions } from './Omissions.ts';
import { drawFaults, type WrittenInput } from './drawFaults.ts';
import { planRuns, readChoices, type ReadChoice } from './planRuns.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import type { FaultLine } from '../../../model/formats/faults/readFaults.ts';
import type { DeploymentSettings } from '../../../model/formats/settings/readSettings.ts';
import { runJobs, type Workers } from './Workers.ts';
import type { ExperimentSettings } from '../../../model/formats/settings/readExperimentSettings.ts';

export interface PlayedRun {
  readonly seed: number;
  readonly metrics: RunMetrics;
}

/** The runs of one configuration with one seed, one for each fault scenario. */
export interface RunBatch {
  readonly choice: number;
  readonly seed: number;
  readonly runs: readonly RunMetrics[];
}

/** One of `count` parts of an experiment's runs. `index` counts from 1. */
export interface Share {
  readonly index: number;
  readonly count: number;
}

export const WHOLE: Share = { index: 1, count: 1 };

/**
 * One run of an experiment, with the setup and all inputs that the web UI needs to open and replay
 * it.
 */
export interface ReplayableRun {
  readonly setup: RunSetup;
  readonly inputs: readonly TimedInput[];
  /** The moment to watch: the first fault, or the longest outage of a run that has a duration. */
  readonly faultUs: number;
}

export function replayableRun(
  deployment: ExperimentSettings,
  lines: readonly FaultLine[],
  seed: number,
): ReplayableRun {
  const { setup, before, scripts, faultUs } = planRuns(deployment, [lines], seed);
  const faults = scripts.flat();
  return { setup, inputs: [...before, ...faults], faultUs: faults[0]?.atUs ?? faultUs };
}

export class ManyRuns {
  readonly question: Question;
  readonly choices: readonly ReadChoice[];
  /** Number of finished runs. */
  done = 0;
  /** Number of consecutive seeds, from the first, whose runs have all finished. */
  completeSeeds = 0;
  /**
   * The rejected fault lines and workload problems, indexed by choice (configuration) and then by
   * case (fault scenario).
   */
  readonly omissions: readonly (readonly Omissions[])[];
  /**
   * The metrics of each run, indexed by choice (configuration), seed index and case (fault
   * scenario).
   */
  private readonly results: (readonly RunMetrics[] | undefined)[][];
  /** The finished share of each batch that is running. */
  private readonly running = new Map<RunPlan, number>();

  static of(
    question: Question,
    start?: DeploymentSettings['start'],
  ): Result<ManyRuns, RequestError> {
    const choices = readChoices(question);
    if (!choices.ok) return choices;
    const started = choices.value.map((choice) => ({ ...choice, ...(start && { start }) }));
    return ok(new ManyRuns(question, started));
  }

  private constructor(question: Question, choices: readonly ReadChoice[]) {
    this.question = question;
    this.choices = choices;
    this.omissions = choices.map(({ cases }) => cases.map(() => new Omissions()));
    this.results = choices.map(() => Array.from({ length: question.seeds }, () => undefined));
  }

  /**
   * Executes the remaining runs. All configurations are run with one seed before the next seed
   * starts, so that partial results are comparable.
   *
   * @param onPlayed called whenever new metrics are available, or a long run has advanced
   * @returns null when all runs have finished, or an error, for example if the workers were stopped
   */
  play(workers: Workers, onPlayed: () => void, share = WHOLE): Promise<RequestError | null> {
    const metrics = listRequestedMetrics(this.question);
    return runJobs(workers, this.missing(share), async ({ choice, read, seed }) => {
      const plan = { ...planRuns(read, read.cases, seed), metrics };
      const answer = await workers.measure(plan, (finished) => {
        this.running.set(plan, finished);
        onPlayed();
      });
      this.running.delete(plan);
      if (!answer.ok) return answer.error;
      if (this.add({ choice, seed, runs: answer.value })) onPlayed();
      return null;
    });
  }

  /** The number of finished runs, plus the finished parts of those that are running. */
  get progress(): number {
    return this.running
      .entries()
      .reduce((sum, [{ scripts }, share]) => sum + share * scripts.length, this.done);
  }

  /** Records finished runs. Returns false if they were known already. */
  add({ choice, seed, runs }: RunBatch): boolean {
    const results = this.results[choice] ?? [];
    const place = seed - this.question.firstSeed;
    if (results[place] !== undefined) return false;
    results[place] = runs;
    this.done += runs.length;
    while (this.results.every((seeds) => seeds[this.completeSeeds])) this.completeSeeds++;
    for (const [inCase, run] of runs.entries())
      this.omissions[choice]?.[inCase]?.add(seed, run, () => this.faultsOf(choice, inCase, seed));
    return true;
  }

  /** Returns a copy with another number of seeds, which keeps the finished runs of those seeds. */
  withSeeds(seeds: number): ManyRuns {
    const copy = new ManyRuns({ ...this.question, seeds }, this.choices);
    for (const batch of this.batches()) if (batch.seed < this.seedAt(seeds)) copy.add(batch);
    return copy;
  }

  runsLeft(share: Share): number {
    return [...this.missing(share)].length * this.question.cases.length;
  }

  /** All finished runs. */
  batches(): readonly RunBatch[] {
    return this.results.flatMap((seeds, choice) =>
      seeds.flatMap((runs, place) => (runs ? [{ choice, seed: this.seedAt(place), runs }] : [])),
    );
  }

  /**
   * Returns the finished runs of one configuration (choice) and fault scenario (case), in seed
   * order.
   */
  played(choice: number, inCase: number): readonly PlayedRun[] {
    return (this.results[choice] ?? []).flatMap((cases, place) => {
      const metrics = cases?.[inCase];
      return metrics === undefined ? [] : [{ seed: this.seedAt(place), metrics }];
    });
  }

  values(choice: number, inCase: number, metric: MetricName): readonly number[] {
    return this.played(choice, inCase).map(({ metrics }) => METRICS[metric].of(metrics));
  }

  runOf(choice: number, inCase: number, seed: number): ReplayableRun | null {
    const read = this.choices[choice];
    const lines = read?.cases[inCase];
    if (read === undefined || lines === undefined) return null;
    const run = replayableRun(read, lines, seed);
    const metrics = this.results[choice]?.[seed - this.question.firstSeed]?.[inCase];
    const { repairs = [], longestOutageAtUs = null } = metrics?.window ?? {};
    const inputs = [...run.inputs, ...repairs, ...(metrics?.application?.finishInputs ?? [])];
    return { ...run, inputs, faultUs: longestOutageAtUs ?? run.faultUs };
  }

  /** The faults of one run, with times that count from the beginning of its fault list. */
  faultsOf(choice: number, inCase: number, seed: number): readonly WrittenInput[] {
    const read = this.choices[choice];
    return read ? drawFaults(read, read.cases[inCase] ?? [], seed) : [];
  }

  private seedAt(place: number): number {
    return this.question.firstSeed + place;
  }

  /** A share gets every Nth seed of each configuration, so that all shares are equally expensive. */
  private *missing({ index, count }: Share) {
    const { seeds, cases } = this.question;
    for (let place = 0; place < seeds && cases.length > 0; place++)
      for (const [choice, read] of this.choices.entries()) {
        const isMine = (choice * seeds + place) % count === index - 1;
        if (isMine && this.results[choice]?.[place] === undefined)
          yield { choice, read, seed: this.seedAt(place) };
      }
  }
}
