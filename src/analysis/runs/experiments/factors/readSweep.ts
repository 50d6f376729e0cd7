/** Arranges an experiment's finished runs by its factors or choices, for the plot and for the findings. */
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import { factorsOf } from '../../../../model/formats/questions/factors.ts';
import {
  distributionOf,
  METRICS,
  type Distribution,
  type MetricName,
} from '../../../../model/formats/questions/metrics.ts';
import type { Factor } from '../../../../model/formats/questions/Question.ts';
import { amountOf } from '../../../../model/formats/settings/amountOf.ts';
import { OUTAGE_PARTS, type OutageParts } from '../../../../model/protocol/Measuring.ts';
import { comparableRecordings } from '../comparableRecordings.ts';
import type { ManyRuns, PlayedRun } from '../ManyRuns.ts';
import { checkRequirements } from '../requirements.ts';

/** One value of a factor. */
export interface Level {
  /** The value as it was typed. It can be a password, so show it with `describeLevel`. */
  readonly value: string;
  /** The value in the setting's own unit, or NaN if the factor is not numeric. */
  readonly amount: number;
}

export interface SweepFactor {
  /** Empty if the experiment has no factors. Each level is then the text of one choice. */
  readonly setting: string;
  readonly isNumeric: boolean;
  /** Numeric values are in ascending order, and other values in the order of the question. */
  readonly levels: readonly Level[];
}

/** The runs of one combination. Its level is that of the first factor. */
export interface SweepPoint extends Level {
  readonly choice: number;
  /** The text of that choice. */
  readonly settings: string;
  /** False if the runs are invalid, for example because their fault was refused. */
  readonly isValid: boolean;
  readonly runs: readonly PlayedRun[];
  /** The metric of each run. Infinity is an outage without recovery, and NaN is unknown. */
  readonly values: readonly number[];
  readonly distribution: Distribution;
  /** The outages of real servers in seconds, if they were recorded under the same conditions. */
  readonly recorded: readonly number[];
  /** The mean of each part of the outage in seconds, over the runs that recovered, or null. */
  readonly meanPhases: OutageParts | null;
}

export interface SweepSeries {
  /** The value of the second factor, or null if there is only one factor. */
  readonly level: Level | null;
  readonly points: readonly SweepPoint[];
}

export interface Sweep {
  readonly metric: MetricName;
  readonly inCase: number;
  readonly factors: readonly [SweepFactor] | readonly [SweepFactor, SweepFactor];
  readonly series: readonly SweepSeries[];
}

export function readSweep(many: ManyRuns, inCase: number, metric: MetricName): Sweep {
  const [across = { setting: '', values: many.question.choices }, within] = factorsOf(
    many.question,
  );
  const first = orderLevels(across);
  const second = within && orderLevels(within);
  const { invalid } = checkRequirements(many);
  const series = (second?.levels ?? [null]).map((level) => {
    const row = level === null ? 0 : (within?.values.indexOf(level.value) ?? 0);
    const points = first.levels.map(({ value, amount }, at): SweepPoint => {
      const choice =
        row * across.values.length + (first.isNumeric ? across.values.indexOf(value) : at);
      const isValid = !invalid.includes(choice);
      const settings = many.question.choices[choice] ?? '';
      return {
        value,
        amount,
        choice,
        settings,
        isValid,
        ...readRuns(many, choice, inCase, metric),
      };
    });
    return { level, points };
  });
  return { metric, inCase, factors: second ? [first, second] : [first], series };
}

function orderLevels({ setting, values }: Factor): SweepFactor {
  const levels = values.map((value) => ({ value, amount: amountOf(setting, value) }));
  return levels.every(({ amount }) => Number.isFinite(amount))
    ? { setting, isNumeric: true, levels: levels.toSorted((a, b) => a.amount - b.amount) }
    : { setting, isNumeric: false, levels: values.map((value) => ({ value, amount: NaN })) };
}

function readRuns(
  many: ManyRuns,
  choice: number,
  inCase: number,
  metric: MetricName,
): Omit<SweepPoint, keyof Level | 'choice' | 'settings' | 'isValid'> {
  const runs = many.played(choice, inCase);
  const values = runs.map(({ metrics }) => METRICS[metric].of(metrics));
  const read = many.choices[choice];
  const isOutage = metric === 'longestOutageS';
  const isRecorded = isOutage && read !== undefined && !read.replicationDelayUs;
  return {
    runs,
    values,
    distribution: distributionOf(values),
    recorded: isRecorded ? comparableRecordings(read.setup, read.cases[inCase] ?? []) : [],
    meanPhases: isOutage ? meanPhasesOf(runs) : null,
  };
}

function meanPhasesOf(runs: readonly PlayedRun[]): OutageParts | null {
  const all = runs.flatMap(({ metrics }) =>
    metrics.isFailing ? [] : (metrics.outagePartsUs ?? []),
  );
  if (all.length === 0) return null;
  const means = OUTAGE_PARTS.map((part) => {
    const sumUs = all.reduce((sum, parts) => sum + parts[part], 0);
    return [part, sumUs / all.length / SECOND_US];
  });
  return Object.fromEntries(means) as OutageParts;
}
