/**
 * The kinds of events that nearly every node of a cluster has about the same thing, with the facts that name that thing.
 * Their number grows with the square of the nodes: a thousand that lose a site have more than a million.
 */
import type { TraceKind } from './Trace.ts';

export const GROUPED_BY: Readonly<Partial<Record<TraceKind, readonly string[]>>> = {
  'node.pfail': ['subject'],
  'node.pfailCleared': ['subject'],
  'node.reported': ['subject'],
  'node.fail': ['subject', 'via'],
  'node.failCleared': ['subject', 'reason'],
  'node.met': ['subject'],
  'node.handshakeDone': ['subject'],
  'node.forgotten': ['subject'],
  'cluster.state': ['state', 'reason'],
  'failover.voted': ['candidate', 'epoch'],
  'failover.denied': ['candidate', 'reason'],
  // These are all of one node, the candidate.
  'failover.voteCounted': ['node'],
  'slots.taken': ['to', 'from', 'slots'],
};
