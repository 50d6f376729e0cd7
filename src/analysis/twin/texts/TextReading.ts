/**
 * The information that a pasted text provides about a Redis deployment. Each field is present only
 * if the text provides it.
 */
import type { NodeLine } from './clusterNodes/NodeLine.ts';
import type { ReportedOffset } from './clusterNodes/withOffsets.ts';
import type { ConfFile } from './readRedisConf.ts';
import type { PingOutcome, UnreachableNode } from './reachability/PingOutcome.ts';
import type { TextOrigin } from './originOf.ts';
import type { ReportedAddress } from './topology/ReportedAddress.ts';
import type { TopologyCounts } from './topology/TopologyCounts.ts';
import type { KnownSentinel, ServerGroup } from './topology/ServerGroup.ts';
import type { NodeRelease } from './versions/NodeRelease.ts';

export type KindName =
  | 'clusterNodes'
  | 'clusterCheck'
  | 'clusterSlots'
  | 'clusterInfo'
  | 'conf'
  | 'deployment'
  | 'commandLine'
  | 'refused'
  | 'sentinelAnswer'
  | 'sentinelLog'
  | 'serverLog'
  | 'messages'
  | 'slowlog'
  | 'info'
  | 'probe'
  | 'answer'
  | 'traffic'
  | 'unknown';

/**
 * The data extracted from a pasted text. The UI uses it to open a cluster, set up a new run or
 * replay commands. If the text supports none of these, the UI suggests what to paste instead.
 */
export interface TextContent {
  readonly nodes?: readonly NodeLine[];
  /** Each list of CLUSTER NODES lines in the text. `nodes` has every node of these lists once. */
  readonly lists?: readonly (readonly NodeLine[])[];
  /** The lines in which nodes describe themselves. A node lists only its own open slots. */
  readonly ownLines?: readonly NodeLine[];
  /** Whether the queried server's `masterauth` is not the password of its current or future master. */
  readonly hasStaleLogin?: boolean;
  readonly stream?: ReportedOffset;
  /** Directives for the settings of a new run, or for its Sentinels. */
  readonly confs?: readonly ConfFile[];
  readonly counts?: TopologyCounts;
  /** If absent, the masters, replicas and Sentinels are those that `confs` mention. */
  readonly groups?: readonly ServerGroup[];
  readonly sentinels?: readonly KnownSentinel[];
  /** What the reader had to assume about the deployment. */
  readonly assumptions?: readonly Fact[];
  /** The server that the text comes from, if the text reveals it. */
  readonly origin?: TextOrigin;
  /** The releases of the data servers whose INFO the text has. */
  readonly releases?: readonly NodeRelease[];
  /** Other observations about the pasted text, which the UI shows as sentences. */
  readonly facts?: readonly Fact[];
  readonly probes?: readonly PingOutcome[];
  /** The numbers of the lines from which nothing was understood, such as the prose of a ticket. */
  readonly unreadLines?: readonly number[];
  /** Commands to replay, verbatim. */
  readonly traffic?: string;
}

export interface TextReading extends TextContent {
  readonly kind: KindName;
  /** The address that a prompt or a redis-cli command line in the text shows. */
  readonly address?: ReportedAddress;
}

/** The key of a UI string, with its parameters. */
export interface Fact {
  readonly code: string;
  readonly params: Readonly<Record<string, string | number>>;
  /** Present if the fact reports a problem. */
  readonly severity?: 'error' | 'warning';
  /** The node, key or directive that a problem is about. It becomes part of the finding's ID. */
  readonly subject?: string;
  /** The line that shows the fact. Without `file`, the line is in the text that was read. */
  readonly line?: number;
  readonly file?: string;
  /** Set if the problem is a server or a deployment that was found, but that no twin contains. */
  readonly isUntested?: boolean;
  /** The nodes that could not be reached, if a stopped or frozen node or a partition would explain the problem. */
  readonly suspects?: readonly UnreachableNode[];
  readonly condition?: GuessCondition;
}

/** The guess on which a problem depends. */
export interface GuessCondition {
  readonly guess: Fact;
  /** Whether the problem is an error in the only plausible reading. Its deployment then does not count as tested. */
  readonly isLikelyError: boolean;
}

export interface SourceFacts {
  readonly source: string;
  readonly facts: readonly Fact[];
}

export function fact(code: string, params: Fact['params'] = {}, severity?: Fact['severity']): Fact {
  return { code, params, ...(severity !== undefined && { severity }) };
}

/** Adds a problem's subject and line to a fact, as far as they are known. */
export function about(found: Fact, subject: string | undefined, line?: number): Fact {
  return { ...found, ...(subject && { subject }), ...(line && { line }) };
}
