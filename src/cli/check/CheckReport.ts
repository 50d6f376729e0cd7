/** The result of `slotscope check`. `--json` prints it as it is. */
import type { Mode } from '../../protocol/deployment.ts';
import type { Directives } from '../../protocol/Directives.ts';
import type { FailureDomain } from '../../protocol/ResilienceReport.ts';
import type { SlotRange } from '../../protocol/RunSetup.ts';
import type { ServerName } from '../../protocol/servers/serverNames.ts';
import type { ExplainedCause, ExplainedRemedy } from '../../sentences/explainWords.ts';

export interface CheckReport extends TwinResults {
  /** Null if the sources describe no deployment, as a log does. */
  readonly deployment: DeploymentFacts | null;
  readonly assumptions: readonly string[];
  /** Observations that need no action, and the files that were skipped. */
  readonly notes: readonly string[];
  /** Opens the twin in the page. Null if there is no twin, or if it is too large for a link. */
  readonly link: string | null;
}

/** What the simulations of the twin have shown. */
export interface TwinResults {
  /** Errors come before warnings. */
  readonly findings: readonly Finding[];
  /** The tested remedies for what is wrong now, best first. */
  readonly remedies: readonly ExplainedRemedy[];
  /** Every failure that has a verdict, worst first. */
  readonly failures: readonly Failure[];
  /** The result of the resilience check in one sentence, or null if there is no twin. */
  readonly verdict: string | null;
}

export type Finding = ExplainedCause;

export interface DeploymentFacts {
  readonly mode: Mode;
  readonly server: ServerName;
  readonly settings: Directives;
  readonly nodes: readonly NodeFacts[];
}

export interface NodeFacts {
  readonly name: string;
  readonly address: string;
  readonly machine: string;
  /** The site's number, counted from 1, or null if no sites were given. */
  readonly site: number | null;
  readonly role: 'master' | 'replica' | 'sentinel';
  readonly slots: readonly SlotRange[];
  readonly isDown: boolean;
}

/** The effect of losing one node, machine or site. */
export interface Failure {
  readonly kind: FailureDomain['kind'];
  readonly title: string;
  readonly nodes: readonly string[];
  readonly isSinglePoint: boolean;
  /** False if the verdict comes from counting nodes. The figures below are then null. */
  readonly isSimulated: boolean;
  /** Null if writes do not resume. */
  readonly downtimeSeconds: number | null;
  readonly lostWrites: number | null;
  /** Acknowledged writes that only the failed nodes have. */
  readonly writesAtRisk: number | null;
}
