/** Turns a story's codes and numbers into a sentence and button labels. */
import { formatDuration } from '../../charts/time/formatTime.ts';
import { sayCode, type T } from '../../i18n/useT.ts';
import type { StandingCause } from '../../protocol/Summary.ts';
import { sayWhy, type SayKey } from '../sayWhy.ts';
import type { Offer } from '../../analysis/story/offers.ts';
import type { Story } from '../../analysis/story/story.ts';
import { factsOfCause } from '../factsOfCause.ts';
import { clusterWords, watchWords } from '../failoverWords.ts';
import type { SlotRange } from '../../protocol/SlotOwnership.ts';
import { saySlots } from '../slotWords.ts';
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
 * Stories about a master that is down in standalone replication, where only an operator can replace
 * it.
 */
const UNREPLACED: ReadonlySet<Story['code']> = new Set(['serverDown', 'copiedDown', 'emptyHeir']);

export function sayStory(story: Story, cast: Cast): string {
  const told = sayTopic(story, cast);
  if (story.isNobodyServing) return told + sayCode('story.meanwhile', {}, '');
  return story.isPartlyUnserved ? told + sayCode('story.meanwhileUnserved', {}, '') : told;
}

function sayTopic(story: Story, { nameOf, slotsOf, successorOf, isReadOnly }: Cast): string {
  const { code, failover, node, fault, cause, move, merger } = story;
  if (code === null) return '';
  if (cause !== null && failover === null) return sayStanding(cause, nameOf, `story.${code}`);
  if (move !== null) {
    const ends = { source: nameOf(move.source), target: nameOf(move.target) };
    return sayCode(`story.${code}`, { ...ends, slot: move.slot }, '');
  }
  if (merger !== null) {
    const sides = { from: sayGroup(merger.losers, nameOf), to: sayGroup(merger.winners, nameOf) };
    return sayCode(`story.${code}`, sides, '');
  }
  const successor = UNREPLACED.has(code) ? (successorOf?.(node) ?? -1) : -1;
  if (successor >= 0)
    return sayCode(
      'story.promotedManually',
      { master: nameOf(node), winner: nameOf(successor) },
      '',
    );
  if (failover === null) {
    const sides = { from: sayGroup(fault?.from, nameOf), to: sayGroup(fault?.to, nameOf) };
    return sayCode(`story.${code}`, { master: nameOf(node), ...sides }, '');
  }
  const { master, winner, command } = failover;
  const params = {
    master: nameOf(master),
    winner: nameOf(node >= 0 ? node : winner),
    command,
    outage: formatDuration(story.outageUs ?? 0),
    ...(failover.by === 'cluster' ? clusterWords(failover, nameOf) : watchWords(failover, nameOf)),
    ...(cause === null ? {} : { reason: sayWhy(say, cause.id, factsOfCause(cause, nameOf)) }),
  };
  const slots = slotsOf?.(winner) ?? [];
  const key = variantOf(story, slots.length > 0, isReadOnly?.() === true) ?? code;
  const t: T = (word, given = {}) => sayCode(word, given, '');
  const first = formatDuration(firstWriteAtUs(failover) - failover.faultAtUs);
  return sayCode(`story.${key}`, { ...params, first, slots: saySlots(t, slots) }, '');
}

/** Returns a more specific variant of a story's sentence if more is known. */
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

const say: SayKey = (key, params) => sayCode(key, params, '');

function sayStanding(cause: StandingCause, nameOf: Cast['nameOf'], key: string): string {
  const about = factsOfCause(cause, nameOf);
  const reason = sayWhy(say, cause.id, about);
  return sayCode(key, { ...about, count: cause.nodes.length, reason }, '');
}

/** Returns the names of a few nodes, or their count. */
function sayGroup(group: readonly number[] = [], nameOf: Cast['nameOf']): string {
  if (group.length <= 3) return group.map(nameOf).join(', ');
  return sayCode('story.nodes', { count: group.length }, '');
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

export function sayOffer({ deed, node }: Offer, lost: number, cast: Cast, t: T): string {
  return t(OFFERS[deed], { name: cast.nameOf(node), count: lost });
}
