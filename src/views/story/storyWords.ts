/** Puts a story into words. Codes and numbers in, a sentence and the verbs of its buttons out. */
import { formatDuration } from '../../charts/time/formatTime.ts';
import { sayCode, type T } from '../../i18n/useT.ts';
import type {
  ClusterFailover,
  FailoverAnatomy,
  FailoverWait,
  SentinelFailover,
  SentinelWait,
  StandingCause,
} from '../../protocol/Summary.ts';
import { sayWhy, type SayKey } from '../sayWhy.ts';
import type { Offer } from '../../analysis/story/offers.ts';
import type { Story } from '../../analysis/story/story.ts';
import { factsOfCause } from '../factsOfCause.ts';
import { factsOfUnrest, factsOfWait } from '../factsOfWait.ts';
import type { SlotRange } from '../../protocol/SlotOwnership.ts';
import { saySlots } from '../slotWords.ts';
import { firstWriteAtUs } from '../../analysis/outcome.ts';

export interface Cast {
  readonly nameOf: (node: number) => string;
  /** The slots that a node owns; absent = they are not known. */
  readonly slotsOf?: (node: number) => readonly SlotRange[];
  /** Another running master of a node's shard; -1 = there is none. */
  readonly successorOf?: (node: number) => number;
}

/** Stories of a master that is down in plain replication, where only an operator can replace it. */
const UNREPLACED: ReadonlySet<Story['code']> = new Set(['serverDown', 'copiedDown', 'emptyHeir']);

export function sayStory(story: Story, cast: Cast): string {
  const told = sayTopic(story, cast);
  if (story.isNobodyServing) return told + sayCode('story.meanwhile', {}, '');
  return story.isPartlyUnserved ? told + sayCode('story.meanwhileUnserved', {}, '') : told;
}

function sayTopic(story: Story, { nameOf, slotsOf, successorOf }: Cast): string {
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
  const key = variantOf(story, slots.length > 0) ?? code;
  const t: T = (word, given = {}) => sayCode(word, given, '');
  const first = formatDuration(firstWriteAtUs(failover) - failover.faultAtUs);
  return sayCode(`story.${key}`, { ...params, first, slots: saySlots(t, slots) }, '');
}

/** A more exact form of a story's sentence, where more is known. */
function variantOf({ code, outageUs, failover }: Story, hasSlots: boolean): string | null {
  if (code === 'won' && failover?.externalWriteAtUs !== undefined) return 'replacedLive';
  if (code !== 'replaced') return null;
  if (outageUs === 0) return 'replacedUnnoticed';
  return hasSlots ? 'replacedSlots' : null;
}

/** Why a failover gets no further, as the end of a sentence; '' = nothing stands in its way. */
export function sayObstacle(failover: FailoverAnatomy, nameOf: Cast['nameOf']): string {
  return (failover.by === 'cluster' ? clusterWords(failover, nameOf) : watchWords(failover, nameOf))
    .reason;
}

function clusterWords(failover: ClusterFailover, nameOf: Cast['nameOf']) {
  const { waitingFor, nodeTimeoutMs, master } = failover;
  return {
    candidate: nameOf(waitingFor?.candidate ?? -1),
    timeout: sayTimeout(nodeTimeoutMs),
    denier: nameOf(waitingFor?.denier ?? -1),
    reason: waitingFor === null ? '' : sayReason(waitingFor, nameOf(master), nameOf),
  };
}

function watchWords(failover: SentinelFailover, nameOf: Cast['nameOf']) {
  const { waitingFor, downAfterMs, quorum, leader } = failover;
  const { have = 0, need = quorum, candidate = -1, sentinel = leader } = waitingFor ?? {};
  return {
    candidate: nameOf(candidate),
    timeout: sayTimeout(downAfterMs),
    sentinel: nameOf(sentinel),
    have,
    need,
    reason:
      waitingFor === null ? sayUnrest(failover, nameOf) : sayBarrier(waitingFor, failover, nameOf),
  };
}

function sayUnrest(failover: SentinelFailover, nameOf: Cast['nameOf']): string {
  const { unrest } = failover;
  return unrest === null ? '' : sayWhy(say, unrest, factsOfUnrest(failover, nameOf));
}

export function sayTimeout(ms: number): string {
  return `${Number((ms / 1_000).toPrecision(3))} s`;
}

/** If no replica is good, one of them stands for all: the panel has every reason. */
function sayBarrier(
  wait: SentinelWait,
  failover: SentinelFailover,
  nameOf: Cast['nameOf'],
): string {
  const { block, unfit } = wait;
  const about = factsOfWait(wait, failover, nameOf);
  const [first] = unfit;
  if (first !== undefined) {
    const node = nameOf(first.node);
    return sayCode(
      'story.unfit',
      { node, reason: sayWhy(say, first.reason, { ...about, node }) },
      '',
    );
  }
  return block === 'none' ? '' : sayWhy(say, block, about);
}

const say: SayKey = (key, params) => sayCode(key, params, '');

function sayStanding(cause: StandingCause, nameOf: Cast['nameOf'], key: string): string {
  const about = factsOfCause(cause, nameOf);
  const reason = sayWhy(say, cause.id, about);
  return sayCode(key, { ...about, count: cause.nodes.length, reason }, '');
}

/** Why the candidate gets no further; that it never had a copy has itself a reason, which says more. */
function sayReason(wait: FailoverWait, master: string, nameOf: Cast['nameOf']): string {
  const { candidate, keys, ageUs, block, denial, trouble } = wait;
  const age = formatDuration(Math.max(0, ageUs));
  const about = { node: nameOf(candidate), master, keys, age };
  if (denial !== null) return sayWhy(say, denial, about);
  if (block === 'none') return '';
  return sayWhy(say, trouble ?? block, about);
}

/** A few names, else how many there are. */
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
