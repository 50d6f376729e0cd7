/**
 * A lesson as data: a world, and steps that each wait for something to happen in it. Nothing in it is code, so a file that
 * somebody wrote is as good as those that come with the page; docs/lessons.md tells how.
 */
import type { CountedSetup, SentinelCounts } from '../../protocol/CountedSetup.ts';
import type { Claim } from '../../protocol/claims/Claim.ts';

export interface Said {
  readonly en: string;
  readonly zh: string;
}

/** The lesson's deployment, where it differs from the page's own cluster. */
export interface LessonWorld {
  /** A name that `modeNamed` knows, such as `plain` (without Cluster) or `watched` (by Sentinels). Absent = a cluster. */
  readonly kind?: string;
  readonly masters?: number;
  /** Replicas of each master. */
  readonly replicas?: number;
  /** Further nodes without slots. */
  readonly emptyNodes?: number;
  /** Every node alone at the start. */
  readonly strangers?: boolean;
  /** The cluster has run for an hour. Absent: all nodes boot at once, which takes hundreds of them long. */
  readonly settled?: boolean;
  /** Racks or data centres, 1 ms apart: masters go round them, and each replica stands one further. */
  readonly sites?: number;
  readonly sentinels?: Partial<SentinelCounts>;
  readonly config?: CountedSetup['config'];
  readonly workload?: Partial<CountedSetup['workload']>;
  readonly network?: Partial<CountedSetup['network']>;
}

/** A question to which people answer before they see the outcome. */
export interface Bet {
  readonly asks: Said;
  readonly options: readonly Option[];
}

export interface Option {
  readonly says: Said;
  /** The run decides, never the author. */
  readonly isTrue: Claim;
}

/** An action that the learner may do; the world stands still until it is done. */
export interface Act {
  readonly says: Said;
  /** Faults or commands without a time, such as `kill A` or `A> GET user:1`. */
  readonly does?: readonly string[];
  /** The run begins anew with these changes, and comes to the same moment. */
  readonly world?: LessonWorld;
  /** Faults that then happen by themselves, with the second before each: `9.5 resume A`. */
  readonly script?: readonly string[];
  /** Leads to the goal: "Show me" does it. */
  readonly solves?: true;
}

export interface Step {
  /** The event that must have happened before it is said; the way there is played. Absent = it is said at once. */
  readonly waits?: Claim;
  /** If it has not happened after so many virtual seconds, `orElse` is said instead. */
  readonly waitsS?: number;
  /** The way there takes no longer than 8 s on screen: it has been seen before. */
  readonly quickly?: true;
  /** It has the number of the step before it: addresses of later steps stay when it is added. */
  readonly joins?: true;
  /** Figures in braces are read from the run: `{outage}`. */
  readonly says: Said;
  readonly orElse?: Said;
  readonly bet?: Bet;
  /** The bet before is decided here. */
  readonly reveals?: true;
  readonly acts?: readonly Act[];
  /** The goal of a line that the learner types, in words: it is reached by what the next step waits for. */
  readonly task?: Said;
  /** First back to the opening moment; the list is what then happens by itself. */
  readonly again?: readonly string[];
  /** With `again`: in another world than before. */
  readonly world?: LessonWorld;
  /** A panel that shows beside the nodes; `timeout` is a slider with what the node timeout costs. */
  readonly look?:
    | 'console'
    | 'slots'
    | 'clients'
    | 'replication'
    | 'sentinels'
    | 'disk'
    | 'timeout';
}

export interface Lesson {
  /** Its address behind `#`: small letters and hyphens. */
  readonly name: string;
  readonly title: Said;
  readonly world: LessonWorld;
  /** Faults that happen by themselves: `15.5 restart A`. */
  readonly script?: readonly string[];
  /** Virtual second at which it opens, standing still. */
  readonly opensAtS: number;
  readonly steps: readonly Step[];
  /** The sentence to take home. */
  readonly knows?: Said;
  /** Holds at the end if the acts that solve were chosen. */
  readonly goal: Claim;
  /** The claim that comes true within 30 virtual seconds if nobody does anything. */
  readonly idle: Claim;
}

export interface Course {
  readonly name: string;
  readonly title: Said;
  readonly lessons: readonly Lesson[];
}
