/**
 * Searches for the faults that lose the most acknowledged writes. It tries all single faults, then
 * sequences of two and three faults, each with one random seed. The worst sequences are rerun with
 * more seeds, and any faults that do not contribute to the loss are removed from them.
 */
import type { Result } from '../../../model/base/Result.ts';
import type { RunMetrics } from '../../../model/protocol/Measuring.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import { distributionOf, type Distribution } from '../../../model/formats/questions/metrics.ts';
import { replayableRun, type PlayedRun, type ReplayableRun } from './ManyRuns.ts';
import { InputError, reading } from '../../../model/formats/InputError.ts';
import { faultsOf, longerSequences, singleFaults, type FaultSequence } from './searchFaults.ts';
import { planRuns } from './planRuns.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import { readFaults } from '../../../model/formats/faults/readFaults.ts';
import {
  readExperimentSettings,
  type ExperimentSettings,
} from '../../../model/formats/settings/readExperimentSettings.ts';
import type { DeploymentSettings } from '../../../model/formats/settings/readSettings.ts';
import { SHORTEST_MAX_LAG_S } from '../shortestMaxLag.ts';
import { runJobs, type Workers } from './Workers.ts';

export interface LossDistributions {
  readonly lost: Distribution;
  readonly atRisk: Distribution;
}

export interface WorstCase extends LossDistributions {
  readonly row: FaultSequence;
  /**
   * The faults and the actions that undo them, as lines in the syntax of an experiment's fault
   * scenarios.
   */
  readonly faults: readonly string[];
  /** The run with the median number of writes that are lost or at risk. */
  readonly middle: PlayedRun;
}

/**
 * A mitigation, such as `appendonly yes`, that was tested against the fault sequence that lost the
 * most writes.
 */
export interface Mitigation extends LossDistributions {
  readonly settings: string;
}

export const SEARCH_SEEDS = 9;
/**
 * `EXTENDED` is the number of worst fault sequences that are extended by another fault. `FINALISTS`
 * is the number of sequences of each length that are rerun with more seeds.
 */
const EXTENDED = 4;
const FINALISTS = 4;
/**
 * When a fault sequence is minimized, a fault is dropped if at least this fraction of the write
 * loss still occurs without it.
 */
const LOSS_FRACTION_MIN = 0.9;
const SEQUENCES_PER_PLAN = 6;
const MITIGATIONS = [
  'appendonly yes',
  `min-replicas-to-write 1; min-replicas-max-lag ${SHORTEST_MAX_LAG_S}`,
  'WAIT 1 500',
];

export class WorstSearch {
  readonly deployment: DeploymentSettings;
  /** The number of fault sequences tested. */
  tried = 0;
  /**
   * The fault sequences that lost the most writes, worst first, or null until the search has
   * finished.
   */
  findings: readonly WorstCase[] | null = null;
  cures: readonly Mitigation[] = [];
  /** Results cached by settings, seed and faults, so that a resumed search repeats no runs. */
  readonly known = new Map<string, RunMetrics>();
  private readonly question: Question;

  /**
   * Creates a worst-case search on the experiment's base deployment, without any of the settings
   * that the experiment compares.
   */
  static of(question: Question): Result<WorstSearch, RequestError> {
    return reading(() => new WorstSearch(question));
  }

  private constructor(question: Question) {
    this.question = question;
    this.deployment = deploymentOf(question);
  }

  /** The number of finished runs. */
  get done(): number {
    return this.known.size;
  }

  /** @returns null when the search has finished, or the error that stopped it */
  async play(workers: Workers, onPlayed: () => void): Promise<RequestError | null> {
    const play: Play = (rows, seeds, settings = '') =>
      this.playRows(workers, onPlayed, { rows, seeds, settings });
    try {
      const findings = await this.confirm(play, await this.explore(play));
      const [worst] = findings;
      for (const settings of worst ? MITIGATIONS : [])
        await play([worst?.row ?? []], SEARCH_SEEDS, settings);
      this.cures = worst
        ? MITIGATIONS.map((settings) => ({ settings, ...this.lossesBy(worst.row, settings) }))
        : [];
      this.findings = findings;
      onPlayed();
      return null;
    } catch (thrown) {
      if (thrown instanceof InputError) return thrown.refusal;
      throw thrown;
    }
  }

