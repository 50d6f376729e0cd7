/**
 * The data format of a challenge: the part of a lesson file that states a goal for the learner to
 * reach freely. See docs/challenges.md.
 */
import type { Claim } from '../../protocol/claims/Claim.ts';
import type { LocalizedText } from '../../protocol/LocalizedText.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';
import type { MetricName } from '../questions/metrics.ts';
import type { LabGoal } from '../../protocol/LabGoals.ts';

export const LEVELS = ['break', 'fix', 'design', 'lab'] as const;
/** Long enough for a failover with a short timeout, or for a replica to start a full sync. */
export const DEFAULT_SETTLES_S = 10;

/** A challenge whose solution is tested when the learner asks for it. */
export type TestedChallenge = ActionChallenge | DesignChallenge;
export type Challenge = TestedChallenge | LabChallenge;

interface Common {
  /** The number of actions, or of changed settings and moved nodes, in a short solution. */
  readonly par: number;
  /** The hints, which the learner requests one at a time. */
  readonly hints: readonly LocalizedText[];
}

/** A challenge that the learner solves with faults and commands in one run. */
export interface ActionChallenge extends Common {
  /** In a `fix` challenge, the page hides the lesson's script, which causes the incident. */
  readonly level: 'break' | 'fix';
  /** Fault types such as `node.kill`, and the first words of commands such as `CONFIG SET`. */
  readonly allows: readonly string[];
  readonly goals: readonly ActionGoal[];
  /** How long the run continues after the check before the goals are evaluated. */
  readonly settlesS?: number;
}

export interface ActionGoal {
  readonly text: LocalizedText;
  /**
   * Timed faults and commands that test the solution, in a run of their own. They begin when the
   * other goals are evaluated, and `isTrue` is evaluated `settlesS` later.
   */
  readonly faults?: readonly string[];
  readonly isTrue: Claim;
  /** Says what is wrong if the goal is missed. By default, the page derives that from `isTrue`. */
  readonly missed?: LocalizedText;
}

/** A challenge that the learner solves by choosing settings and sites, which are tested over many seeds. */
export interface DesignChallenge extends Common {
  readonly level: 'design';
  /** Settings that apply to every design. */
  readonly settings?: string;
  readonly decisions: readonly Decision[];
  /** The names of the nodes that the learner may move to any site of the lesson's `world`. */
  readonly movable?: readonly string[];
  readonly goals: readonly DesignGoal[];
  readonly seeds?: number;
}

export interface Decision {
  readonly text: LocalizedText;
  /** The alternative settings. The deployment starts with the first one. */
  readonly options: readonly string[];
  /** A label for each option. By default, an option is labelled with its settings. */
  readonly labels?: readonly LocalizedText[];
}

/** A limit on a metric of *Many runs*, which must hold with every seed under the given faults. */
export interface DesignGoal {
  readonly text: LocalizedText;
  readonly faults: readonly string[];
  readonly metric: MetricName;
  readonly atMost: number;
}

/** A lab: the learner builds a deployment in the terminal, step by step. See docs/labs.md. */
export interface LabChallenge {
  readonly level: 'lab';
  /** Shell lines that run before the lab opens. */
  readonly prepare?: readonly string[];
  readonly goals: readonly LabStep[];
  /** A lab has no target, and its hints are derived from the state. */
  readonly par?: never;
  readonly hints?: never;
}

export interface LabStep {
  readonly text: LocalizedText;
  /** The explanation below `text`. Backticks mark code. */
  readonly details?: LocalizedText;
  readonly state: LabGoal;
}

/** In a lab, the lines of each step count as one hint. */
export function countHints(challenge: Challenge): number {
  return (challenge.hints ?? challenge.goals).length;
}

/** Everything that is needed, besides the challenge and the seed, to replay a learner's attempt. */
export type Solution = Actions | Design;

export interface Actions {
  /** The learner's faults and commands, in time order. */
  readonly inputs: readonly TimedInput[];
  /** The simulated time at which the learner asked for the check. */
  readonly checkedAtUs: number;
  /** The `labVersion` of the setup, if an earlier engine began this attempt. */
  readonly labVersion?: number;
  /** Marks an attempt outside a lab that an engine before version 12 began. See `engine11Rules.ts`. */
  readonly engine11Rules?: true;
}

export interface Design {
  /** The index of the chosen option of each decision. */
  readonly options: readonly number[];
  /** The site, counted from 0, of each node that the learner has moved, by the node's name. */
  readonly moved?: Readonly<Record<string, number>>;
}
