/** Says which packets in flight have news. It reads the same capture as the mesh, so the two always agree. */
import type { Capture } from '../../../../../model/protocol/Capture.ts';
import type { RunSummary } from '../../../../../model/protocol/Summary.ts';
import { topicOf } from './newsTopic.ts';
import { MessageFeed } from './MessageFeed.ts';
import { narrowNews, findFocusedSuspect } from './narrowNews.ts';
import type { SentPacket } from './messagesOf.ts';
import type { RunSession } from '../../../../store/session/session.ts';

/** A frame has a packet's progress and travel time as 32-bit floats. */
const ROUNDING_US = 2;

export function hasNewsIn(
  capture: Capture | null,
  summary: RunSummary,
  { from, to, sentUs }: SentPacket,
): boolean {
  const messages = (capture?.messages ?? []).filter(
    (one) => one.from === from && one.to === to && Math.abs(one.sentUs - sentUs) <= ROUNDING_US,
  );
  const subject = messages.length > 0 ? findFocusedSuspect(summary) : undefined;
  return messages.some((one) => topicOf(subject ? narrowNews(one, subject) : one) !== null);
}

/** Requests a capture of the open run only once a packet is asked about, which needs a slow or paused run. */
export class PacketNews {
  readonly #feed: MessageFeed;

  /** @param onChange is called when a capture has arrived */
  constructor(session: RunSession, onChange: () => void) {
    this.#feed = new MessageFeed(session, onChange);
  }

  has(summary: RunSummary, packet: SentPacket): boolean {
    const capture = this.#feed.captureAt({ nowUs: packet.nowUs, speed: 0, routineOf: [] });
    return hasNewsIn(capture, summary, packet);
  }
}