  /**
   * Whether the search is meaningless because no write was ever acknowledged, so that none could be
   * lost.
   */
  get isInvalid(): boolean {
    const runs = [...this.known.values()];
    return this.findings?.length === 0 && runs.every(({ ackedBefore }) => ackedBefore === 0);
  }

  runOf({ faults, middle }: WorstCase): ReplayableRun {
    return replayableRun(this.deployment, readFaults(faults, this.deployment.setup), middle.seed);
  }

  /** @returns the worst sequences of each length */
  private async explore(play: Play): Promise<readonly FaultSequence[]> {
    const { setup } = this.deployment;
    let rows: readonly FaultSequence[] = singleFaults(setup).map((one) => [one]);
    let shard = 0;
    const worst: FaultSequence[] = [];
    this.tried = 0;
    for (let length = 1; length <= this.question.worst; length++) {
      await play(rows, 1);
      this.tried += rows.length;
      const lost = (row: FaultSequence): number => unsafeOf(this.runsOf(row, '')[0]);
      const sorted = rows.toSorted((a, b) => lost(b) - lost(a));
      worst.push(
        ...oneOfEachKind(
          sorted.filter((row) => lost(row) > 0),
          setup,
        ).slice(0, FINALISTS),
      );
      if (length === 1) shard = Math.max(0, sorted[0]?.[0]?.shard ?? 0);
      // A first fault that is harmless on its own may still lead to the worst case when a second
      // fault follows. So extend every single fault that targets the most vulnerable shard or is
      // not tied to a shard, even if it lost no writes.
      const heads =
        length === 1
          ? rows.filter(([one]) => one?.shard === shard || one?.shard === -1)
          : oneOfEachKind(sorted, setup).slice(0, EXTENDED);
      rows = heads.flatMap((row) => longerSequences(setup, row, shard));
    }
    return worst;
  }

  private async confirm(
    play: Play,
    finalists: readonly FaultSequence[],
  ): Promise<readonly WorstCase[]> {
    const { setup } = this.deployment;
    await play(finalists, SEARCH_SEEDS);
    const shrunk: FaultSequence[] = [];
    for (const row of finalists) shrunk.push(fromZero(await this.shrink(play, row)));
    const rows = oneOfEachKind(shrunk, setup);
    await play(rows, SEARCH_SEEDS);
    return rows
      .flatMap((row) => {
        const { median, most } = this.unsafeBy(row);
        const middle = this.runsOf(row, '').find((run) => unsafeOf(run) === median);
        if (middle === undefined || most === 0) return [];
        return [{ row, faults: faultsOf(row, setup), ...this.lossesBy(row, ''), middle }];
      })
      .toSorted((a, b) => unsafeOf(b.middle) - unsafeOf(a.middle) || a.row.length - b.row.length);
  }

  /**
   * Removes the faults that do not contribute to a sequence's write loss. The remaining faults keep
   * their original times, because the time of a fault can itself affect how many writes are lost.
   */
  private async shrink(play: Play, row: FaultSequence): Promise<FaultSequence> {
    if (row.length === 1) return row;
    const shorter = row.map((_, at) => row.toSpliced(at, 1));
    await play(shorter, SEARCH_SEEDS);
    const enough = this.unsafeBy(row).median * LOSS_FRACTION_MIN;
    const kept = shorter.find((one) => this.unsafeBy(one).median >= enough);
    return kept === undefined ? row : this.shrink(play, kept);
  }

  private unsafeBy(row: FaultSequence): Distribution {
    return distributionOf(this.runsOf(row, '').map(unsafeOf));
  }

