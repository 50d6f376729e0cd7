/** One row of the table of connections, and who uses it. */
import type { Command } from '../server/Command.ts';

/** The owner's kind: decides which functions hear of a connection's replies and its end. */
export const ConnUse = {
  workload: 0,
  refresh: 1,
  console: 2,
  paced: 3,
  bound: 4,
  replay: 5,
  readyCheck: 6,
  sentinel: 7,
  sentinelPubsub: 8,
  /** Clients ask a Sentinel where the master is, listen to it, and try what it named. */
  masterQuestion: 9,
  masterEvents: 10,
  masterProof: 11,
  migrate: 12,
  operator: 13,
  mixed: 14,
} as const;

/** One TCP connection to one endpoint. Rows are reused. */
export interface Connection {
  readonly index: number;
  /** Process that opened it. */
  readonly process: number;
  use: number;
  /** The owner within that kind: a client's number, a console's, … */
  owner: number;
  endpoint: number;
  /** Network socket; -1 = closed. */
  socket: number;
  isTaken: boolean;
  isUp: boolean;
  /** READONLY was sent. */
  isReadOnly: boolean;
  /** Replies to AUTH and to a ready check that have not come yet; they have no tags. */
  setupReplies: number;
  /** Queued commands wait for a ready check. */
  isHeld: boolean;
  /** Tags of commands sent and not answered: `expect[head]` is the next. */
  expect: number[];
  head: number;
  /** Commands for the next write, with their size. */
  batch: Command[];
  batchBytes: number;
  openedUs: number;
  /** Since when the oldest unanswered command, or the connect, waits. */
  waitingSinceUs: number;
}
