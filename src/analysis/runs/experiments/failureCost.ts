/** Runs one common failure with several seeds, and summarizes what it costs. */
import type { Result } from '../../../model/base/Result.ts';
import { DEFAULT_SETUP } from '../../../model/formats/setup/defaultSetup.ts';
import { distributionOf, METRICS } from '../../../model/formats/questions/metrics.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import type { Harm } from '../../../model/protocol/Harm.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { WriteLossReason } from '../../../model/protocol/Writes.ts';
import { relocateFailure, type CommonFailure } from './commonFailures.ts';
import { ManyRuns, type PlayedRun } from './ManyRuns.ts';

/** The number of seeds for each largest number of nodes. The cost of a run grows with the square of that number. */
const SEEDS_BY_NODES = [
  [12, 20],
  [30, 5],
] as const;

/** The statistics of one cell of Test's table. */
export interface FailureCost {
  /** The harm of each finished run, in the order of the seeds. */
  readonly harms: readonly Harm[];
  /** The number of finished runs, and the number of all. */
  readonly runs: number;
  readonly plannedRuns: number;
  /** The median outage, which is Infinity if writes did not resume, and a run that has it. */
  readonly outageS: number;
  readonly medianSeed: number;
  /** The runs that ended before writes resumed, and those that replaced a master that was alive. */
  readonly unrecovered: readonly number[];
  readonly failedOver: readonly number[];
  /** The run that lost the most acknowledged writes, or else left the most at risk. */
  readonly worst: Pick<Harm, 'lost' | 'atRisk'> & {
    readonly seed: number;
    readonly reason: WriteLossReason | null;
  };
  /** The longest outage, and the largest number of failed commands, in any run. */
  readonly longestS: number;
  readonly errorsMax: number;
  /** Whether no write succeeded even before the failure. */
  readonly isDown: boolean;
  /** Why a part of the failure had no effect or did not finish, in English. */
  readonly problem: string | null;
}

export function failureQuestion(setup: RunSetup, failures: readonly CommonFailure[]): Question {
  const [, seeds = 1] = SEEDS_BY_NODES.find(([nodes]) => setup.processes.length <= nodes) ?? [];
  const cases = failures.map(({ faults }) => ({
    name: '',
    faults,
    metrics: ['longestOutageS', 'lostWrites'] as const,
  }));
  return {
    setup,
    settings: '',
    choices: [''],
    cases,
    seeds,
    firstSeed: 1,
    requirements: [],
    worst: 0,
  };
}

export function planFailure(
  run: RunPosition,
  failure: CommonFailure,
): Result<ManyRuns, RequestError> {
  const { setup, inputs, atUs } = run;
  return ManyRuns.of(failureQuestion(setup, [relocateFailure(run, failure)]), { inputs, atUs });
}

/** @returns null until a run has finished */
export function costOf(many: ManyRuns): FailureCost | null {
  const played = many.played(0, 0);
  const [worst] = played.toSorted(
    ({ metrics: a }, { metrics: b }) => b.lost - a.lost || b.atRisk - a.atRisk,
  );
  if (worst === undefined) return null;
  const seedsWith = (matches: (run: PlayedRun['metrics']) => boolean): readonly number[] =>
    played.filter(({ metrics }) => matches(metrics)).map(({ seed }) => seed);
  const { median, most } = distributionOf(many.values(0, 0, 'longestOutageS'));
  const { lost, atRisk, lossReason: reason } = worst.metrics;
  return {
    harms: played.map(({ metrics }) => metrics),
    runs: played.length,
    plannedRuns: many.question.seeds,
    outageS: median,
    medianSeed: seedsWith((run) => METRICS.longestOutageS.of(run) === median)[0] ?? worst.seed,
    unrecovered: seedsWith(({ isFailing }) => isFailing),
    failedOver: seedsWith(({ unnecessaryFailovers }) => unnecessaryFailovers > 0),
    worst: { seed: worst.seed, lost, atRisk, reason },
    longestS: most,
    errorsMax: Math.max(...many.values(0, 0, 'failedCommands')),
    isDown: seedsWith(({ ackedBefore }) => ackedBefore > 0).length === 0,
    problem: played.flatMap(({ metrics }) => metrics.refusals)[0]?.text ?? null,
  };
}

/**
 * Gives a run generated traffic with writes, at a rate that keeps many runs fast. The clients keep
 * their library, their timeout and their use of WAIT.
 */
export function withTestTraffic(setup: RunSetup): RunSetup {
  const { traffic: _traffic, application: _application, ...own } = setup.workload;
  const usual = DEFAULT_SETUP.workload;
  const isUsable = own.clients > 0 && own.replay === null && own.ratePerSecond > 0;
  const base = isUsable ? own : { ...own, ...usual };
  const workload = {
    ...base,
    clients: Math.min(base.clients, Math.max(usual.clients, setup.shards)),
    ratePerSecond: Math.min(base.ratePerSecond, usual.ratePerSecond),
    readPercent: base.readPercent === 100 ? usual.readPercent : base.readPercent,
  };
  return { ...setup, workload };
}
