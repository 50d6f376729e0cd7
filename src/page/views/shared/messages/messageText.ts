/** The labels of the diagram's arrows and notes. */
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { formatList } from '../../../../text/i18n/translate.ts';
import type { T } from '../language/useT.ts';
import type { CapturedMessage } from '../../../../model/protocol/Capture.ts';
import { CLIENT_END } from '../../../../model/protocol/Frame.ts';
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import { faultLabel } from '../labels/eventText.ts';
import { eventName } from './causes.ts';
import type { RunSession } from '../../../store/session/session.ts';

type NameOf = (node: number) => string;

const SENTINEL_NOTES =
  /^\+(?:sdown|odown|try-failover|elected-leader|switch-master)$|^-failover-abort/;

export function shortLabel(
  { type, name, group, suspects }: CapturedMessage,
  nameOf: NameOf,
  t: T,
): string {
  if (type === 'vote') return t('stage.packet_vote');
  if (type === 'vote-request') return t('messages.voteRequest');
  if (type === 'down-query') return t('messages.downQuery');
  if (type === 'down-reply' || type === 'reply') return t('stage.packet_reply');
  if (type === 'hello') return 'hello';
  if (group !== 'fail') return name;
  const about = formatList(t, suspects.slice(0, 2).map(nameOf)) + (suspects.length > 2 ? '…' : '');
  return type === 'fail' ? `${name} ${about}` : t('messages.report', { name, about });
}

export function routeText({ from, to }: CapturedMessage, nameOf: NameOf, t: T): string {
  const endName = (end: number): string => (end === CLIENT_END ? t('stage.clients') : nameOf(end));
  return t('messages.way', { from: endName(from), to: endName(to) });
}

export function deliveryText({ delivery, sentUs, endUs }: CapturedMessage, t: T): string {
  return t(`messages.delivery_${delivery}`, { time: formatDuration(endUs - sentUs) });
}

/** The note that an event puts on its node's lifeline, or null if it has none. */
export function noteText(
  session: RunSession,
  event: TraceEvent,
  nameOf: NameOf,
  t: T,
): string | null {
  const { kind, facts } = event;
  if (kind.startsWith('fault.')) return faultLabel(session, event, nameOf, t);
  if (kind === 'node.pfail') return `PFAIL ${nameOf(Number(facts['subject']))}`;
  if (kind === 'failover.started')
    return t('messages.noteElection', { epoch: Number(facts['epoch']) });
  if (kind === 'failover.denied') return t('messages.noteDenied');
  if (kind === 'failover.won' || kind === 'repl.promoted') return t('messages.notePromoted');
  return SENTINEL_NOTES.test(eventName(event)) ? eventName(event) : null;
}
