/**
 * Identifies each sentence that the UI's status headline can show. `tools/sentences/headlineChecks.ts`
 * checks that each sentence is true when it is shown.
 */
import type { MoveTopic } from './moveHeadline.ts';
import type { SentinelCode } from './sentinelHeadline.ts';

export type HeadlineCode =
  | SentinelCode
  | MoveTopic['code']
  | 'deadUnnoticed'
  | 'cutUnnoticed'
  | 'silentUnnoticed'
  | 'suspected'
  | 'suspectedBusy'
  | 'failed'
  | 'delay'
  | 'votes'
  | 'votesRefused'
  | 'blocked'
  | 'neverSynced'
  | 'noMajority'
  | 'apart'
  | 'noReplica'
  | 'alone'
  | 'returned'
  | 'won'
  | 'replaced'
  | 'split'
  | 'minority'
  | 'emptied'
  | 'rejoined'
  | 'whole'
  | 'misdirected'
  | 'slotless'
  | 'slotsLost'
  | 'replicaDown'
  | 'replicaGone'
  | 'serverDown'
  | 'downWithReplica'
  | 'downWithoutReplica'
  | 'slotlessDown'
  | 'sentinelDown'
  | 'sentinelGone'
  | 'sentinelsFew'
  | 'linkCut'
  | 'linkSlow'
  | 'linkLossy'
  | 'outOfSync'
  | 'refusesWrites'
  | 'wronglyFailed'
  | 'timeoutTooShort'
  | 'notServed'
  | 'dissolved'
  | 'merged'
  // Headlines for problems that can exist although no client has received an error.
  | 'replicationCycle'
  | 'sentinelsDisagree'
  | 'saturated'
  | 'linkDropping'
  | 'busLinkDropping'
  | 'handoverTimedOut'
  // Headlines that are shown while the nodes are still forming a cluster.
  | 'notJoined'
  | 'noSlotsYet'
  | 'unreplicated';
