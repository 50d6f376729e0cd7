/** The figures of one second that the timeline's load tracks draw. */
import { countFailures } from '../../../model/protocol/metrics/requestShares.ts';
import type { ClientSecond } from '../../../model/protocol/ClientsSummary.ts';

export interface LoadSecond {
  readonly served: number;
  /** The requests that timed out, found a full queue or got an error. */
  readonly failed: number;
  /** NaN if no request has a latency. */
  readonly latencyP99Us: number;
}

export function loadOfSecond({ traffic, ok, errors, latencyP99Us }: ClientSecond): LoadSecond {
  return {
    served: traffic?.served ?? ok,
    failed: traffic ? countFailures(traffic) : errors,
    latencyP99Us: (traffic?.latencyP99Us ?? latencyP99Us) || Number.NaN,
  };
}
