/** The connections that the picture draws as arrows. */
import { usedShards } from '../../../charts/failover/serviceNow.ts';
import { remainingTransfers } from '../../../charts/slots/slotSegments.ts';
import {
  Belief,
  CLIENT_END,
  FlowField,
  PacketKind,
  type FrameView,
} from '../../../../model/protocol/Frame.ts';
import type { LinkFault } from '../../../../model/protocol/WorldInput.ts';
import {
  areConnected,
  drops,
  faultsOn,
  cutFromInstance,
} from '../../../../model/protocol/network/Reachability.ts';
import type { CardLink } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { say, type Phrase } from './Phrase.ts';
import { requestShareOf } from './readLoad.ts';
import { flaggedBy } from './readOpinion.ts';
import { readRedirect } from './readRedirect.ts';
import { linkOf, pileOfReplica } from './readReplication.ts';
import type { Votes } from './readVotes.ts';
import { lookupLinks, monitorLinks } from './readSentinelLinks.ts';
import { countSlots } from '../../../../model/base/slotIntervals.ts';

/** More arrows of one kind than this would hide the cards. The badges then tell the same. */
const REPORTS_MAX = 6;
const IMPAIRED_LINKS_MAX = 12;
const LABELLED_VOTES_MAX = { cluster: 3, sentinels: 6 };

/** @param faults the network faults that the bands do not show */
export function readLinks(
  moment: CardsMoment,
  nodes: readonly number[],
  votes: Votes,
  faults: readonly LinkFault[],
): readonly CardLink[] {
  const replication = nodes.flatMap((node) => replicationLink(moment, node));
  const isDrawn = ({ from, to }: CardLink): boolean =>
    replication.some((link) => link.from === from && link.to === to);
  const labelledMax = LABELLED_VOTES_MAX[moment.isCluster ? 'cluster' : 'sentinels'];
  const label = votes.size <= labelledMax && { label: say('cards.vote', 'vote') };
  return [
    ...monitorLinks(moment),
    ...lookupLinks(moment),
    ...heartbeatLinks(moment, nodes),
    ...[...impairedLinks(moment, nodes, faults), ...cutLinks(moment, nodes)].filter(
      (link) => !isDrawn(link),
    ),
    ...moment.instances.flatMap((instance) => clientLinks(moment, nodes, instance)),
    ...replication,
    ...(votes.size > 0 || !moment.shows('opinions') ? [] : reportLinks(moment, nodes)),
    ...migrationLinks(moment),
    ...[...votes].map(([from, to]): CardLink => ({
      from,
      to,
      kind: 'vote',
      state: 'up',
      ...label,
    })),
  ];
}

function replicationLink(moment: CardsMoment, node: number): readonly CardLink[] {
  const { master } = moment.factsOf(node);
  if (master < 0 || master === node) return [];
  const isImpaired = faultsOn(moment.network, master, node).length > 0;
  const link = linkOf(moment, node);
  const working = isImpaired ? 'impaired' : 'up';
  const state = link === 'down' ? 'broken' : link === 'connecting' ? link : working;
  const syncShare = link === 'down' ? null : (pileOfReplica(moment, node)?.syncShare ?? null);
  return [
    {
      from: master,
      to: node,
      kind: 'replication',
      state,
      shard: moment.shardOf(node),
      ...(!areConnected(moment.network, master, node, 'data') &&
        state === 'broken' && { isCut: true }),
      ...(syncShare !== null && { syncShare }),
    },
  ];
}

