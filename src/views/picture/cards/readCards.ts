/** Builds the picture's model from one moment of a run. */
import { stalledClients } from '../../../charts/failover/stalledClients.ts';
import { CARD_NODES_MAX } from '../../../charts/cards/layoutCards.ts';
import { serviceNow } from '../../../charts/failover/serviceNow.ts';
import { formatInteger } from '../../../charts/formatQuantity.ts';
import { CLIENT_END } from '../../../protocol/Frame.ts';
import { faultsBesides } from '../../../protocol/network/Reachability.ts';
import { Rank, type Card, type CardsModel } from './CardsModel.ts';
import { Moment, type RunAtMoment } from './Moment.ts';
import { say, sayCount, type Phrase } from './Phrase.ts';
import { commonBadges, toRankedPhrases } from './readBadges.ts';
import { readBands } from './readBands.ts';
import { readBar } from './readBar.ts';
import { readLinks } from './readLinks.ts';
import { describeUnserved, readLoad } from './readLoad.ts';
import { readSentinel } from './readSentinel.ts';
import { readServer } from './readServer.ts';
import { consoleLink, readStaging, stagedNodes } from './readStaging.ts';
import { readVotes, type Votes } from './readVotes.ts';

/** If the run has too many nodes for cards, only the shard whose last writes are reported gets them. */
export function readCards(run: RunAtMoment): CardsModel {
  const moment = new Moment(run);
  const { summary, network } = moment;
  const wanted = stagedNodes(moment);
  const isOneShard = wanted.length > CARD_NODES_MAX;
  const nodes = isOneShard ? followedNodes(moment) : wanted;
  const bands = readBands(moment, nodes);
  const faults = faultsBesides(
    network,
    bands.bands.map((band) => band.nodes),
  );
  const votes: Votes = moment.shows('opinions') ? readVotes(moment) : new Map();
  const cardOf = (node: number): Card => {
    const own = (moment.factsOf(node).isSentinel ? readSentinel : readServer)(moment, node);
    const candidate = votes.get(node);
    const vote =
      candidate === undefined
        ? null
        : say('cards.votedFor', 'vote', { name: moment.nameOf(candidate) });
    const badges = [...commonBadges(moment, node, faults), ...toRankedPhrases(Rank.election, vote)];
    return { ...own, node, name: moment.nameOf(node), badges: [...badges, ...own.badges] };
  };
  const clients = !isOneShard && moment.shows('clients') ? describeClients(moment) : [];
  const hasConsole = moment.shows('console');
  const isShown = (end: number): boolean =>
    end === CLIENT_END ? clients.length > 0 && !hasConsole : nodes.includes(end);
  return {
    ...bands,
    names: summary.nodes.map(({ name }) => name),
    cards: nodes.map(cardOf),
    links: readLinks(moment, nodes, votes, faults)
      .filter(({ from, to }) => isShown(from) && isShown(to))
      .concat(hasConsole ? consoleLink(moment, nodes) : []),
    clients,
    commands: hasConsole ? (summary.typed?.commands ?? []) : [],
    bar: readBar(moment),
    load: readLoad(moment),
    isOneShard,
    staging: readStaging(moment, nodes),
  };
}

function followedNodes({
  summary: { nodeData = [], lastWrites },
  present,
}: Moment): readonly number[] {
  const members = nodeData.filter(
    ({ shard, node }) => shard === lastWrites?.shard && present.includes(node),
  );
  return members.slice(0, CARD_NODES_MAX).map(({ node }) => node);
}

function describeClients(moment: Moment): readonly Phrase[] {
  const { clients, externalConnections } = moment.summary;
  if (clients.clients === 0 && externalConnections === undefined) return [];
  const { traffic } = clients;
  const count = traffic
    ? sayCount('cards.offered', 'strong', traffic.offered)
    : clients.clients > 0
      ? sayCount('cards.clients', 'strong', clients.clients + (externalConnections ?? 0))
      : sayCount('cards.connections', 'strong', externalConnections ?? 0);
  const failure = describeFailure(moment) ?? (traffic ? describeUnserved(traffic) : null);
  if (failure !== null) return [count, failure];
  if (clients.masters.some(({ isSearching }) => isSearching))
    return [count, say('cards.searching', 'warning')];
  return clients.clients > 0 && traffic === undefined
    ? [count, sayCount('cards.rate', 'quiet', clients.okPerSecond)]
    : [count];
}

function describeFailure({ summary }: Moment): Phrase | null {
  const { judgedBy, outages } = summary.availability;
  const services = serviceNow(summary);
  const failing = services.flatMap((service, shard) => (service === 'failing' ? shard : []));
  if (failing.length === 0) return null;
  const { extent, shard: partial = -1 } = outages.find((one) => one.extent !== undefined) ?? {};
  if (extent !== undefined) {
    const about = {
      name: summary.shards[partial]?.letter,
      slots: formatInteger(extent.slots),
      all: formatInteger(extent.all),
    };
    return say(
      `cards.${failing.length > 1 ? 'failSome' : 'failSlots'}_${judgedBy}`,
      'failed',
      about,
    );
  }
  if (services.length === 1) return say(`cards.fail_${judgedBy}`, 'failed');
  if (!services.includes('served')) return say(`cards.failAll_${judgedBy}`, 'failed');
  const letters = failing.map((shard) => summary.shards[shard]?.letter);
  if (letters.length > 1)
    return say(`cards.failMany_${judgedBy}`, 'failed', { many: letters.length });
  if (judgedBy === 'writes' && summary.slots && stalledClients(summary.clients) !== null)
    return say('cards.stalled', 'failed', { name: letters[0] });
  return say(`cards.failOne_${judgedBy}`, 'failed', { name: letters[0] });
}
