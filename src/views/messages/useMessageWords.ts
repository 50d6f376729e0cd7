import { useMemo } from 'react';
import { formatBytes, formatPercent, formatInteger } from '../../charts/formatQuantity.ts';
import { unreachable } from '../../base/assert.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { PacketKind } from '../../protocol/Frame.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { packetName } from '../packetWords.ts';
import type { Message, MessageContent } from './Message.ts';

export interface MessageWords {
  readonly nameOf: (end: number) => string;
  /**
   * Returns the message's type as Redis names it, together with the node that the message reports
   * as failing, if any.
   */
  readonly kindOf: (message: Message) => string;
  readonly saysOf: (message: Message) => string;
}

/** Returns message formatters for the current run and language, memoized until either changes. */
export function useMessageWords(): MessageWords {
  const t = useT();
  const names = useNameOf();
  return useMemo(() => {
    const nameOf = (end: number): string => (end < 0 ? t('stage.clients') : names(end));
    return {
      nameOf,
      kindOf: ({ kind, about, event }) => {
        const suspect = about < 0 ? null : nameOf(about);
        // Name both message types, because the trace event does not record whether the heartbeat
        // was a PING or a PONG.
        const isEither = event !== null && kind === PacketKind.ping && suspect !== null;
        return isEither
          ? t('stage.packetReports', { name: 'PING / PONG', about: suspect })
          : packetName(t, kind, suspect);
      },
      saysOf: ({ says, event }) => {
        const [sentence, count] = [wordSays(t, says), event?.alike?.length ?? 0];
        return count === 0 ? sentence : t('timeline.sumSimilar', { sentence, count });
      },
    };
  }, [names, t]);
}

function wordSays(t: T, says: MessageContent): string {
  switch (says.code) {
    case 'onWay':
      return t('messages.content_onWay', {
        bytes: formatBytes(says.bytes),
        percent: formatPercent(says.progress),
      });
    case 'continue':
      return t('messages.content_continue', { bytes: formatBytes(says.bytes) });
    case 'psync':
    case 'fullresync':
      return t(`messages.content_${says.code}`, { offset: formatInteger(says.offset) });
    case 'fail':
    case 'refused':
      return t(`messages.content_${says.code}`);
    case 'granted':
      return t('messages.content_granted', { epoch: says.epoch });
    case 'report':
      return t('messages.content_report', { reports: says.reports, needed: says.needed });
    case 'vote':
      return t('messages.content_vote', { votes: says.votes, needed: says.needed });
    case 'moved':
    case 'ask':
      return t(`messages.content_${says.code}`, { slot: says.slot });
    default:
      return unreachable(says);
  }
}
