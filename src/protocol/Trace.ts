/**
 * The one list that timeline, log, checkers and the "why" sentence read. Facts are codes and numbers,
 * never sentences: the page words them in two languages.
 */
import type { ElectionCause } from './causes/causes.table.ts';
import type { FaultTrace } from './faults/faults.table.ts';
import type { NodeIndex } from './WorldInput.ts';

export type TraceKind =
  // Faults and heals: node = the target; facts are the input's fields. A link fault's node is -1, its facts
  // are fault, ways, from, to (comma-joined indices) and amount; fault.heal: fault (-1 = all).
  | FaultTrace
  | 'node.started' // id
  | 'node.exited'
  | 'node.filesGiven' // files (count), bytes: of a real server, with which it starts again
  | 'node.busy' // command, lastsUs: nothing else is answered until it is done
  | 'node.free' // command, lastsUs: a slow script is over, after so long
  | 'node.crashed' // error, command: a fault of our own code, see `process.crash`
  // failure detection (node = the observer)
  | 'node.pfail' // subject, silentMs (since the question without an answer), timeoutMs
  | 'node.pfailCleared' // subject
  | 'node.reported' // subject, reporter, reports, needed
  | 'node.fail' // subject, via: 'quorum' (reports, needed) | 'message' (from)
  | 'node.failCleared' // subject, reason: 'replica' | 'slotless' | 'undo'
  | 'cluster.state' // state: 'ok' | 'fail', reason: 'slots' | 'minority' | 'startup' | 'ok'
  // Sentinel (node = the Sentinel)
  | 'sentinel.event' // event: SentinelEvent, text: as published, subject, master: its name; some have more
  | 'sentinel.script' // path, words
  // election (node = the replica, or the voter)
  | 'failover.blocked' // reason: FailoverBlock, master; keys, ageMs: what the replica has to give
  | 'failover.scheduled' // master, delayMs, rank, offset
  | 'failover.rankRaised' // rank, addedMs
  | 'failover.started' // epoch, needed
  | 'failover.voted' // candidate, epoch
  | 'failover.denied' // candidate, reason: VoteDenial
  | 'failover.voteCounted' // voter, votes, needed
  | 'failover.expired'
  | 'failover.ordered' // by CLUSTER FAILOVER: master, how: 'default' | 'force' | 'takeover'
  | 'failover.paused' // node = the master, which takes no writes for the sake of replica (-1 = of any)
  | 'failover.released' // node = the master, whose clients need not wait any more
  | 'failover.aborted' // node = the master that gave FAILOVER up; reason: 'byHand' | 'timeout' | 'rejected'
  | 'failover.won' // epoch, master (the node replaced), votes
  // configuration (node = who changed its mind)
  | 'role.master'
  | 'role.replica' // master
  | 'slot.migrating' // slot, other: where its keys go
  | 'slot.importing' // slot, other: where they come from
  | 'keys.migrating' // keys (count), address: where MIGRATE is about to send them
  | 'slots.owned' // node = the new owner; from (-1 = nobody), slots (count), ranges: which, as '0-5460,7000'
  | 'slots.taken' // node = who accepts it; from, to, slots (count)
  | 'slots.lostKeys' // keys: deleted because the slot left with keys in it
  | 'epoch.collision' // epoch, other
  | 'epoch.bumped' // epoch
  | 'node.met' // subject
  | 'node.handshakeDone' // subject
  | 'node.handshakeExpired'
  | 'node.forgotten' // subject
  // replication (node = the replica unless said)
  | 'repl.connecting' // master
  | 'repl.lost' // master, reason
  | 'repl.failed' // master, reason: SyncCause; told again only when the reason changes
  | 'repl.psyncSent' // master, replid, offset
  | 'repl.continue' // master, offset, bytes
  | 'repl.fullresync' // master, offset, reason: 'noHistory'|'otherId'|'aheadOfId2'|'beforeBacklog'|'beyondBacklog'|'noBacklog'
  | 'repl.saveStarted' // node = master; replicas, mode
  | 'repl.saveEnded'
  | 'repl.loaded' // keys, bytes, loadUs: since all of it was there
  | 'repl.online' // node = master; replica
  | 'repl.promoted' // replid, replid2, offset, byHand: 0 = by a Sentinel
  | 'aof.dumpIgnored' // keys: it started with a new append-only file, and these stay in its dump
  // clients and data (node = -1 or the node that answered)
  | 'client.redirected' // sampled: only the first of each (kind, node) a second
  | 'client.failing' // shard: first failed operation after success; error: its first word, empty = no answer
  | 'client.recovered' // shard, outageMs
  | 'client.crashed' // error, command: the same of the simulated clients, or of the connections from outside
  | 'write.lost' // shard, writes (count), reason: WriteLossReason
  | 'write.judged'; // acked, kept, lost

/** Why a replica does not stand for election now. */
export type FailoverBlock = 'none' | ElectionCause;

export interface TraceEvent {
  /** Position in the run's list, from 0; never reused within a branch. */
  readonly seq: number;
  readonly atUs: number;
  readonly node: NodeIndex;
  readonly kind: TraceKind;
  /** `seq` of the event that led to this one; -1 = none known. */
  readonly cause: number;
  readonly facts: Readonly<Record<string, number | string>>;
  /**
   * Only in what a page is told of a large run: the node of each further event of this kind about the same thing, within
   * the next half second. They stand nowhere else; `nodesOf` lists them with this one's.
   */
  readonly alike?: readonly NodeIndex[];
}

/** `lastsUs` of a `node.busy` whose end is not known yet: a script's. A `node.free` follows. */
export const UNTIL_FREE_US = Number.MAX_SAFE_INTEGER;
