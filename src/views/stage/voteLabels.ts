/**
 * Labels the voters while a Cluster candidate collects votes: which nodes can vote, which were
 * asked, and which voted yes.
 */
import { beliefAt } from '../../base/Beliefs.ts';
import { nodesOf } from '../../base/nodesOf.ts';
import {
  Belief,
  BELIEF_MASK,
  ElectionPhase,
  ENDED,
  NodeField,
  NodeRole,
} from '../../protocol/Frame.ts';
import { field, type Label, type Scene } from './Scene.ts';
import type { Labels } from './watchLabels.ts';

const NONE: Labels = new Map();

export function voteLabels(scene: Scene): Labels {
  if (!scene.isCluster || !scene.hasSinglePackets || scene.seenBy >= 0) return NONE;
  const candidate = scene.layout.places.find(
    ({ index }) => field(scene, index, NodeField.election) === ElectionPhase.votes,
  );
  if (candidate === undefined) return NONE;
  const voters = votersFor(scene, candidate.index);
  const isConcerned = (node: number): boolean =>
    node === candidate.index || isReplacedAlive(scene, candidate.index, node);
  return new Map(
    scene.layout.places.flatMap(({ index }) =>
      isConcerned(index) ? [] : [[index, [labelOf(scene, index, voters)]] as const],
    ),
  );
}

/**
 * Whether a node is the candidate's master and is still running although it is marked FAIL. Such a
 * master does not vote for its own replacement, so its state is the more useful label. In a manual
 * failover, the master is not marked FAIL and does vote.
 */
function isReplacedAlive(scene: Scene, candidate: number, node: number): boolean {
  const { frame, nodeCount } = scene;
  const belief = beliefAt(frame.beliefs, nodeCount, candidate, node) & BELIEF_MASK;
  const isReplaced = field(scene, candidate, NodeField.master) === node && belief === Belief.fail;
  return isReplaced && !ENDED.includes(field(scene, node, NodeField.state));
}

function labelOf(scene: Scene, node: number, voters: ReadonlySet<number>): Label {
  const { translate } = scene.words;
  const isMaster = field(scene, node, NodeField.role) === NodeRole.master;
  if (!isMaster || field(scene, node, NodeField.slots) === 0)
    return { text: translate('stage.vote_none'), tone: 'ink-2' };
  if (ENDED.includes(field(scene, node, NodeField.state)))
    return {
      text: translate('stage.vote_dead'),
      short: translate('stage.state_down'),
      tone: 'failed',
    };
  if (voters.has(node)) return { text: translate('stage.vote_yes'), tone: 'vote', isStrong: true };
  return { text: translate('stage.vote_asked'), tone: 'ink' };
}

/** Returns the nodes that have voted for the candidate in the current election. */
function votersFor(scene: Scene, candidate: number): ReadonlySet<number> {
  const events = scene.events();
  const began = events.findLastIndex(
    ({ kind, node }) => kind === 'failover.started' && node === candidate,
  );
  const votes = events
    .slice(Math.max(0, began))
    .filter(({ kind, facts }) => kind === 'failover.voted' && facts['candidate'] === candidate);
  return new Set(votes.flatMap(nodesOf));
}
