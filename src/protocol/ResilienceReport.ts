/**
 * The single-failure analysis: the effect of losing each node, machine and site, each tested in a
 * what-if simulation.
 */
import type { WhatIfOutcome } from './Diagnosis.ts';
import type { NodeIndex } from './WorldInput.ts';

/** A failure domain: processes that can fail together. */
export interface FailureDomain {
  /** A `node` is killed; a `machine` or `site` loses power. */
  readonly kind: 'node' | 'machine' | 'site';
  /** The machine's address or the 1-based site number. Empty for a node. */
  readonly name: string;
  readonly nodes: readonly NodeIndex[];
  /** The nodes in this failure domain that are currently masters. */
  readonly masters: readonly NodeIndex[];
}

export interface DomainFailureResult extends WhatIfOutcome {
  readonly place: FailureDomain;
  /** Number of slots that are still unserved at the end. */
  readonly unserved: number;
}

export interface ResilienceReport {
  /**
   * The simulated time at which the failures are injected. It is later than requested if replicas
   * were still syncing.
   */
  readonly atUs: number;
  /**
   * How long each simulated failure was observed. This is chosen to be longer than a failover takes
   * with the configured timeouts.
   */
  readonly watchedUs: number;
  /** False if writes were already failing, in which case nothing was tested. */
  readonly isServed: boolean;
  readonly masters: number;
  /** The results, worst first. */
  readonly risks: readonly DomainFailureResult[];
  /**
   * The total number of failure domains to test, and the number skipped because the cluster is too
   * large.
   */
  readonly toTry: number;
  readonly untried: number;
  readonly isComplete: boolean;
}
