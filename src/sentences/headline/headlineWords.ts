/**
 * Converts the status headline's data (a message ID and its numbers) to a sentence and button
 * labels.
 */
import { formatDuration } from '../../charts/time/formatTime.ts';
import { translateOptional, type T } from '../../i18n/translate.ts';
import type { OutageReason } from '../../protocol/Availability.ts';
import type { ActiveCause } from '../../protocol/Summary.ts';
import { causeTranslator, describeCause } from '../diagnosis/describeCause.ts';
import type { Suggestion } from '../../analysis/headline/suggestions.ts';
import type { Headline } from '../../analysis/headline/headline.ts';
import { topicOfCause } from '../../analysis/headline/topics.ts';
import { factsOfCause } from '../diagnosis/factsOfCause.ts';
import { clusterWords, watchWords } from './failoverWords.ts';
import { firstWriteAtUs } from '../../analysis/outcome.ts';
import type { Cast } from './Cast.ts';
import { describeDowntime, describePastOutage, describeReason } from './downtimeWords.ts';
import { formatNames } from './formatNames.ts';
import { describeRestart, describeRollout, describeRolloutOutages } from './supervisorWords.ts';
import { describeRollback, describeVersionWarning } from './versionWords.ts';
import {
  describeExposed,
  describeFullSync,
  describeHazard,
  describeLag,
  describeUnsafeWrites,
} from './warningWords.ts';

export { castOf, type Cast } from './Cast.ts';

/** A text that replaces the headline's topic, such as a diagnosis or an introduction. */
export interface Story {
  readonly text: string;
  /** Whether the text says which nodes have failed, as that of a mass failure does. */
  readonly namesFaults?: boolean;
}

/** Headlines that begin by saying why their node is unavailable, with the reasons that they cover. */
const STATED_REASONS: Partial<Record<NonNullable<Headline['code']>, readonly OutageReason[]>> = {
  deadUnnoticed: ['down'],
  sdownDead: ['down'],
  alone: ['down'],
  serverDown: ['down'],
  downWithReplica: ['down'],
  downWithoutReplica: ['down'],
  suspectedBusy: ['busy'],
  slotsLost: ['noOwner'],
  dissolved: ['noOwner'],
};

/** Headlines that already report two masters. */
const OF_RIVALS: ReadonlySet<Headline['code']> = new Set([
  'split',
  'stale',
  'minority',
  'replacedRefusing',
]);

/**
 * Headlines for a master that is down in standalone replication, where only an operator can replace
 * it.
 */
const UNREPLACED: ReadonlySet<Headline['code']> = new Set([
  'serverDown',
  'downWithReplica',
  'downWithoutReplica',
]);

/** The headline has room for this many notes about restarts and versions. EXPLAIN lists every problem. */
const RESTART_NOTES_MAX = 2;
const VERSION_WARNINGS_MAX = 2;

/**
 * Returns the whole headline: what clients cannot do now and why, the writes that are lost or at
 * risk, the unsafe states, the supervisor's work, and then the last event with its details.
 */
export function formatHeadline(headline: Headline, cast: Cast, t: T, story?: Story): string {
  const { downtime, failover, code, hazards, exposed, lagging, rollout, restarts } = headline;
  const warnings = headline.versionWarnings.slice(0, VERSION_WARNINGS_MAX);
  const topic = story?.text ?? (repeatsWarning(headline) ? '' : formatTopic(headline, cast, t));
  const isFailingOver = failover !== null && failover.waitingFor !== null;
  const isFailing = downtime !== null && downtime.kind !== 'starting';
  const explainsOutage =
    isFailing && (story !== undefined || isFailingOver || statesReason(headline));
  const statesRivals = story === undefined && OF_RIVALS.has(code);
  const unsafeWrites = describeUnsafeWrites(headline, t);
  // The event that made writes unsafe follows them, unless a hazard is more urgent.
  const explainsWrites = unsafeWrites !== '' && hazards.length + warnings.length === 0;
  const place = explainsOutage ? 'outage' : statesRivals || explainsWrites ? 'hazards' : 'end';
  const topicAt = (wanted: typeof place): string => (place === wanted ? topic : '');
  // During an outage or a failover, the status line below the headline has the lesser warnings.
  const isCalm = !isFailing && !isFailingOver;
  const hasDetails = isCalm && story?.namesFaults !== true;
  const [firstExposed] = isCalm && code !== 'sentinelsFew' ? exposed : [];
  const ofFullSync =
    hasDetails || downtime?.reason === 'slowReplies' || downtime?.reason === 'clientErrors';
  const sentences = [
    describeDowntime(headline, cast, t),
    story?.namesFaults === true ? '' : formatReason(headline, cast, t, story === undefined),
    topicAt('outage'),
    saysClusterDown(headline, story) ? t('headline.meanwhile') : '',
    unsafeWrites,
    topicAt('hazards'),
    ...hazards
      .filter(({ id }) => id !== 'rivalMasters' || !statesRivals)
      .map((hazard) => describeHazard(hazard, cast, t)),
    ...warnings.map((warning) => describeVersionWarning(warning, cast, t)),
    ...(rollout === null ? [] : describeRollout(rollout, cast, t)),
    ...restarts.slice(0, RESTART_NOTES_MAX).map((note) => describeRestart(note, cast, t)),
    firstExposed === undefined ? '' : describeExposed(firstExposed, cast, t),
    topicAt('end'),
    ...(hasDetails ? describeOtherFaults(headline, cast, t) : []),
    hasDetails && lagging !== null ? describeLag(lagging, cast, t) : '',
    ofFullSync ? describeFullSync(headline, cast, t) : '',
    ...describePastOutage(headline, cast, t),
    isCalm ? describeRolloutOutages(headline, cast, t) : '',
    isCalm && warnings.length < VERSION_WARNINGS_MAX ? describeRollback(headline, t) : '',
  ];
  return joinSentences(sentences);
}

