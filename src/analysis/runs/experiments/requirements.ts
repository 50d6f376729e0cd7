/** Decides from the finished runs whether each compared configuration meets the requirements. */
import {
  METRICS,
  distributionOf,
  type Distribution,
  type MetricName,
} from '../../../model/formats/questions/metrics.ts';
import type { Question, Requirement } from '../../../model/formats/questions/Question.ts';
import type { RunMetrics } from '../../../model/protocol/Measuring.ts';
import type { ManyRuns } from './ManyRuns.ts';
import type { Omission } from './Omissions.ts';

/** The result of one requirement in one fault scenario. */
export interface RequirementResult extends Requirement {
  readonly case: number;
  readonly spread: Distribution;
  /** The number of runs that meet the requirement. */
  readonly within: number;
  /**
   * The number of runs that are within the limit on lost writes, but still fail the requirement
   * because they also have writes at risk.
   */
  readonly atRiskRuns: number;
  readonly holds: boolean;
}

/**
 * A problem that affects the runs of one configuration in one fault scenario: either a fault could
 * not be applied, or the workload had no successful commands or writes before the first fault.
 */
export interface ExperimentProblem extends Omission {
  readonly choice: number;
  readonly case: number;
  readonly ofRuns: number;
  /**
   * If true, the runs are invalid and their configuration meets no requirement. Otherwise the
   * problem is only a warning.
   */
  readonly isFatal: boolean;
}

export interface RequirementsVerdict {
  /** The requirement results of each compared configuration. */
  readonly judged: readonly (readonly RequirementResult[])[];
  /** Indices of the configurations that meet every requirement. */
  readonly holding: readonly number[];
  /** Indices of the configurations that have a fatal problem. */
  readonly invalid: readonly number[];
  readonly problems: readonly ExperimentProblem[];
}

export function checkRequirements(many: ManyRuns): RequirementsVerdict {
  const { choices, cases, requirements } = many.question;
  const problems = problemsOf(many);
  const invalid = [...new Set(problems.filter((one) => one.isFatal).map(({ choice }) => choice))];
  const perCase = requirements.flatMap((requirement) =>
    [...cases.keys()]
      .filter((index) => (requirement.case ?? index) === index)
      .map((index) => ({ ...requirement, case: index })),
  );
  const results = choices.map((_, choice) =>
    perCase.map((requirement): RequirementResult => {
      const runs = many.played(choice, requirement.case).map(({ metrics }) => metrics);
      const one = evaluate(requirement, runs);
      return invalid.includes(choice) ? { ...one, holds: false } : one;
    }),
  );
  const holding = [...choices.keys()].filter(
    (choice) => !invalid.includes(choice) && results[choice]?.every((one) => one.holds),
  );
  return { judged: results, holding, invalid, problems };
}

/** Returns how many of `runs` may violate a requirement that is still met. */
export function allowedViolations({ percent }: Requirement, runs: number): number {
  return runs - Math.ceil((percent * runs) / 100);
}

/** An unknown value, which is NaN, is within no limits. */
export function isWithinLimits(
  { atLeast = -Infinity, atMost = Infinity }: Requirement,
  value: number,
): boolean {
  return value >= atLeast && value <= atMost;
}

function evaluate(
  requirement: Requirement & Pick<RequirementResult, 'case'>,
  runs: readonly RunMetrics[],
): RequirementResult {
  const { metric } = requirement;
  const valueOf = METRICS[metric].of;
  const bounded = runs.filter((run) => isWithinLimits(requirement, valueOf(run)));
  const atRiskRuns =
    metric === 'lostWrites' ? bounded.filter(({ atRisk }) => atRisk > 0).length : 0;
  const within = bounded.length - atRiskRuns;
  const holds =
    runs.length > 0 && runs.length - within <= allowedViolations(requirement, runs.length);
  return { ...requirement, spread: distributionOf(runs.map(valueOf)), within, atRiskRuns, holds };
}

function problemsOf({ omissions, question }: ManyRuns): readonly ExperimentProblem[] {
  return omissions.flatMap((cases, choice) =>
    cases.flatMap((tally, inCase) =>
      tally
        .list()
        // A read-only workload is valid unless a requirement is about writes.
        .filter(
          ({ kind }) =>
            kind !== 'noWrite' || limits(question, inCase, 'lostWrites', 'writesAtRisk'),
        )
        .map((omission) => ({
          ...omission,
          choice,
          case: inCase,
          ofRuns: tally.runs,
          isFatal:
            omission.kind === 'unchecked' || omission.kind === 'requestFailed'
              ? limits(question, inCase, 'violations') ||
                question.cases[inCase]?.metrics.includes('violations') === true
              : isFatal(omission, tally.runs),
        })),
    ),
  );
}

/** The metrics of an unfinished run may be too low, so even one such run leaves the verdict open. */
function isFatal({ kind, runs }: Omission, ofRuns: number): boolean {
  if (kind === 'partlyRefused' || kind === 'violated') return false;
  return kind === 'unfinished' || kind === 'programFailed' || runs === ofRuns;
}

/** Whether a requirement limits one of these metrics in the given fault scenario. */
function limits(
  { requirements }: Question,
  inCase: number,
  ...metrics: readonly MetricName[]
): boolean {
  return requirements.some(
    (one) => (one.case ?? inCase) === inCase && metrics.includes(one.metric),
  );
}
