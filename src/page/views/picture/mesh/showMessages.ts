/** Chooses the messages that the mesh draws at one moment, and says where each one is. */
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import type { CapturedMessage } from '../../../../model/protocol/Capture.ts';
import { topicOf, type NewsTopic } from '../cards/messages/newsTopic.ts';
import { NEWS_HOLD_US } from '../cards/messages/MessageFeed.ts';
import {
  narrowNews,
  type NarrowedMessage,
  type FocusedSuspect,
} from '../cards/messages/narrowNews.ts';

export interface ShownMessage {
  readonly message: NarrowedMessage;
  readonly topic: NewsTopic | null;
  /**
   * A `streak` is a routine message that is too fast to follow. A message is `waiting` in front of a node
   * that does not read it, and `stopped` if the network has dropped it.
   */
  readonly stage: 'streak' | 'moving' | 'waiting' | 'stopped' | 'read';
  /** From 0 at the sender to 1 at the end of its way. */
  readonly progress: number;
  /** Whether it is among the latest messages, which get a label. */
  readonly isLatest: boolean;
}

export interface MessageMoment {
  readonly nowUs: number;
  /** Simulated seconds per real second, or 0 while the run is paused. */
  readonly speed: number;
  readonly pausedNodes: readonly number[];
  readonly hasStreaks: boolean;
  readonly selectedId: string | null;
  readonly subject?: FocusedSuspect | undefined;
}

/** The time for which a streak is on the screen. A message that takes longer is drawn where it is. */
const STREAK_US = 0.22 * SECOND_US;
/** News that arrives within this time of the latest is one event, such as a broadcast. */
const BURST_US = 60_000;
const NEWS_MAX = 12;
/** More routine messages than this would hide the news, so none is drawn beside it. */
const ROUTINE_MAX = 12;
/** A delayed message stands still at this point of its way. */
const HELD_PROGRESS = 0.7;

export function showMessages(
  messages: readonly CapturedMessage[],
  moment: MessageMoment,
): readonly ShownMessage[] {
  const { nowUs, subject, selectedId } = moment;
  const shown = messages.flatMap((message) => {
    if (message.sentUs > nowUs) return [];
    const isNarrowed = subject !== undefined && message.id !== selectedId;
    return place(isNarrowed ? narrowNews(message, subject) : message, moment) ?? [];
  });
  const isSelected = ({ message }: ShownMessage): boolean => message.id === selectedId;
  const latest = latestNews(
    shown.filter(({ topic, stage }) => topic !== null && stage !== 'waiting'),
    nowUs,
  );
  const news = lastOfEachLink([...publishedHellos(latest, messages), ...latest]);
  const waiting = lastOfEachLink(shown.filter(({ stage }) => stage === 'waiting'));
  const routine = shown
    .filter(({ topic, stage }) => topic === null && stage !== 'waiting')
    .filter(({ message }) => !news.some((one) => one.message.id === message.id));
  const isCrowded = news.length > 0 && routine.length > ROUTINE_MAX;
  const others = [...(isCrowded ? [] : routine), ...waiting, ...news].filter(
    (one) => !isSelected(one),
  );
  return [...others, ...shown.filter(isSelected).map((one) => ({ ...one, isLatest: true }))];
}

function place(message: CapturedMessage, moment: MessageMoment): ShownMessage | null {
  const { nowUs, speed } = moment;
  const { id, sentUs, endUs, readUs, delivery, to } = message;
  const topic = topicOf(message);
  const at = (stage: ShownMessage['stage'], progress = 1): ShownMessage => ({
    message,
    topic,
    stage,
    progress,
    isLatest: false,
  });
  const isPending = nowUs < endUs || delivery === 'inFlight' || delivery === 'held';
  const isWatchable = endUs - sentUs >= STREAK_US * speed || id === moment.selectedId;
  if (isPending && (isWatchable || topic !== null)) return at('moving', progressOf(message, nowUs));
  const isUnread = readUs < 0 ? moment.pausedNodes.includes(to) : nowUs < readUs;
  const isHeldUp = readUs < 0 || readUs - endUs >= STREAK_US * speed;
  if (!isPending && delivery === 'delivered' && isUnread && isHeldUp) return at('waiting');
  const isRecent = nowUs - doneUsOf(message) < NEWS_HOLD_US * Math.max(1, speed);
  const stage = delivery === 'delivered' ? 'read' : 'stopped';
  if (id === moment.selectedId || (isRecent && topic !== null)) return at(stage);
  if (isRecent && stage === 'stopped' && !isPending) return at(stage);
  // On the screen, a reply begins when the streak of its request has ended.
  const progress = (nowUs - sentUs) / (STREAK_US * speed) - (message.isReply ? 1 : 0);
  return moment.hasStreaks && !isWatchable && progress >= 0 && progress < 1
    ? at('streak', progress)
    : null;
}

function progressOf({ sentUs, endUs, heldUs, delivery }: CapturedMessage, nowUs: number): number {
  // A bridge cannot look ahead, so the arrival of its latest messages is not known yet.
  if (delivery === 'inFlight') return 0.5;
  const isHeld = heldUs >= 0;
  const share = (nowUs - sentUs) / Math.max(1, (isHeld ? heldUs : endUs) - sentUs);
  return Math.min(share, isHeld ? HELD_PROGRESS : 1);
}

/** The time at which a message was read or, if it never was, reached the end of its way. */
export function doneUsOf({ endUs, readUs }: CapturedMessage): number {
  return Math.max(endUs, readUs);
}

/** Keeps the news that is on its way, and the earlier news of the latest topic. */
function latestNews(news: readonly ShownMessage[], nowUs: number): readonly ShownMessage[] {
  const timeOf = ({ message }: ShownMessage): number => Math.min(nowUs, doneUsOf(message));
  const inOrder = news.toSorted((a, b) => timeOf(a) - timeOf(b));
  const last = inOrder.at(-1);
  if (last === undefined) return [];
  return lastOfEachLink(
    inOrder.filter(({ topic, stage }) => topic === last.topic || stage === 'moving'),
  )
    .slice(-NEWS_MAX)
    .map((one) => ({ ...one, isLatest: timeOf(last) - timeOf(one) <= BURST_US }));
}

/** For each hello that a server relays, the message with which a Sentinel published it there. */
function publishedHellos(
  news: readonly ShownMessage[],
  messages: readonly CapturedMessage[],
): readonly ShownMessage[] {
  return news.flatMap((one) => {
    const { type, answers } = one.message;
    const message = type === 'hello' && messages.find(({ id }) => id === answers);
    return message ? { ...one, message, stage: 'read', progress: 1 } : [];
  });
}

function lastOfEachLink(shown: readonly ShownMessage[]): readonly ShownMessage[] {
  const linkOf = ({ message: { from, to } }: ShownMessage): string =>
    from < to ? `${from},${to}` : `${to},${from}`;
  const last = new Map(shown.map((one) => [linkOf(one), one]));
  const kept = new Set(last.values());
  return shown.filter((one) => kept.has(one));
}