function clientLinks(
  moment: CardsMoment,
  nodes: readonly number[],
  instance: number,
): readonly CardLink[] {
  if (moment.isInstancePoweredOff(instance)) return [];
  const { summary, network, load, instances } = moment;
  const { application, clients } = summary;
  const isIdle = application !== undefined && clients.clients === 0;
  const cached = clients.maps?.[instance]?.map(({ node }) => node);
  const used = clients.instances?.[instance]?.nodes ?? (isIdle ? [] : listTargets(moment, nodes));
  // A client with a slot map reaches a new master only once its map names that node.
  const isUnknown = (node: number): boolean =>
    cached !== undefined && moment.owners.has(node) && !cached.includes(node);
  const targets = new Set([
    ...(isIdle ? [] : (cached ?? [])),
    ...used.filter((node) => !isUnknown(node)),
    ...(application?.instances[instance]?.nodes ?? []),
  ]);
  const working = moment.isInstancePaused(instance) ? 'connecting' : 'up';
  return nodes
    .filter((node) => targets.has(node))
    .map((to) => ({
      from: moment.endOfInstance(instance),
      to,
      kind: 'client',
      shard: moment.shardOf(to),
      state:
        moment.hasEnded(to) || cutFromInstance(network, instance).includes(to) ? 'broken' : working,
      ...(cutFromInstance(network, instance).includes(to) && { isCut: true }),
      ...(load && { share: requestShareOf(load, to) / instances.length }),
    }));
}

/** The clients connect to each shard's master, and to any other server that they send to. */
function listTargets(moment: CardsMoment, nodes: readonly number[]): readonly number[] {
  const { summary, owners } = moment;
  const named = summary.clients.masters.map(({ node }) => node);
  const used = usedShards(summary);
  const isTarget = (node: number): boolean => {
    if (named.includes(node)) return true;
    if (!moment.factsOf(node).isMaster)
      return summary.load.nodes.some((one) => one.node === node && one.readsPerSecond > 0);
    if (moment.isCluster ? owners.has(node) : named.length === 0 && !moment.isReplaced(node))
      return moment.isCluster || used.has(moment.shardOf(node));
    return (
      moment.isRunning(node) && rateOf(moment.run.frame, CLIENT_END, node, PacketKind.request) > 0
    );
  };
  return nodes.filter(isTarget);
}

/** The messages of one kind that one end sent to the other in the last full second. */
export function rateOf({ flows }: FrameView, from: number, to: number, kind: number): number {
  for (let at = 0; at < flows.length; at += FlowField.size) {
    const hasEnds = flows[at + FlowField.from] === from && flows[at + FlowField.to] === to;
    if (hasEnds && flows[at + FlowField.kind] === kind) return flows[at + FlowField.perSecond] ?? 0;
  }
  return 0;
}

/** Each running master exchanges heartbeats with all others. The picture draws those with the next lane's. */
function heartbeatLinks(moment: CardsMoment, nodes: readonly number[]): readonly CardLink[] {
  const masters = nodes
    .filter((node) => moment.owners.has(node) && moment.isRunning(node))
    .toSorted((a, b) => moment.shardOf(a) - moment.shardOf(b));
  return masters.flatMap((from, at): readonly CardLink[] => {
    const to = masters[at + 1];
    const isLinked =
      to !== undefined &&
      areConnected(moment.network, from, to, 'bus') &&
      flaggedBy(moment, from, Belief.fine).includes(to);
    return isLinked ? [{ from, to, kind: 'heartbeat', state: 'up' }] : [];
  });
}

/** The links on which a voter's suspicion of a master reaches the other voters. */
function reportLinks(moment: CardsMoment, nodes: readonly number[]): readonly CardLink[] {
  const { owners, sentinels, network, isCluster } = moment;
  const voters = nodes.filter(
    (node) => moment.isRunning(node) && (owners.has(node) || moment.factsOf(node).isSentinel),
  );
  const suspects = (node: number): boolean =>
    isCluster
      ? flaggedBy(moment, node, Belief.pfail).some((peer) => owners.has(peer))
      : sentinels.some((view) => view.node === node && view.isSdown && !view.isOdown);
  const links = voters
    .filter(suspects)
    .flatMap((from) =>
      voters
        .filter((to) => to !== from && !drops(network, from, to, isCluster ? 'bus' : 'data'))
        .map((to): CardLink => ({ from, to, kind: 'report', state: 'up' })),
    );
  return links.length > REPORTS_MAX ? [] : links;
}

