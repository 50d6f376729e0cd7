/**
 * A moment is a point of a run at which a presenter would stop, such as "B is marked FAIL". It comes
 * from the run's inputs and trace events, and is one moment although many nodes reach the same verdict.
 * `playback/host/moments` records them. A moment never changes when its run goes on.
 */
import type { WorldInput } from '../WorldInput.ts';

export const MOMENT_KINDS = [
  /** The start of the run. */
  'start',
  /** A typed command, at the time of its reply. A terminal's line ends when the terminal waits for its user again. */
  'command',
  /** An injected fault or, without `inputs`, a stop or a partition that follows a typed command. */
  'fault',
  /** An input that is not a command, a fault or a heal, such as a new setting or a new node. */
  'change',
  /** The end of a partition, or the restart of a node. */
  'heal',
  /** The first PFAIL or SDOWN. */
  'suspicion',
  /** The first FAIL or ODOWN. */
  'fail',
  /** A replica requests votes, which it may not get, or the Sentinels have elected their leader. */
  'election',
  'promotion',
  /** The clients' writes succeed again, also in the shards that were down only because of the subject. */
  'recovery',
  /** A replica starts a full sync or a partial resync. */
  'sync',
  /** The subject hands over the first of the slots that it migrates to `nodes[1]`. */
  'migration',
  /** Acknowledged writes are lost. */
  'loss',
] as const;

export type MomentKind = (typeof MOMENT_KINDS)[number];

/** Identifies a moment without its time, so that it can be found again under another engine version. */
export interface MomentKey {
  readonly kind: MomentKind;
  /**
   * The name of the node that the moment is about. It is empty if the moment is about no single node.
   * From the suspicion to the recovery and the loss, it is the failed master, so that the key stays the
   * same if another replica wins.
   */
  readonly subject: string;
  /** Counts the moments of a branch that have this kind and this subject, from 1. */
  readonly nth: number;
}

export interface Moment extends MomentKey {
  /**
   * The kind in the moment's key, if it is not `kind`. An action that contains a fault is a fault, but
   * its key has the kind of its first input, because stored lessons count their moments in that way.
   */
  readonly keyKind?: MomentKind;
  /** The earliest time at which the picture shows the moment. */
  readonly atUs: number;
  /**
   * The names of the nodes that take part, beginning with the subject. The second one is the observer
   * of a suspicion or a FAIL, the candidate or the Sentinel leader of an election, the successor in a
   * promotion or a recovery, and the master in a sync. A partition lists its `from` side.
   */
  readonly nodes: readonly string[];
  /** The inputs of a command, a fault, a change or a heal. One action of the user is one moment. */
  readonly inputs?: readonly WorldInput[];
  /** The inputs of each type with their own nodes, if the action has several types. */
  readonly parts?: readonly MomentPart[];
  /** The last console command of the action, without its passwords. */
  readonly line?: string;
  /** The reply to that command, as redis-cli prints it, without passwords. */
  readonly reply?: string;
  /**
   * The master that an election, a promotion or a recovery replaces, or that a replica syncs with. It is
   * absent if a promoted node replaces no master, or if the clients recover on the same master.
   */
  readonly master?: string;
  /** The number of lost writes, or of migrated slots. */
  readonly count?: number;
  /** The length of the outage that a recovery ends. */
  readonly outageUs?: number;
  /** The instance of the clients that a recovery is about. Absent if there is only one. */
  readonly instance?: number;
  /**
   * `sentinel` marks a step of a Sentinel failover, and `full` and `partial` are the kinds of sync.
   * `pause` and `partition` describe a fault or a heal that has no `inputs`.
   */
  readonly detail?: 'sentinel' | 'full' | 'partial' | 'pause' | 'partition';
}

export type MomentPart = Pick<Moment, 'kind' | 'nodes' | 'inputs'>;

type Keyed = MomentKey & Pick<Moment, 'keyKind'>;

export function keyOfMoment({ kind, keyKind = kind, subject, nth }: Keyed): MomentKey {
  return { kind: keyKind, subject, nth };
}

export function isSameMoment(one: Keyed, other: Keyed): boolean {
  const isSameKind = (one.keyKind ?? one.kind) === (other.keyKind ?? other.kind);
  return isSameKind && one.subject === other.subject && one.nth === other.nth;
}
