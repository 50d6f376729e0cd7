/** Explains why a goal's condition is false, from the facts of the run that was judged. */
import { CLAIM_METRICS } from '../../../../../analysis/runs/claims/claimMetrics.ts';
import {
  countMatches,
  factsSince,
  hasBounds,
  isTrue,
  type EventClaim,
  type MetricClaim,
} from '../../../../../analysis/runs/claims/evaluateClaim.ts';
import { formatDuration } from '../../../../../model/base/formatTime.ts';
import { translateOptional } from '../../../../../text/i18n/translate.ts';
import type { T } from '../../../shared/language/useT.ts';
import { UNAVAILABLE_ERRORS } from '../../../../../model/protocol/Availability.ts';
import type { Claim } from '../../../../../model/protocol/claims/Claim.ts';
import type { RunFacts } from '../../../../../model/protocol/claims/RunFacts.ts';
import type { RunSummary } from '../../../../../model/protocol/Summary.ts';
import { capitalized } from '../../../../../text/sentences/manyRuns/describeSettings.ts';
import { eventText } from '../../../shared/labels/eventText.ts';
import { shardNamer } from '../../../shared/labels/shardNamer.ts';
import { formatMetric } from '../../../shared/labels/useLocalized.ts';
import { listCountedHazards } from '../../../../../model/protocol/metrics/countedHazards.ts';
import type { RunSession } from '../../../../store/session/session.ts';

/** @param wanted the value that the goal needs the condition to have */
export function describeMissed(
  session: RunSession,
  t: T,
  claim: Claim,
  facts: RunFacts,
  wanted = true,
): readonly string[] {
  if (isTrue(claim, facts) === wanted) return [];
  if ('not' in claim) return describeMissed(session, t, claim.not, facts, !wanted);
  if ('holds' in claim)
    return describeMissed(session, t, claim.holds, factsSince(claim.sinceS, facts), wanted);
  if ('metric' in claim) return describeMetric(t, claim, facts, wanted);
  if ('event' in claim) return [describeEvent(session, t, claim, facts, wanted)];
  if ('reply' in claim) {
    const form = hasBounds(claim) ? 'Number' : claim.reply === '*' ? 'Any' : 'Node';
    const params = { node: claim.reply, text: claim.like };
    return [t(`missed.${wanted ? 'noReply' : 'reply'}${form}`, params)];
  }
  const parts = 'all' in claim ? claim.all : 'any' in claim ? claim.any : [];
  return [...new Set(parts.flatMap((one) => describeMissed(session, t, one, facts, wanted)))];
}

function describeMetric(
  t: T,
  claim: MetricClaim,
  facts: RunFacts,
  wanted: boolean,
): readonly string[] {
  const { metric } = claim;
  const { read, unit } = CLAIM_METRICS[metric];
  const count = read(facts);
  if (count === null) return [t('missed.unknown', { metric: t(`lesson.subject_${metric}`) })];
  const need = needOf(claim, count, wanted);
  const format = (value: number): string => formatMetric(value, unit);
  if (metric === 'unavailableShards') {
    const isTooFew = need.kind === 'atLeast' || need.kind === 'above';
    return [
      ...(isTooFew ? describeFailovers(t, facts) : []),
      ...describeShards(t, facts.summary, isTooFew),
    ];
  }
  const fact = t(`missed.${metric}`, { count, value: format(count) });
  // "No replica is in sync" needs no limit, but "12 writes were lost" does if the goal wants 200.
  const isObvious = unit === 'count' && OBVIOUS.has(`${need.kind} ${need.limit}`);
  if (isObvious && metric === 'unsafeStates' && count > 0) return describeHazards(t, facts.summary);
  if (isObvious) return [fact];
  const limit = t(`missed.need_${need.kind}`, { limit: format(need.limit) });
  return [t('missed.withLimit', { fact, limit })];
}

const OBVIOUS: ReadonlySet<string> = new Set(['atMost 0', 'atLeast 1', 'below 1', 'above 0']);

interface Need {
  readonly kind: 'atLeast' | 'atMost' | 'below' | 'above';
  readonly limit: number;
}