/** Whether a version warning describes the topic's problem, and does so more precisely. */
function repeatsWarning({ code, node, cause, versionWarnings }: Headline): boolean {
  return versionWarnings.slice(0, VERSION_WARNINGS_MAX).some(({ id, nodes }) => {
    if (id === 'invalidAddresses') return code === 'misdirected';
    if (id === 'emptiedReplicas')
      return code === 'outOfSync' && cause?.nodes.every((one) => nodes.includes(one));
    const isReplicaDown = code === 'replicaDown' || code === 'replicaGone';
    return id === 'cannotStart' && isReplicaDown && nodes.includes(node);
  });
}

/** Joins the sentences that are not empty, each of them once. Chinese has no space between them. */
function joinSentences(sentences: readonly string[]): string {
  const shown = [...new Set(sentences)].filter((one) => one !== '');
  return shown.join(' ').replaceAll('。 ', '。');
}

function saysClusterDown({ areAllMastersRejecting, downtime }: Headline, story?: Story): boolean {
  return areAllMastersRejecting && downtime?.kind !== 'starting' && story?.namesFaults !== true;
}

/** Whether the topic's own sentence says why the shards are unavailable. */
function statesReason({ downtime, code, failover, node, cause }: Headline): boolean {
  if (downtime === null || code === null) return false;
  if (failover === null && cause !== null) return cause === downtime.cause;
  const subject = failover?.master ?? node;
  return (
    STATED_REASONS[code]?.includes(downtime.reason) === true &&
    downtime.nodes.every((one) => one === subject)
  );
}

/**
 * Says why there is a downtime. It is empty if there is none, or if another sentence says it.
 *
 * @param hasTopic whether the topic's sentence is shown too
 */
export function formatReason(headline: Headline, cast: Cast, t: T, hasTopic: boolean): string {
  const { downtime, areAllMastersRejecting } = headline;
  if (downtime === null || (hasTopic && statesReason(headline))) return '';
  const { kind, reason, cause } = downtime;
  if (kind === 'starting' && reason !== 'noOwner') return '';
  if (cause !== null) return formatCause(cause, cast.nameOf, t);
  return reason === 'clusterDown' && areAllMastersRejecting
    ? t('headline.meanwhile')
    : describeReason(downtime, cast, t);
}

function describeOtherFaults({ alsoOut }: Headline, cast: Cast, t: T): readonly string[] {
  return (['down', 'frozen'] as const).flatMap((reason) => {
    const nodes = alsoOut.filter(
      (node) => (cast.isPaused?.(node) === true) === (reason === 'frozen'),
    );
    const about = { names: formatNames(nodes, cast.nameOf, t), count: nodes.length };
    return nodes.length === 0 ? [] : [t(`headline.reason_${reason}`, about)];
  });
}

/** Describes the headline's event or problem, without the present state. */
export function formatTopic(headline: Headline, cast: Cast, t: T): string {
  const { nameOf, successorOf } = cast;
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
  if ((code === 'replicaDown' || code === 'replicaGone') && cast.isPaused?.(node) === true)
    return t('headline.replicaPaused', { master: nameOf(node) });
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
    ...(failover.by === 'cluster'
      ? clusterWords(failover, nameOf, t)
      : watchWords(failover, nameOf, t)),
    ...(cause === null
      ? {}
      : { reason: describeCause(causeTranslator(t), cause.id, factsOfCause(cause, nameOf)) }),
  };
  const first = formatDuration(firstWriteAtUs(failover) - failover.faultAtUs);
  const key = `headline.${variantOf(headline) ?? code}`;
  const sentence = translateOptional(t, key, { ...params, first });
  const voteless = code === 'noMajority' ? (cast.slotlessMasters?.() ?? []) : [];
  if (voteless.length === 0) return sentence;
  const about = { names: formatNames(voteless, nameOf, t), count: voteless.length };
  return joinSentences([sentence, t('headline.noVote', about)]);
}

/** Returns a more specific variant of the headline's sentence if more details are known. */
function variantOf({ code, failover }: Headline): string | null {
  if (failover === null || (code !== 'won' && code !== 'replaced')) return null;
  if (failover.externalWriteAtUs !== undefined) return 'replacedLive';
  const isFresh = code === 'won' || failover.writeOkAtUs < 0;
  return isFresh && failover.isForced && failover.by === 'cluster' ? 'wonOrdered' : null;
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
