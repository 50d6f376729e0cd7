/** One row of the message list: sender, receiver and content. */
import { PacketKind } from '../../protocol/Frame.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { MessageFilter, MessageGroup } from './messageFilter.ts';

export interface Message {
  /** The node indices of the sender and receiver, or `CLIENT_END` for the clients. */
  readonly from: number;
  readonly to: number;
  /** A `PacketKind` value. */
  readonly kind: number;
  /** The node whose failure the message reports, or -1. */
  readonly about: number;
  readonly says: MessageContent;
  /** The trace event that the message caused, or null if the message is still in flight. */
  readonly event: TraceEvent | null;
}

/** A message's decoded fields. `code` selects the UI string that displays them. */
export type MessageContent =
  | { readonly code: 'onWay'; readonly bytes: number; readonly progress: number }
  | { readonly code: 'report'; readonly reports: number; readonly needed: number }
  | { readonly code: 'fail' | 'refused' }
  | { readonly code: 'granted'; readonly epoch: number }
  | { readonly code: 'vote'; readonly votes: number; readonly needed: number }
  | { readonly code: 'psync' | 'fullresync'; readonly offset: number }
  | { readonly code: 'continue'; readonly bytes: number }
  | { readonly code: 'moved' | 'ask'; readonly slot: number };

export function groupOf(kind: number): MessageGroup {
  switch (kind) {
    case PacketKind.fail:
      return 'fail';
    case PacketKind.voteRequest:
    case PacketKind.vote:
    case PacketKind.sentinelRequest:
    case PacketKind.sentinelVote:
      return 'votes';
    case PacketKind.replication:
      return 'replication';
    case PacketKind.request:
    case PacketKind.reply:
    case PacketKind.redirect:
    case PacketKind.error:
      return 'clients';
    default:
      return 'heartbeats';
  }
}

/**
 * Whether a message passes the list's filter. In a large cluster, one row can represent the same
 * message sent to many receivers.
 */
export function isListed(message: Message, { group, node }: MessageFilter): boolean {
  const { from, to, kind, event } = message;
  const isOfKind = group === 'all' || groupOf(kind) === group;
  if (!isOfKind || node === null) return isOfKind;
  return from === node || to === node || event?.alike?.includes(node) === true;
}
