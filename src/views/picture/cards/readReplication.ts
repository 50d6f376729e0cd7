/** The state of a replica's link, and what the cards of the replica and its master say about it. */
import { formatShortTime } from '../../../charts/time/formatTime.ts';
import { NodeField, ProcessState, ReplLink } from '../../../protocol/Frame.ts';
import { drops } from '../../../protocol/network/Reachability.ts';
import { Rank, type CardLine } from './CardsModel.ts';
import type { Moment } from './Moment.ts';
import { say, sayCount, type Phrase } from './Phrase.ts';
import { ownRowOf, textLine } from './readData.ts';

export type ReplicaLink = 'connected' | 'connecting' | 'fullSync' | 'masterPaused' | 'down';

/** A smaller lag is one network hop, and its few writes come and go too fast to be read. */
const NOTICEABLE_US = 10_000;

/** A link that a network partition has cut is down, even before either end has noticed. */
export function linkOf(moment: Moment, replica: number): ReplicaLink {
  const { master, replLink } = moment.factsOf(replica);
  const isGone = master < 0 || moment.hasEnded(master) || moment.hasEnded(replica);
  if (isGone || drops(moment.network, master, replica, 'data')) return 'down';
  if (replLink === ReplLink.sync) return 'fullSync';
  if (replLink !== ReplLink.connected) return cannotSync(moment, replica) ? 'down' : 'connecting';
  return moment.factsOf(master).state === ProcessState.paused ? 'masterPaused' : 'connected';
}

/** A replica whose attempts fail keeps connecting, so its own state does not show the failure. */
function cannotSync(moment: Moment, replica: number): boolean {
  const { master } = moment.factsOf(replica);
  return (
    !moment.isRunning(master) ||
    drops(moment.network, replica, master, 'data') ||
    moment.summary.causes.some(({ stops, nodes }) => stops === 'sync' && nodes.includes(replica))
  );
}

export function replicaLines(moment: Moment, node: number): readonly CardLine[] {
  const { run } = moment;
  const link = linkOf(moment, node);
  const lagUs = moment.field(node, NodeField.lagUs);
  if (link === 'connected' && run.withheld === 'charts') return [];
  // The frame has no lag for a replica whose master is down, but the last writes have.
  const missing = moment.hasEnded(moment.factsOf(node).master)
    ? ownRowOf(moment, node)?.missing
    : moment.field(node, NodeField.lagWrites);
  const isBehind = link !== 'connected' || lagUs >= NOTICEABLE_US;
  const showsCount = isBehind && run.withheld === 'nothing';
  return [
    {
      kind: 'lag',
      rank: link === 'connected' ? Rank.lag : Rank.trouble,
      phrase: describeLink(moment, node, link),
      detail: showsCount && missing ? sayCount('cards.behind', 'quiet', missing) : null,
    },
  ];
}

function describeLink(moment: Moment, node: number, link: ReplicaLink): Phrase {
  const time = formatShortTime(moment.field(node, NodeField.lagUs));
  if (link === 'connected') return say('cards.lag', 'strong', { time });
  const replicas = moment.summary.streams.flatMap((stream) => stream.replicas);
  const { bytes = 0, receivedBytes = 0 } = replicas.find((one) => one.node === node)?.sync ?? {};
  const tone = moment.membershipOf(node) && link !== 'down' ? 'quiet' : 'warning';
  if (link !== 'fullSync' || bytes <= 0) return say(`cards.link_${link}`, tone);
  const percent = Math.floor((100 * receivedBytes) / bytes);
  return say('cards.link_fullSyncAt', tone, { percent });
}

/** Counts the writes of a running master that none of its replicas has yet. */
export function masterLines(moment: Moment, node: number): readonly CardLine[] {
  const replicas = moment.facts.flatMap(({ master }, replica) =>
    master === node && !moment.hasEnded(replica) ? replica : [],
  );
  if (moment.run.withheld !== 'nothing' || replicas.length === 0) return [];
  const least = (field: number): number =>
    Math.min(...replicas.map((replica) => moment.field(replica, field)));
  const count = least(NodeField.lagUs) < NOTICEABLE_US ? 0 : least(NodeField.lagWrites);
  return count > 0 ? [textLine(Rank.detail, sayCount('cards.unreplicated', 'quiet', count))] : [];
}
