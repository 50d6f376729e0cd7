/** Translates a lesson's metrics between their standard names and their older names. */
import { nearestWord, unknownWordError } from '../../base/nearestWord.ts';
import { SECOND_US } from '../../base/timeUnits.ts';
import {
  CLAIM_METRIC_NAMES,
  OLDER_METRIC_NAMES,
  type ClaimMetricName,
} from '../../protocol/claims/metricNames.ts';

interface Bounds {
  readonly atLeast?: number;
  readonly atMost?: number;
}

/** Returns the metric that has this standard or older name. */
export function claimMetricNamed(name: unknown): ClaimMetricName | undefined {
  return CLAIM_METRIC_NAMES.find((one) => one === name || OLDER_METRIC_NAMES[one] === name);
}

/**
 * Suggests an older name only for a typo of that name, because the bounds have that name's unit.
 *
 * @param write returns a name as the file would write it
 */
export function unknownMetricError(name: string, write = (one: string): string => one): string {
  const older = Object.values(OLDER_METRIC_NAMES);
  const isOlder =
    nearestWord(name, CLAIM_METRIC_NAMES) === null && nearestWord(name, older) !== null;
  return unknownWordError('metric', write(name), (isOlder ? older : CLAIM_METRIC_NAMES).map(write));
}

/** Converts the bounds that were written for a metric's older name to the metric's own unit. */
export function fromOlderBounds(metric: ClaimMetricName, bounds: Bounds): Bounds {
  return mapBounds(bounds, (value) => value / olderUnitsIn(metric));
}

/** The inverse of `fromOlderBounds`. The rounding removes the error of its division. */
export function toOlderBounds(metric: ClaimMetricName, bounds: Bounds): Bounds {
  const factor = olderUnitsIn(metric);
  return mapBounds(bounds, (value) =>
    factor === 1 ? value : Number((value * factor).toPrecision(15)),
  );
}

function olderUnitsIn(metric: ClaimMetricName): number {
  if (metric.endsWith('Ms')) return 1_000;
  return metric.endsWith('S') ? SECOND_US : 1;
}

function mapBounds({ atLeast, atMost }: Bounds, convert: (value: number) => number): Bounds {
  return {
    ...(atLeast !== undefined && { atLeast: convert(atLeast) }),
    ...(atMost !== undefined && { atMost: convert(atMost) }),
  };
}
