/**
 * Reconstructs messages from the trace, which records the effects of messages but not the messages
 * themselves. Each trace event that identifies a sender and a receiver is converted to a message.
 * The result is like a packet capture that omits the heartbeats that changed no state.
 */
import { CLIENT_END, PacketKind } from '../../protocol/Frame.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { Message, MessageContent } from './Message.ts';

/**
 * Returns the message that caused this event, or null if there was none or an endpoint is unknown.
 */
export function tracedMessage(event: TraceEvent): Message | null {
  const { node, facts } = event;
  const fact = (name: string): number => Number(facts[name] ?? -1);
  const between = (from: number, to: number, kind: number, says: MessageContent): Message | null =>
    from < 0 || to < 0 ? null : { from, to, kind, about: fact('subject'), says, event };
  switch (event.kind) {
    case 'node.reported': {
      const says = { code: 'report', reports: fact('reports'), needed: fact('needed') } as const;
      return between(fact('reporter'), node, PacketKind.ping, says);
    }
    case 'node.fail':
      // If a node set FAIL by counting failure reports, there is no sender and so no message.
      return between(fact('from'), node, PacketKind.fail, { code: 'fail' });
    case 'failover.voted': {
      const says = { code: 'granted', epoch: fact('epoch') } as const;
      return between(fact('candidate'), node, PacketKind.voteRequest, says);
    }
    case 'failover.denied':
      return between(fact('candidate'), node, PacketKind.voteRequest, { code: 'refused' });
    case 'failover.voteCounted': {
      const says = { code: 'vote', votes: fact('votes'), needed: fact('needed') } as const;
      return between(fact('voter'), node, PacketKind.vote, says);
    }
    case 'repl.psyncSent': {
      const says = { code: 'psync', offset: fact('offset') } as const;
      return between(node, fact('master'), PacketKind.replication, says);
    }
    case 'repl.continue': {
      const says = { code: 'continue', bytes: fact('bytes') } as const;
      return between(fact('master'), node, PacketKind.replication, says);
    }
    case 'repl.fullresync': {
      const says = { code: 'fullresync', offset: fact('offset') } as const;
      return between(fact('master'), node, PacketKind.replication, says);
    }
    case 'client.redirected':
      return node < 0 ? null : redirect(event);
    default:
      return null;
  }
}

function redirect(event: TraceEvent): Message {
  const { node, facts } = event;
  const code = facts['kind'] === 'ask' ? 'ask' : 'moved';
  const says = { code, slot: Number(facts['slot']) } as const;
  return { from: node, to: CLIENT_END, kind: PacketKind.redirect, about: -1, says, event };
}
