/** Turns the headline into at most two sentences, and its suggested actions into button labels. */
import type { Headline } from '../../../analysis/runs/headline/headline.ts';
import type { Statement } from '../../../analysis/runs/headline/Statement.ts';
import type { Suggestion } from '../../../analysis/runs/headline/suggestions.ts';
import { isObstacle } from '../../../model/protocol/failover/Obstacle.ts';
import { translateOptional, type T } from '../../i18n/translate.ts';
import { joinSentences } from '../joinSentences.ts';
import { respaced } from '../respaced.ts';
import type { Cast } from './Cast.ts';
import { formatStatement } from './statementWords.ts';

/** The most words that an audience can read from a projector while the run continues. */
const HEADLINE_WORDS_MAX = 34;
/** A Chinese word has about this many characters. */
const CHARACTERS_PER_WORD = 1.7;

type Sentences = Pick<Headline, 'lead' | 'support'>;

/**
 * @param event a text about the latest event that the page has from another source, such as the
 *   introduction or a mass failure. It supports an outage or a split brain, and leads otherwise.
 */
export function formatHeadline(headline: Sentences, cast: Cast, t: T, event?: string): string {
  const [lead, support] = withEvent(headline, event);
  const short = shortTranslator(t);
  const say = (part: Statement | string | null, words: T): string =>
    part === null || typeof part === 'string' ? (part ?? '') : formatStatement(part, cast, words);
  // The reason for an outage matters more than its length, which the timeline also shows.
  const mixed = [[short, t] as const, [t, short] as const];
  if (headline.lead?.kind !== 'outage') mixed.reverse();
  for (const [first, second] of [[t, t] as const, ...mixed, [short, short] as const]) {
    const text = joinSentences([say(lead, first), say(support, second)]);
    if (countWords(text) <= HEADLINE_WORDS_MAX) return respaced(text);
  }
  return joinSentences([say(lead, short)]);
}

/** The steps of a failover that proceeds by itself. A blocked failover is reported after its outage. */
function isPhase(statement: Statement | null): boolean {
  if (statement?.kind !== 'wait') return statement?.kind === 'spreading';
  const { step } = statement;
  return !isObstacle(step) && step !== 'wronglyDown' && step !== 'votesRefused';
}

/** Like `formatHeadline`, but the present phase of a failover comes before its outage, if both fit. */
export function formatWithPhaseFirst(headline: Sentences, cast: Cast, t: T): string {
  const { lead, support } = headline;
  if (lead?.kind !== 'outage' || !isPhase(support)) return formatHeadline(headline, cast, t);
  const both = formatHeadline({ lead: support, support: lead }, cast, t);
  const alone = formatHeadline({ lead: support, support: null }, cast, t);
  return both.length > alone.length ? both : formatHeadline(headline, cast, t);
}

function withEvent(
  { lead, support }: Sentences,
  event: string | undefined,
): readonly [Statement | string | null, Statement | string | null] {
  if (event === undefined) return [lead, support];
  if (lead?.kind === 'outage' || lead?.kind === 'splitBrain') return [lead, event];
  return [event, support?.kind === 'lost' || support?.kind === 'atRisk' ? support : null];
}

/** Prefers the `Short` variant of each string that has one. */
function shortTranslator(t: T): T {
  return (key, params) => translateOptional(t, `${key}Short`, params) || t(key, params);
}

/**
 * Returns a translator that leaves out durations and counts of writes. The text that it gives changes
 * only when something new has happened.
 */
export function withoutMeasurements(t: T): T {
  return (key, params) => t(key, { ...params, length: '', time: '', many: '' });
}

export function countWords(text: string): number {
  const characters = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  const words = text.match(/[^\s\p{Script=Han}，。：；、（）？]+/gu)?.length ?? 0;
  return words + Math.ceil(characters / CHARACTERS_PER_WORD);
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
  { nameOf }: Pick<Cast, 'nameOf'>,
  t: T,
): string {
  return t(OFFERS[action], { name: nameOf(node), count: lost });
}
