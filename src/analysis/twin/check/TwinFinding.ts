/** A finding as data. `sentences/check` puts it into words when it is printed. */
import type { CurrentProblem } from '../../runs/headline/currentProblems.ts';
import type {
  DomainFailure,
  DomainFailureResult,
  Fix,
} from '../../../model/protocol/ResilienceReport.ts';
import type { RestartCause, RestartResult } from '../../../model/protocol/RestartReport.ts';
import type { Topology } from '../deployment/Workload.ts';
import type { Fact, GuessCondition } from '../texts/TextReading.ts';
import type { RestartAdvice } from './restartAdvice.ts';
import type { SinglePoint } from './singlePoints.ts';
import type { TestedFix } from './TestedFix.ts';

export type Severity = NonNullable<Fact['severity']>;

export interface FindingSite {
  /** The name of the deployment, or null if the finding belongs to none. */
  readonly deployment: string | null;
  /** A file, or the address of a running server, which has no line. */
  readonly file: string;
  readonly line: number | null;
}

export interface DeploymentSite extends FindingSite {
  readonly deployment: string;
}

export interface TwinFinding extends FindingSite {
  /** The kind of finding, in camel case. */
  readonly code: string;
  readonly subject: string | null;
  readonly severity: Severity;
  readonly evidence: Evidence;
  /** The further lines of `file` that the finding is about. */
  readonly otherLines?: readonly number[];
  /** A tested edit of the user's files. It replaces the general advice for the evidence. */
  readonly tested?: TestedFix | null | undefined;
  readonly condition?: GuessCondition;
}

/** The parameters of a finding. */
export type Evidence =
  /** `sources` are the texts or servers that show the fact, if it has no place in a file. */
  | { readonly kind: 'fact'; readonly fact: Fact; readonly sources?: readonly string[] }
  /** The counts that the sources do not give, and the advice on what to provide. */
  | { readonly kind: 'guesses'; readonly facts: readonly Fact[]; readonly advice: Fact }
  /** A problem that the twin has now. Null means that writes fail for an unknown reason. */
  | { readonly kind: 'current'; readonly problem: CurrentProblem | null }
  | SinglePointEvidence
  | {
      readonly kind: 'placement';
      readonly topology: Topology;
      /** The first node of each pod that may share the machine or the zone. */
      readonly pods: readonly number[];
      /** The key of the user's files that could keep the pods apart. */
      readonly key: string | null;
      readonly failure: DomainFailure;
    }
  | {
      readonly kind: 'slowFailover';
      readonly failure: DomainFailureResult;
      readonly limitUs: number;
      readonly directive: string;
    }
  /** `others` counts the further failures after which clients still get errors. */
  | {
      readonly kind: 'clientErrors';
      readonly failure: DomainFailureResult;
      readonly others: number;
    }
  | {
      readonly kind: 'harmfulRestart';
      readonly cause: RestartCause;
      readonly workload: string;
      /** Null if the cause follows from the settings, and no restart was simulated. */
      readonly result: RestartResult | null;
      /** The number of further restarts with this cause. */
      readonly others: number;
      readonly advice: RestartAdvice;
      /** The setting without which the same restart did no harm. */
      readonly reason?: Fact | undefined;
    }
  | { readonly kind: 'slowRestart'; readonly result: RestartResult; readonly limitUs: number }
  | { readonly kind: 'unfinishedRestart'; readonly result: RestartResult }
  /** These refer to the deployment's `UpgradeResult`. */
  | { readonly kind: 'upgradeVerdict' | 'upgradeCaveat' }
  | { readonly kind: 'upgradeRollout'; readonly fact: Fact }
  | { readonly kind: 'slowUpgrade'; readonly outageUs: number; readonly limitUs: number };

export interface SinglePointEvidence {
  readonly kind: 'singlePoint';
  readonly point: SinglePoint;
  /** The changes of the twin that remove the single point of failure. */
  readonly fix: Fix | null;
  /** Advice for the user's files, which replaces `fix`. */
  readonly advice?: Fact | undefined;
  /** Why writes do not resume although enough nodes remain: the twin's problems, or a line in the files. */
  readonly problems?: readonly CurrentProblem[];
  readonly reason?: Fact | undefined;
}
