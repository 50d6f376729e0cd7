/** The facts that a text gives about a Redis deployment. Each part is there where the text has it. */
import type { Mode } from '../../protocol/deployment.ts';
import type { BadLine, NodeLine } from './clusterNodes/NodeLine.ts';
import type { ToldStream } from './clusterNodes/withOffsets.ts';
import type { ConfFile } from './readRedisConf.ts';

export type KindName =
  | 'clusterNodes'
  | 'clusterCheck'
  | 'clusterSlots'
  | 'clusterInfo'
  | 'conf'
  | 'deployment'
  | 'commandLine'
  | 'sentinelAnswer'
  | 'sentinelLog'
  | 'serverLog'
  | 'slowlog'
  | 'info'
  | 'answer'
  | 'traffic'
  | 'unknown';

/**
 * The page's use of a text: opens a cluster, sets up a new run, replays it; of the rest it says what to bring instead.
 */
export interface Findings {
  readonly nodes?: readonly NodeLine[];
  readonly stream?: ToldStream;
  /** A line of CLUSTER NODES that cannot be read. */
  readonly badLine?: BadLine;
  /** Directives for the settings of a new run, or for its Sentinels. */
  readonly confs?: readonly ConfFile[];
  readonly counts?: Counts;
  /** Its other facts, in sentences. */
  readonly facts?: readonly Fact[];
  /** Commands to replay, as they stand there. */
  readonly traffic?: string;
}

export interface TextReading extends Findings {
  readonly kind: KindName;
}

/** How many servers it names, and who replaces a master among them. */
export interface Counts {
  readonly mode: Mode;
  readonly masters?: number;
  /** Replicas of each master. */
  readonly replicas?: number;
  readonly sentinels?: number;
}

/** A sentence among the page's strings, with what is filled in. */
export interface Fact {
  readonly code: string;
  readonly params: Readonly<Record<string, string | number>>;
}
