/**
 * Converts the status headline's data (a message ID and its numbers) to a sentence and button
 * labels.
 */
import { formatDuration } from '../../charts/time/formatTime.ts';
import { translateOptional, type T } from '../../i18n/translate.ts';
import { nameAt } from '../../protocol/deployment.ts';
import type { ActiveCause, RunSummary } from '../../protocol/Summary.ts';
import { isMasterUp, type HeadlineNode } from '../../analysis/headline/headlineNodes.ts';
import { causeTranslator, describeCause } from '../diagnosis/describeCause.ts';
import type { Suggestion } from '../../analysis/headline/suggestions.ts';
import { topicOfCause, type Headline } from '../../analysis/headline/headline.ts';
import { factsOfCause } from '../diagnosis/factsOfCause.ts';
import { clusterWords, watchWords } from './failoverWords.ts';
import type { SlotRange } from '../../protocol/SlotOwnership.ts';
import { describeSlots } from './slotWords.ts';
import { firstWriteAtUs } from '../../analysis/outcome.ts';

export interface Cast {
  readonly nameOf: (node: number) => string;
  /** Returns the slots that a node owns. Absent if they are unknown. */
  readonly slotsOf?: (node: number) => readonly SlotRange[];
  /** Returns another running master of a node's shard, or -1. */
  readonly successorOf?: (node: number) => number;
  /** Whether the simulated clients send only reads. */
  readonly isReadOnly?: () => boolean;
}

export function castOf(summary: RunSummary | null, nodes: readonly HeadlineNode[]): Cast {
  const cards = summary?.nodes ?? [];
  return {
    nameOf: (node) => nameAt(cards, node),
    slotsOf: (node) => summary?.slots?.ranges.filter(({ owner }) => owner === node) ?? [],
    isReadOnly: () => summary?.clients.isReadOnly === true,
    successorOf: (node) =>
      nodes.findIndex((one, at) => isMasterUp(one) && cards[at]?.shard === cards[node]?.shard),
  };
}

/**
 * Headlines for a master that is down in standalone replication, where only an operator can replace
 * it.
 */
const UNREPLACED: ReadonlySet<Headline['code']> = new Set([
  'serverDown',
  'downWithReplica',
  'downWithoutReplica',
]);

export function formatHeadline(headline: Headline, cast: Cast, t: T): string {
  const sentence = formatTopic(headline, cast, t);
  if (headline.areAllMastersRejecting) return sentence + t('headline.meanwhile');
  return headline.isPartlyUnserved ? sentence + t('headline.meanwhileUnserved') : sentence;
}

function formatTopic(
  headline: Headline,
  { nameOf, slotsOf, successorOf, isReadOnly }: Cast,
  t: T,
): string {
  const { code, failover, node, fault, cause, move, merger } = headline;
  if (code === null) return '';
  if (cause !== null && failover === null)
    return describeActiveCause(cause, nameOf, `headline.${code}`, t);
  if (move !== null) {
    const ends = { source: nameOf(move.source), target: nameOf(move.target) };
    return translateOptional(t, `headline.${code}`, { ...ends, slot: move.slot });
  }
  if (merger !== null) {
    const sides = {
      from: formatGroup(merger.losers, nameOf, t),
      to: formatGroup(merger.winners, nameOf, t),
    };
    return translateOptional(t, `headline.${code}`, sides);
  }
  const successor = UNREPLACED.has(code) ? (successorOf?.(node) ?? -1) : -1;
  if (successor >= 0)
    return t('headline.promotedManually', { master: nameOf(node), winner: nameOf(successor) });
  if (failover === null) {
    const sides = {
      from: formatGroup(fault?.from, nameOf, t),
      to: formatGroup(fault?.to, nameOf, t),
    };
    return translateOptional(t, `headline.${code}`, { master: nameOf(node), ...sides });
  }
  const { master, winner, command } = failover;
  const params = {
    master: nameOf(master),
    winner: nameOf(node >= 0 ? node : winner),
    command,
    outage: formatDuration(headline.outageUs ?? 0),
    ...(failover.by === 'cluster'
      ? clusterWords(failover, nameOf, t)
      : watchWords(failover, nameOf, t)),
    ...(cause === null
      ? {}
      : { reason: describeCause(causeTranslator(t), cause.id, factsOfCause(cause, nameOf)) }),
  };
  const slots = slotsOf?.(winner) ?? [];
  const key = variantOf(headline, slots.length > 0, isReadOnly?.() === true) ?? code;
  const first = formatDuration(firstWriteAtUs(failover) - failover.faultAtUs);
  return translateOptional(t, `headline.${key}`, {
    ...params,
    first,
    slots: describeSlots(t, slots),
  });
}

/** Returns a more specific variant of the headline's sentence if more details are known. */
function variantOf(
  { code, outageUs, failover }: Headline,
  hasSlots: boolean,
  isReadOnly: boolean,
): string | null {
  if (code === 'won' && failover?.externalWriteAtUs !== undefined) return 'replacedLive';
  if (code === 'won' && failover?.isForced === true) return 'wonOrdered';
  if (code !== 'replaced') return null;
  if (outageUs === 0) return 'replacedUnnoticed';
  if (isReadOnly) return 'replacedReads';
  return hasSlots ? 'replacedSlots' : null;
}

/** Returns the headline that states a current problem. */
export function formatCause(cause: ActiveCause, nameOf: Cast['nameOf'], t: T): string {
  return describeActiveCause(cause, nameOf, `headline.${topicOfCause(cause).code}`, t);
}

function describeActiveCause(
  cause: ActiveCause,
  nameOf: Cast['nameOf'],
  key: string,
  t: T,
): string {
  const about = factsOfCause(cause, nameOf);
  const reason = describeCause(causeTranslator(t), cause.id, about);
  const sentence = translateOptional(t, key, { ...about, count: cause.nodes.length, reason });
  const { command, commandNode } = cause;
  if (commandNode === undefined) return sentence;
  return sentence + t('headline.byCommand', { command, node: nameOf(commandNode) });
}

/** Returns the names of a few nodes, or their count. */
function formatGroup(group: readonly number[] | undefined, nameOf: Cast['nameOf'], t: T): string {
  if (group === undefined) return '';
  if (group.length <= 3) return group.map(nameOf).join(', ');
  return t('headline.nodes', { count: group.length });
}

const OFFERS = {
  kill: 'headline.offerKill',
  restart: 'headline.offerRestart',
  resume: 'headline.offerResume',
  powerOn: 'headline.offerPowerOn',
  heal: 'headline.offerHeal',
  isolate: 'headline.offerIsolate',
  meet: 'headline.offerMeet',
  slots: 'headline.offerSlots',
  replicas: 'headline.offerReplicas',
  openSlot: 'headline.offerOpenSlot',
  why: 'headline.offerWhy',
} as const;

export function formatSuggestion(
  { action, node }: Suggestion,
  lost: number,
  cast: Cast,
  t: T,
): string {
  return t(OFFERS[action], { name: cast.nameOf(node), count: lost });
}
