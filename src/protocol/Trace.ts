/**
 * The trace: the event list that the timeline, the log, the checkers and the headline all read. An
 * event's facts are codes and numbers, never sentences, so the page can describe them in either
 * language.
 */
import type { ElectionCause } from './causes/causes.table.ts';
import type { FaultTrace } from './faults/faults.table.ts';
import type { NodeIndex } from './WorldInput.ts';

export type TraceKind =
  // Faults and heals. `node` is the target, and the facts are the input's fields. For a link fault,
  // `node` is -1 and the facts are fault, ways, from, to (comma-separated indices) and amount.
  // fault.heal has fault (-1 = all).
  | FaultTrace
  | 'node.started' // id
  | 'node.exited'
  | 'node.filesGiven' // files (count), bytes: restarted with a real server's files
  | 'node.busy' // command, lastsUs: the node is blocked until the command ends
  | 'node.free' // command, lastsUs: a slow script ended after this duration
  | 'node.crashed' // error, command: a bug in the simulator, see `process.crash`
  // failure detection (node = the observer)
  | 'node.pfail' // subject, silentMs (since the unanswered ping), timeoutMs
  | 'node.pfailCleared' // subject
  | 'node.reported' // subject, reporter, reports, needed
  | 'node.fail' // subject, via: 'quorum' (reports, needed) | 'message' (from)
  | 'node.failCleared' // subject, reason: 'replica' | 'slotless' | 'undo'
  | 'cluster.state' // state: 'ok' | 'fail', reason: 'slots' | 'minority' | 'startup' | 'ok'
  // Sentinel (node = the Sentinel)
  | 'sentinel.event' // event: SentinelEvent, text: as published, subject, master: its name; sometimes more
  | 'sentinel.script' // path, words
  // election (node = the replica, or the voter)
  | 'failover.blocked' // reason: FailoverBlock, master; keys, ageMs: the replica's data
  | 'failover.scheduled' // master, delayMs, rank, offset
  | 'failover.rankRaised' // rank, addedMs
  | 'failover.started' // epoch, needed
  | 'failover.voted' // candidate, epoch
  | 'failover.denied' // candidate, reason: VoteDenial
  | 'failover.voteCounted' // voter, votes, needed
  | 'failover.expired'
  | 'failover.ordered' // by CLUSTER FAILOVER: master, how: 'default' | 'force' | 'takeover'
  | 'failover.paused' // node = the master, which pauses writes for replica (-1 = any)
  | 'failover.released' // node = the master, whose clients are unpaused
  | 'failover.aborted' // node = the master that aborted FAILOVER; reason: 'byHand' | 'timeout' | 'rejected'
  | 'failover.won' // epoch, master (the node replaced), votes
  // configuration (node = the node whose state or view changed)
  | 'role.master'
  | 'role.replica' // master
  | 'slot.migrating' // slot, other: the target node
  | 'slot.importing' // slot, other: the source node
  | 'keys.migrating' // keys (count), address: the target of MIGRATE
  | 'slots.owned' // node = the new owner; from (-1 = unassigned), slots (count), ranges such as '0-5460,7000'
  | 'slots.taken' // node = the node that accepts the change; from, to, slots (count)
  | 'slots.lostKeys' // keys: deleted because the node lost a slot that still had keys
  | 'epoch.collision' // epoch, other
  | 'epoch.bumped' // epoch
  | 'node.met' // subject
  | 'node.handshakeDone' // subject
  | 'node.handshakeExpired'
  | 'node.forgotten' // subject
  // replication (node = the replica unless noted)
  | 'repl.connecting' // master
  | 'repl.lost' // master, reason
  | 'repl.failed' // master, reason: SyncCause; emitted again only if the reason changes
  | 'repl.psyncSent' // master, replid, offset
  | 'repl.continue' // master, offset, bytes
  | 'repl.fullresync' // master, offset, reason: 'noHistory'|'otherId'|'aheadOfId2'|'beforeBacklog'|'beyondBacklog'|'noBacklog'
  | 'repl.saveStarted' // node = master; replicas, mode
  | 'repl.saveEnded'
  | 'repl.loaded' // keys, bytes, loadUs: time since the transfer completed
  | 'repl.online' // node = master; replica
  | 'repl.promoted' // replid, replid2, offset, byHand: 0 = by a Sentinel
  | 'aof.dumpIgnored' // keys: left in the RDB file, because the node started with a new AOF
  // clients and data (node = -1 or the node that answered)
  | 'client.redirected' // sampled: only the first of each (kind, node) a second
  | 'client.failing' // shard: first failure after a success; error: its first word, empty if no reply
  | 'client.recovered' // shard, outageMs
  | 'client.crashed' // error, command: a simulator bug in the simulated or external clients
  | 'write.lost' // shard, writes (count), reason: WriteLossReason
  | 'write.judged'; // acked, kept, lost

/** Why a replica is not starting an election now. */
export type FailoverBlock = 'none' | ElectionCause;

export interface TraceEvent {
  /** 0-based position in the run's trace. Never reused within a branch. */
  readonly seq: number;
  readonly atUs: number;
  readonly node: NodeIndex;
  readonly kind: TraceKind;
  /** `seq` of the event that caused this one, or -1 if unknown. */
  readonly cause: number;
  readonly facts: Readonly<Record<string, number | string>>;
  /**
   * Set only in the page's trace of a large run: the nodes of the equivalent events (same kind and
   * subject) in the next half second. Those events are not sent separately; `nodesOf` returns their
   * nodes together with this event's.
   */
  readonly alike?: readonly NodeIndex[];
}

/**
 * The `lastsUs` of a `node.busy` event whose duration is not yet known, as for a script. A
 * `node.free` event follows.
 */
export const UNTIL_FREE_US = Number.MAX_SAFE_INTEGER;