/** One arrow for each direction that has latency or packet loss. If there are many, only those between voters. */
function impairedLinks(
  moment: CardsMoment,
  nodes: readonly number[],
  faults: readonly LinkFault[],
): readonly CardLink[] {
  const { isCluster, network, owners } = moment;
  // Outside Cluster, two servers have no connection other than a replication link.
  const isConnected = (a: number, b: number): boolean =>
    isCluster ||
    [a, b].some((node) => moment.factsOf(node).isSentinel) ||
    moment.factsOf(a).master === b;
  const alive = faults.length === 0 ? [] : nodes.filter((node) => !moment.hasEnded(node));
  const links = alive.flatMap((from) =>
    alive.flatMap((to): readonly CardLink[] => {
      const isImpaired = faultsOn({ faults }, from, to).some(({ kind }) => kind !== 'cut');
      if (!isImpaired || !isConnected(from, to)) return [];
      const isCut = drops(network, from, to, 'bus') || drops(network, from, to, 'data');
      return isCut ? [] : [{ from, to, kind: 'peer', state: 'impaired' }];
    }),
  );
  const weight = ({ from, to }: CardLink): number =>
    [from, to].filter((node) => owners.has(node) || (!isCluster && moment.factsOf(node).isMaster))
      .length;
  if (links.length <= IMPAIRED_LINKS_MAX) return links;
  const heaviest = Math.max(...links.map(weight));
  return links.filter((link) => weight(link) === heaviest).slice(0, IMPAIRED_LINKS_MAX);
}

/** One arrow for each direction in which a cut that makes no sides drops the packets between two voters. */
function cutLinks(moment: CardsMoment, nodes: readonly number[]): readonly CardLink[] {
  const { network, owners, isCluster } = moment;
  const voters = nodes.filter((node) => owners.has(node) || moment.factsOf(node).isSentinel);
  const links = voters.flatMap((from) =>
    voters
      .filter((to) => from !== to && drops(network, from, to, isCluster ? 'bus' : 'data'))
      .filter((to) => !network.sides.some((side) => side.includes(from) !== side.includes(to)))
      .map((to): CardLink => ({ from, to, kind: 'peer', state: 'broken', isCut: true })),
  );
  return links.length > REPORTS_MAX ? [] : links;
}

function migrationLinks(moment: CardsMoment): readonly CardLink[] {
  const { operators, openSlots, atomicMigrations = [] } = moment.summary;
  const job = operators.findLast(({ state }) => state !== 'ended');
  const [next] = remainingTransfers(job?.transfers ?? [], job?.done ?? 0);
  const link = (from: number, to: number, label: Phrase): CardLink => ({
    from,
    to,
    kind: 'migration',
    state: 'up',
    label,
  });
  const atomic = atomicMigrations.flatMap(
    ({ transfers: [one], cancel, sourceKeys, targetKeys }) => {
      const keys = { done: Math.min(targetKeys, sourceKeys), all: sourceKeys };
      return one && cancel
        ? link(one.source, one.target, say('cards.keysMoved', 'strong', keys))
        : [];
    },
  );
  const open = openSlots.slice(0, 1).flatMap(({ slot, sides }) => {
    const source = sides.find(({ state }) => state === 'migrating');
    const done = sides.find(({ node }) => node === source?.other)?.keyCount ?? 0;
    const keys = { slot, done, all: done + (source?.keyCount ?? 0) };
    if (source === undefined || source.other < 0 || (keys.all === 0 && next)) return [];
    return link(source.node, source.other, say('cards.keysOfSlot', 'strong', keys));
  });
  const slots = { done: job?.done, all: countSlots(job?.transfers ?? []) };
  // Outside a lesson, the headline counts the slots. A second count would lag behind it while the run plays.
  const label = moment.isStaged
    ? say('cards.slotsMoved', 'strong', slots)
    : say('cards.slotsMoving', 'strong');
  const planned = next ? [link(next.source, next.target, label)] : [];
  const links = [atomic, open, planned].find(({ length }) => length > 0) ?? [];
  return links.length === 0
    ? []
    : [...links, ...(moment.instances.length > 1 ? [] : readRedirect(moment))];
}