/** Returns a bound that the value would have to meet. */
function needOf({ atLeast, atMost }: MetricClaim, value: number, wanted: boolean): Need {
  if (!wanted)
    return atMost === undefined
      ? { kind: 'below', limit: atLeast ?? 0 }
      : { kind: 'above', limit: atMost };
  return atLeast !== undefined && value < atLeast
    ? { kind: 'atLeast', limit: atLeast }
    : { kind: 'atMost', limit: atMost ?? 0 };
}

/** The picture may still show the outage that a failover ends while the goal is being tested. */
function describeFailovers(t: T, { summary, sinceUs }: RunFacts): readonly string[] {
  const nameOf = (node: number): string => summary.nodes[node]?.name ?? '';
  return summary.episodes
    .filter((one) => one.isReplaced && !one.isSuccessorRestarted && one.startUs >= sinceUs)
    .map(({ master, successor }) =>
      t('missed.failedOver', { master: nameOf(master), successor: nameOf(successor) }),
    );
}

const FAILING = ['rejects', 'silent', 'clientsFail'] as const;
type Service = 'accepts' | (typeof FAILING)[number];

/** Names the shards that still accept writes if too few are unavailable, and otherwise the others. */
function describeShards(t: T, summary: RunSummary, isTooFew: boolean): readonly string[] {
  const letterOf = shardNamer(summary);
  const all = summary.shards.map(({ index }) => index);
  // A node that has no slots is a shard of its own, to which no client writes.
  const hasSlots = (shard: number): boolean =>
    summary.slots?.ranges.some(({ owner }) => summary.nodes[owner]?.presentShard === shard) ?? true;
  const shardsThat = (service: Service): readonly number[] =>
    all.filter(
      (one) => serviceOf(summary, one) === service && (service !== 'accepts' || hasSlots(one)),
    );
  const failing = FAILING.filter((service) => shardsThat(service).length > 0);
  const namesAccepting = failing.length === 0 || (isTooFew && shardsThat('accepts').length > 0);
  return (namesAccepting ? (['accepts'] as const) : failing).map((service) => {
    if (letterOf === null) return t(`missed.${service}Unsharded`);
    const letters = shardsThat(service).map(letterOf);
    return t(`missed.${service}`, { count: letters.length, shards: letters });
  });
}

function serviceOf({ availability: { writes, outages } }: RunSummary, shard: number): Service {
  const reason = writes.find((one) => one.shard === shard)?.reason;
  if (reason !== undefined) return UNAVAILABLE_ERRORS[reason] === '' ? 'silent' : 'rejects';
  return outages.some((one) => one.shard === shard && !one.isOver) ? 'clientsFail' : 'accepts';
}

function describeHazards(t: T, summary: RunSummary): readonly string[] {
  return listCountedHazards(summary).map(({ id, nodes }) =>
    t(`missed.hazard_${id}`, {
      nodes: nodes.map((node) => summary.nodes[node]?.name ?? ''),
    }),
  );
}

function describeEvent(
  session: RunSession,
  t: T,
  claim: EventClaim,
  facts: RunFacts,
  wanted: boolean,
): string {
  const { events, summary } = facts;
  const matches = events.filter((event) => countMatches(event, claim, facts) > 0);
  const last = matches.at(-1);
  if (!wanted && last !== undefined) {
    const nameOf = (node: number): string => summary.nodes[node]?.name ?? '?';
    const event = capitalized(eventText(session, last, nameOf, shardNamer(summary), t));
    return t('missed.happened', { event, time: formatDuration(last.atUs) });
  }
  const count = matches.reduce((sum, event) => sum + countMatches(event, claim, facts), 0);
  return t('missed.event', { count, what: nameEvent(t, claim), needed: claim.times ?? 1 });
}

/** An event without a description of its own keeps the name that the challenge's file gives it. */
function nameEvent(t: T, { event, node, facts = {} }: EventClaim): string {
  const kind =
    translateOptional(t, `missed.kind_${event.replace('.', '_')}`) || t('missed.kind', { event });
  const what = node === undefined ? kind : t('missed.onNode', { what: kind, node });
  const details = Object.entries(facts).map(([name, value]) => `${name}: ${value}`);
  if (details.length === 0) return what;
  return t('missed.withDetails', { what, details: details.join(t('runs.comma')) });
}