  private lossesBy(row: FaultSequence, settings: string): LossDistributions {
    const runs = this.runsOf(row, settings).map(({ metrics }) => metrics);
    return {
      lost: distributionOf(runs.map(({ lost }) => lost)),
      atRisk: distributionOf(runs.map(({ atRisk }) => atRisk)),
    };
  }

  private runsOf(row: FaultSequence, settings: string): readonly PlayedRun[] {
    return this.seeds(SEARCH_SEEDS).flatMap((seed) => {
      const metrics = this.known.get(keyOf(row, seed, settings));
      return metrics === undefined ? [] : [{ seed, metrics }];
    });
  }

  private seeds(count: number): readonly number[] {
    return Array.from({ length: count }, (_, place) => this.question.firstSeed + place);
  }

  /** @throws InputError */
  private async playRows(workers: Workers, onPlayed: () => void, wanted: Wanted): Promise<void> {
    const { settings } = wanted;
    const deployment = deploymentOf(this.question, settings);
    const { setup } = deployment;
    const jobs = this.seeds(wanted.seeds).flatMap((seed) => {
      const missing = wanted.rows.filter((row) => !this.known.has(keyOf(row, seed, settings)));
      return Array.from({ length: Math.ceil(missing.length / SEQUENCES_PER_PLAN) }, (_, part) => ({
        seed,
        rows: missing.slice(part * SEQUENCES_PER_PLAN, (part + 1) * SEQUENCES_PER_PLAN),
      }));
    });
    const failure = await runJobs(workers, jobs, async ({ seed, rows }) => {
      const lists = rows.map((row) => readFaults(faultsOf(row, setup), setup));
      const answer = await workers.measure(planRuns(deployment, lists, seed));
      if (!answer.ok) return answer.error;
      for (const [at, metrics] of answer.value.entries())
        this.known.set(keyOf(rows[at] ?? [], seed, settings), metrics);
      onPlayed();
      return null;
    });
    if (failure !== null) throw new InputError(failure.code, failure.text, failure.params);
  }
}

/** A sequence of faults ends with its own repairs, so the search ignores the question's duration. */
function deploymentOf({ setup, settings }: Question, change = ''): ExperimentSettings {
  const { durationUs: _none, ...deployment } = readExperimentSettings(setup, settings, change);
  return deployment;
}

type Play = (rows: readonly FaultSequence[], seeds: number, settings?: string) => Promise<void>;

interface Wanted {
  readonly rows: readonly FaultSequence[];
  readonly seeds: number;
  readonly settings: string;
}

/**
 * Returns the number of writes in a run that are lost or at risk. The search ranks fault sequences
 * by this number.
 */
function unsafeOf(run: PlayedRun | undefined): number {
  return run === undefined ? 0 : run.metrics.lost + run.metrics.atRisk;
}

function keyOf(row: FaultSequence, seed: number, settings: string): string {
  return JSON.stringify([settings, seed, row.map(({ act, who, second }) => [second, act, who])]);
}

function fromZero(row: FaultSequence): FaultSequence {
  return row.map((one) => ({ ...one, second: one.second - (row[0]?.second ?? 0) }));
}

/**
 * Removes equivalent sequences, which apply the same faults to the same roles in their shards. For
 * example, `kill B` is equivalent to `kill A`.
 */
function oneOfEachKind(
  rows: readonly FaultSequence[],
  { processes }: DeploymentSettings['setup'],
): readonly FaultSequence[] {
  const kindOf = (row: FaultSequence): string =>
    row
      .map(({ act, who, shard }) => {
        const place = processes
          .filter((one) => one.shard === shard)
          .findIndex(({ name }) => name === who);
        return [act, shard < 0 ? who : place, shard === row[0]?.shard].join();
      })
      .join(' ');
  const kinds = rows.map(kindOf);
  return rows.filter((_, at) => kinds.indexOf(kinds[at] ?? '') === at);
}
