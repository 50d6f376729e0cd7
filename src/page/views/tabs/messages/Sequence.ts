/** The content of a sequence diagram, which the drawing and the Mermaid export share. */
import { byShard } from '../../../charts/byShard.ts';
import type { T } from '../../shared/language/useT.ts';
import type { Capture, CapturedMessage, MessageGroup } from '../../../../model/protocol/Capture.ts';
import { nameAt, isRemoved } from '../../../../model/protocol/deployment.ts';
import { CLIENT_END } from '../../../../model/protocol/Frame.ts';
import type { NodeSummary } from '../../../../model/protocol/Summary.ts';
import { noteText, shortLabel } from '../../shared/messages/messageText.ts';
import type { RunSession } from '../../../store/session/session.ts';

export interface Lane {
  readonly name: string;
  /** Null for the clients, and for the lifeline that stands for the remaining voters. */
  readonly node: number | null;
}

export interface SequenceArrow {
  readonly message: CapturedMessage;
  readonly fromLane: number;
  readonly toLane: number;
  readonly label: string;
}

export interface SequenceNote {
  readonly seq: number;
  readonly atUs: number;
  readonly lane: number;
  readonly text: string;
}

export interface Sequence {
  readonly capture: Capture;
  readonly lanes: readonly Lane[];
  readonly arrows: readonly SequenceArrow[];
  readonly notes: readonly SequenceNote[];
}

/** When one shard is shown, this many other nodes get their own lifelines. */
const VOTER_LANES_MAX = 4;

export function buildSequence(
  session: RunSession,
  capture: Capture,
  cards: readonly NodeSummary[],
  groups: readonly MessageGroup[],
  t: T,
): Sequence {
  const nameOf = (node: number): string => nameAt(cards, node);
  // A message that a fault affected is shown even if its group is hidden.
  const messages = capture.messages.filter(
    ({ group, heldUs, delivery }) => groups.includes(group) || heldUs >= 0 || delivery === 'lost',
  );
  const members = cards.filter((card) => !isRemoved(card));
  const own = capture.nodes.length > 0 ? capture.nodes : byShard(members).map(({ index }) => index);
  const votesFirst = [...messages.filter(({ type }) => type === 'vote'), ...messages];
  const ends = new Set(votesFirst.flatMap(({ from, to }) => [from, to]));
  const others = [...ends].filter((node) => node !== CLIENT_END && !own.includes(node));
  const named = [...own, ...others.slice(0, VOTER_LANES_MAX).toSorted((a, b) => a - b)];
  const lanes: Lane[] = named.map((node) => ({ node, name: nameOf(node) }));
  const count = others.length - VOTER_LANES_MAX;
  if (count > 0) lanes.push({ node: null, name: t('messages.more', { count }) });
  if (ends.has(CLIENT_END)) lanes.push({ node: null, name: t('stage.clients') });
  const laneOf = (node: number): number =>
    node === CLIENT_END
      ? lanes.length - 1
      : named.includes(node)
        ? named.indexOf(node)
        : named.length;
  const arrows = messages.map((message) => ({
    message,
    fromLane: laneOf(message.from),
    toLane: laneOf(message.to),
    label: shortLabel(message, nameOf, t),
  }));
  const notes = capture.events.flatMap((event) => {
    const text = named.includes(event.node) ? noteText(session, event, nameOf, t) : null;
    return text === null
      ? []
      : [{ seq: event.seq, atUs: event.atUs, lane: laneOf(event.node), text }];
  });
  return { capture, lanes, arrows, notes };
}
