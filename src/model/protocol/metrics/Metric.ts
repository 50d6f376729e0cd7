/**
 * The shape of a row in the catalogue of metrics. docs/extending.md shows how to add one.
 *
 * The catalogue has three files, for the metrics of experiments, of lessons and of both, because the page's
 * first scripts and the engine need only those of lessons.
 */
import type { RunFacts } from '../claims/RunFacts.ts';
import type { RunMetrics } from '../Measuring.ts';

/**
 * `runs` is a count in one run, for which an experiment reports how many runs had any. A `count` is a
 * number that is shown without a unit.
 */
export type MetricUnit = 's' | 'ms' | '%' | 'count' | 'runs';

/**
 * What an experiment must have for a metric. It is rejected without open-loop `traffic`, an `application` or
 * a `cluster`. The other needs only make the result informative, so a question may do without them.
 */
export type MetricNeed =
  | 'traffic'
  | 'application'
  | 'cluster'
  | 'replicas'
  | 'replicaReads'
  | 'keys';

export interface ExperimentTexts {
  /** The title of a column or an axis, without the unit. */
  readonly name: string;
  /** The metric in a sentence, as in "The timeout raises *the outage*". */
  readonly noun: string;
  /** What a run with a value above 0 had, as in "No run had *an outage*". */
  readonly event: string;
}

/** A metric that experiments can plot, export and require. */
export interface ExperimentMetric {
  readonly unit: MetricUnit;
  readonly english: ExperimentTexts;
  readonly needs?: readonly MetricNeed[];
  /** Set if the clients' rate does not affect the value, so that a light workload is enough. */
  readonly isLight?: true;
  /** Set if a run measures it only if the question names it. `startProbe.ts` has its meter. */
  readonly isOnRequest?: true;
  /** Set if it has no final value in a run whose clients never recover. */
  readonly growsUntilRecovery?: true;
  /** The name that stored questions and challenges have for it. */
  readonly olderName?: string;
  /** Returns NaN if the run has no value, which then meets no requirement. */
  readonly of: (run: RunMetrics) => number;
}

export interface LessonTexts {
  /** The metric at the start of a sentence, as in "*The timeout* ranged from 2 s to 5 s". */
  readonly subject: string;
}

/** A metric that a lesson can show, wait for or check. */
export interface LessonMetric {
  readonly unit: Exclude<MetricUnit, '%'> | 'bytes';
  readonly english: LessonTexts;
  /** The name that stored lessons have for it. Under that name, a duration is in microseconds. */
  readonly olderLessonName?: string;
  /** Returns null while the value is unknown. */
  readonly read: (facts: RunFacts) => number | null;
}

/** Reads a value that a probe has measured. */
export function probed(name: string): ExperimentMetric['of'] {
  return (run) => {
    const value = run.probed?.[name];
    return value === null ? Infinity : (value ?? NaN);
  };
}
