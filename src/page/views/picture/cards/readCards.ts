/** Builds the picture's model from one moment of a run. */
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import type { LinkFault } from '../../../../model/protocol/WorldInput.ts';
import type { Site } from '../../../store/sites.ts';
import {
  faultsBesides,
  onlySideOf,
  type NodeGroup,
} from '../../../../model/protocol/network/Reachability.ts';
import { containerAround } from '../../../store/lab/labMachines.ts';
import { Rank, type Card, type CardsModel } from './CardsModel.ts';
import { CardsMoment, type RunAtMoment } from './CardsMoment.ts';
import { say, type Ranked } from './Phrase.ts';
import { commonBadges, toRankedPhrases } from './readBadges.ts';
import { readBands } from './readBands.ts';
import { readBar } from './readBar.ts';
import { readCuts } from './readCuts.ts';
import { readLinks } from './readLinks.ts';
import { readLoad } from './readLoad.ts';
import { readSentinel } from './readSentinel.ts';
import { isBetweenSites, listSites } from './readSites.ts';
import { readServer } from './readServer.ts';
import { consoleLink, readStaging, stagedNodes } from './readStaging.ts';
import { readVotes, type Votes } from './readVotes.ts';
import { NO_CLIENTS, readClients } from './readClients.ts';
import { readCommandLinks, readKeySlot } from './readCommand.ts';
import { readLanes } from './readLanes.ts';
import { readMeters } from './marks/readMeters.ts';
import { readPiles, showsPiles } from './marks/readPiles.ts';
import { isActing, readRing } from './marks/readRing.ts';
import { countCardLines } from './readData.ts';
import { followedNodes } from './followedNodes.ts';

/** If the run has too many nodes for cards, only the shard that last needed attention gets them. */
export function readCards(run: RunAtMoment): CardsModel {
  const moment = new CardsMoment(run);
  const { summary, network } = moment;
  const wanted = stagedNodes(moment);
  const isOneShard = isLargeCluster(wanted.length);
  const nodes = isOneShard ? followedNodes(moment) : wanted;
  // The drawing of a large cluster shows its sites.
  const sites = isOneShard ? [] : listSites(moment);
  const bands = readBands(moment, nodes, sites);
  const sides = bands.bands.map((band) => band.nodes);
  const faults = faultsOfCards(moment, sides, sites);
  const meters = readMeters(moment, nodes);
  const votes: Votes = moment.shows('opinions') ? readVotes(moment) : new Map();
  const cardOf = (node: number): Card => {
    const own = (moment.factsOf(node).isSentinel ? readSentinel : readServer)(moment, node);
    const badges = [...commonBadges(moment, node, faults), ...voteBadges(moment, votes.get(node))];
    const ring = readRing(moment, node, isActing(moment, node));
    const cuts = readCuts(moment, node, sides.length > 1);
    const card = { ...own, node, name: moment.nameOf(node), cuts, ...(ring && { ring }) };
    const isSubject = node === moment.suspect && moment.shows('opinions');
    return {
      ...card,
      ...(isSubject && { isSubject }),
      badges: [...badges, ...own.badges, ...portBadges(moment, node)],
    };
  };
  const clients =
    !isOneShard && moment.shows('clients') ? readClients(moment, bands.bands) : NO_CLIENTS;
  const hasConsole = moment.shows('console');
  // The console is in no site, so it may reach other nodes than the first instance.
  const you = {
    command: summary.typed?.commands.at(-1) ?? null,
    band: onlySideOf({ ...network, cutFromInstances: [network.cutFromClients] }, sides, 0),
  };
  const isShown = (end: number): boolean =>
    end < 0 ? clients.instances.length > (hasConsole ? 1 : 0) : nodes.includes(end);
  return {
    ...bands,
    names: summary.nodes.map(({ name }) => name),
    cards: nodes.map(cardOf),
    lanes: readLanes(moment, nodes, sides),
    sentinels: nodes.filter((node) => moment.factsOf(node).isSentinel),
    links: readLinks(moment, nodes, votes, faults)
      .filter(({ from, to }) => isShown(from) && isShown(to))
      .concat(hasConsole ? consoleLink(moment, nodes) : readCommandLinks(moment)),
    ...clients,
    commands: hasConsole ? (summary.typed?.commands ?? []) : [],
    you: run.canSend && !moment.isStaged ? you : null,
    keySlot: readKeySlot(moment),
    lines: countCardLines(moment, nodes),
    hasPiles: showsPiles(moment),
    piles: readPiles(moment, nodes),
    meters,
    bar: readBar(moment),
    load: readLoad(moment),
    isOneShard,
    staging: readStaging(moment),
  };
}

/** The network faults that neither the partition's line nor the heading of a site shows. */
function faultsOfCards(
  { network, present }: CardsMoment,
  sides: readonly NodeGroup[],
  sites: readonly Site[],
): readonly LinkFault[] {
  const isWhole = sides.flat().length === present.length;
  return faultsBesides(network, sides).filter((fault) => !isWhole || !isBetweenSites(fault, sites));
}

function voteBadges(moment: CardsMoment, candidate: number | undefined): readonly Ranked[] {
  if (candidate === undefined) return [];
  const name = moment.nameOf(candidate);
  return toRankedPhrases(Rank.election, say('cards.votedFor', 'vote', { name }));
}

/** The port of the machine that leads to a server in a running container. */
function portBadges({ summary }: CardsMoment, node: number): readonly Ranked[] {
  const { status, ports = [] } = containerAround(summary, node) ?? {};
  const port = ports.find(({ target }) => target === summary.nodes[node]?.port)?.published;
  if (!port || status !== 'running') return [];
  return toRankedPhrases(Rank.detail, say('cards.publishedPort', 'quiet', { port: String(port) }));
}
