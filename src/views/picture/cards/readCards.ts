/** Builds the picture's model from one moment of a run. */
import { CARD_NODES_MAX } from '../../../charts/cards/layoutCards.ts';
import { faultsBesides } from '../../../protocol/network/Reachability.ts';
import { Rank, type Card, type CardsModel } from './CardsModel.ts';
import { Moment, type RunAtMoment } from './Moment.ts';
import { say } from './Phrase.ts';
import { commonBadges, toRankedPhrases } from './readBadges.ts';
import { readBands } from './readBands.ts';
import { readBar } from './readBar.ts';
import { readLinks } from './readLinks.ts';
import { readLoad } from './readLoad.ts';
import { readSentinel } from './readSentinel.ts';
import { readServer } from './readServer.ts';
import { consoleLink, readStaging, stagedNodes } from './readStaging.ts';
import { readVotes, type Votes } from './readVotes.ts';
import { NO_CLIENTS, readClients } from './readClients.ts';
import { describeSlot, readCommandLinks } from './readCommand.ts';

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
  const clients =
    !isOneShard && moment.shows('clients') ? readClients(moment, bands.bands) : NO_CLIENTS;
  const hasConsole = moment.shows('console');
  const isShown = (end: number): boolean =>
    end < 0 ? clients.instances.length > (hasConsole ? 1 : 0) : nodes.includes(end);
  return {
    ...bands,
    names: summary.nodes.map(({ name }) => name),
    cards: nodes.map(cardOf),
    links: readLinks(moment, nodes, votes, faults)
      .filter(({ from, to }) => isShown(from) && isShown(to))
      .concat(hasConsole ? consoleLink(moment, nodes) : readCommandLinks(moment)),
    ...clients,
    commands: hasConsole ? (summary.typed?.commands ?? []) : moment.ownCommands,
    slotOfCommand: describeSlot(moment),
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
