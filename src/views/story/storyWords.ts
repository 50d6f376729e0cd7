/**
 * Converts the status headline's data (a message ID and its numbers) to a sentence and button
 * labels.
 */
import { formatDuration } from '../../charts/time/formatTime.ts';
import { translateCode, type T } from '../../i18n/useT.ts';
import type { ActiveCause } from '../../protocol/Summary.ts';
import { describeCause, type TranslateCause } from '../describeCause.ts';
import type { Suggestion } from '../../analysis/story/suggestions.ts';
import type { Story } from '../../analysis/story/story.ts';
import { factsOfCause } from '../factsOfCause.ts';
import { clusterWords, watchWords } from '../failoverWords.ts';
import type { SlotRange } from '../../protocol/SlotOwnership.ts';
import { describeSlots } from '../slotWords.ts';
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

/**
 * Headlines for a master that is down in standalone replication, where only an operator can replace
 * it.
 */
const UNREPLACED: ReadonlySet<Story['code']> = new Set([
  'serverDown',
  'downWithReplica',
  'downWithoutReplica',
]);

export function formatStory(story: Story, cast: Cast): string {
  const sentence = formatTopic(story, cast);
  if (story.areAllMastersRejecting) return sentence + translateCode('story.meanwhile', {}, '');
  return story.isPartlyUnserved
    ? sentence + translateCode('story.meanwhileUnserved', {}, '')
    : sentence;
}

function formatTopic(story: Story, { nameOf, slotsOf, successorOf, isReadOnly }: Cast): string {
  const { code, failover, node, fault, cause, move, merger } = story;
  if (code === null) return '';
  if (cause !== null && failover === null)
    return describeActiveCause(cause, nameOf, `story.${code}`);
  if (move !== null) {
    const ends = { source: nameOf(move.source), target: nameOf(move.target) };
    return translateCode(`story.${code}`, { ...ends, slot: move.slot }, '');
  }
  if (merger !== null) {
    const sides = {
      from: formatGroup(merger.losers, nameOf),
      to: formatGroup(merger.winners, nameOf),
    };
    return translateCode(`story.${code}`, sides, '');
  }
  const successor = UNREPLACED.has(code) ? (successorOf?.(node) ?? -1) : -1;
  if (successor >= 0)
    return translateCode(
      'story.promotedManually',
      { master: nameOf(node), winner: nameOf(successor) },
      '',
    );
  if (failover === null) {
    const sides = { from: formatGroup(fault?.from, nameOf), to: formatGroup(fault?.to, nameOf) };
    return translateCode(`story.${code}`, { master: nameOf(node), ...sides }, '');
  }
  const { master, winner, command } = failover;
  const params = {
    master: nameOf(master),
    winner: nameOf(node >= 0 ? node : winner),
    command,
    outage: formatDuration(story.outageUs ?? 0),
    ...(failover.by === 'cluster' ? clusterWords(failover, nameOf) : watchWords(failover, nameOf)),
    ...(cause === null
      ? {}
      : { reason: describeCause(translate, cause.id, factsOfCause(cause, nameOf)) }),
  };
  const slots = slotsOf?.(winner) ?? [];
  const key = variantOf(story, slots.length > 0, isReadOnly?.() === true) ?? code;
  const t: T = (word, given = {}) => translateCode(word, given, '');
  const first = formatDuration(firstWriteAtUs(failover) - failover.faultAtUs);
  return translateCode(`story.${key}`, { ...params, first, slots: describeSlots(t, slots) }, '');
}

/** Returns a more specific variant of the headline's sentence if more details are known. */
function variantOf(
  { code, outageUs, failover }: Story,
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

const translate: TranslateCause = (key, params) => translateCode(key, params, '');

function describeActiveCause(cause: ActiveCause, nameOf: Cast['nameOf'], key: string): string {
  const about = factsOfCause(cause, nameOf);
  const reason = describeCause(translate, cause.id, about);
  return translateCode(key, { ...about, count: cause.nodes.length, reason }, '');
}

/** Returns the names of a few nodes, or their count. */
function formatGroup(group: readonly number[] = [], nameOf: Cast['nameOf']): string {
  if (group.length <= 3) return group.map(nameOf).join(', ');
  return translateCode('story.nodes', { count: group.length }, '');
}

const OFFERS = {
  kill: 'story.offerKill',
  restart: 'story.offerRestart',
  resume: 'story.offerResume',
  powerOn: 'story.offerPowerOn',
  heal: 'story.offerHeal',
  isolate: 'story.offerIsolate',
  meet: 'story.offerMeet',
  slots: 'story.offerSlots',
  replicas: 'story.offerReplicas',
  openSlot: 'story.offerOpenSlot',
  why: 'story.offerWhy',
} as const;

export function formatSuggestion(
  { action, node }: Suggestion,
  lost: number,
  cast: Cast,
  t: T,
): string {
  return t(OFFERS[action], { name: cast.nameOf(node), count: lost });
}
