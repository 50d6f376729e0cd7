/** Counts a Sentinel's agreeing peers and votes, and chooses the master that its card describes. */
import type { PeerView, SentinelView } from '../../../model/protocol/sentinel/SentinelView.ts';
import { voteGauge, type GaugeSegment, type VoteGauge } from './voteGauge.ts';

/**
 * Whether a node's process has actually exited, whether or not a Sentinel has detected that yet.
 */
export type IsGone = (node: number) => boolean;

/**
 * Builds the quorum gauge, which counts the Sentinels that consider the master down according to
 * this Sentinel's latest information.
 */
export function quorumGauge({ isSdown, peers, quorum }: SentinelView, isGone: IsGone): VoteGauge {
  const others = peers.map((peer) => opinion(peer, peer.agrees, isGone));
  return voteGauge([isSdown ? 'yes' : 'open', ...others], quorum);
}

/** Counts the votes for this Sentinel in the current epoch. */
export function majorityGauge(view: SentinelView, isGone: IsGone): VoteGauge {
  const { node, votedFor, voteEpoch, epoch, peers, votesNeeded } = view;
  const own = voteEpoch === epoch ? votedFor : -1;
  const others = peers.map((peer) =>
    peer.votedFor >= 0 && peer.votedFor !== node
      ? 'spent'
      : opinion(peer, peer.votedFor === node, isGone),
  );
  return voteGauge([own === node ? 'yes' : own < 0 ? 'open' : 'spent', ...others], votesNeeded);
}

function opinion({ node, isDown }: PeerView, hasAgreed: boolean, isGone: IsGone): GaugeSegment {
  if (hasAgreed) return 'yes';
  return isDown || node < 0 || isGone(node) ? 'gone' : 'open';
}

/**
 * Chooses which master a Sentinel's gauge describes when the Sentinel monitors several.
 * The order of preference is the master whose failover it started most recently, then the master in
 * the worst state, then the first master.
 */
export function mostUrgentView(
  views: readonly SentinelView[],
  sentinel: number,
): SentinelView | undefined {
  return views
    .filter(({ node }) => node === sentinel)
    .toSorted((a, b) => urgencyOf(b) - urgencyOf(a) || b.stepSinceUs - a.stepSinceUs)[0];
}

function urgencyOf({ step, isOdown, isSdown, silentSinceUs }: SentinelView): number {
  if (step !== 'none') return 4;
  if (isOdown) return 3;
  if (isSdown) return 2;
  return silentSinceUs >= 0 ? 1 : 0;
}
