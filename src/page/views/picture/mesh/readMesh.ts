/** Builds the mesh's model from one moment of a run. */
import { ProcessState } from '../../../../model/protocol/Frame.ts';
import { readMeters } from '../cards/marks/readMeters.ts';
import { readRing } from '../cards/marks/readRing.ts';
import { CardsMoment, type RunAtMoment } from '../cards/CardsMoment.ts';
import { describeProcess } from '../cards/readBadges.ts';
import { readSentinel } from '../cards/readSentinel.ts';
import { readServerHeader } from '../cards/readServer.ts';
import { stagedNodes } from '../cards/readStaging.ts';
import type { MeshLink, MeshModel, MeshNode } from './MeshModel.ts';
import { findFocusedSuspect } from '../cards/messages/narrowNews.ts';
import { readMeshLinks } from './readMeshLinks.ts';
import { readSides } from './readSides.ts';

/** Returns null until a summary has the engine's `GossipView`. */
export function readMesh(run: RunAtMoment): MeshModel | null {
  const peers = run.summary.gossip?.peers;
  if (peers?.length !== run.summary.nodes.length) return null;
  const moment = new CardsMoment(run);
  const nodes = listMembers(moment).map((node) => readNode(moment, node));
  const sides = readSides(moment, nodes);
  const { links, siteLinks } = readMeshLinks(moment, nodes, peers, sides);
  const meters = readMeters(
    moment,
    nodes.map(({ node }) => node),
  );
  return {
    nodes,
    links,
    sides,
    siteLinks,
    meters,
    pairs: countPairs(nodes, links),
    subject: findFocusedSuspect(moment.summary),
  };
}

/** A node stands with the shard in which it started, so a failover moves none. */
function listMembers(moment: CardsMoment): readonly number[] {
  const { nodes } = moment.summary;
  const isSentinel = (node: number): boolean => moment.factsOf(node).isSentinel;
  const shardOf = (node: number): number =>
    isSentinel(node) ? -2 : (nodes[node]?.originalShard ?? -1);
  const hasSentinels = moment.present.some(isSentinel);
  return stagedNodes(moment)
    .filter((node) => hasSentinels || !moment.isCluster || moment.isClusterNode(node))
    .toSorted((a, b) => shardOf(a) - shardOf(b));
}

function readNode(moment: CardsMoment, node: number): MeshNode {
  const { isSentinel, state } = moment.factsOf(node);
  const { shard, look, role } = (isSentinel ? readSentinel : readServerHeader)(moment, node);
  const ring = readRing(moment, node, true);
  return {
    node,
    name: moment.nameOf(node),
    shard,
    look,
    role,
    // A replica's wait for its master's stream is no part of the mesh.
    ...(ring && moment.timeoutOf(node)?.setting !== 'repl-timeout' && { ring }),
    ...(node === moment.suspect && { isSubject: true }),
    fault: describeProcess(moment, node),
    isSentinel,
    isPaused: state === ProcessState.paused,
    hasEnded: moment.hasEnded(node),
  };
}

function countPairs(nodes: readonly MeshNode[], links: readonly MeshLink[]): MeshModel['pairs'] {
  const hasSentinels = nodes.some(({ isSentinel }) => isSentinel);
  const { length } = nodes.filter((one) => !one.hasEnded && one.isSentinel === hasSentinels);
  const all = (length * (length - 1)) / 2;
  const known = links.filter(({ ends }) => ends.every(({ knows }) => knows)).length;
  return known < all ? { known, all } : null;
}
