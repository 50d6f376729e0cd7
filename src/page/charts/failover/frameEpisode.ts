/** Chooses which failover the timeline shows, and the time range around it. */
import type { TimeView } from '../time/TimeView.ts';
import { originOf, type Episode } from '../../../model/protocol/failover/Episode.ts';

/** The margins before and after a failover on the timeline, as fractions of its duration. */
const BEFORE = 0.1;
const AFTER = 0.26;
/**
 * If a failover takes longer than expected, its time range grows in steps of this factor, so that
 * its bars do not shrink continuously.
 */
const GROWTH = 1.5;
const SPAN_MIN_US = 1_000;
/** A late heal widens the range only up to this factor or this length, so that the phases stay readable. */
const AFTERMATH_MAX = { factor: 3, us: 12_000_000 };

/** The later events that the timeline must show together with a failover. */
export interface Aftermath {
  /** The time of the last such event, or -1 if there is none. */
  readonly lastUs: number;
  /** Whether the problem is still going on, so that the range must include the present. */
  readonly isOngoing: boolean;
  /** Whether these events depend on the end of a network fault, which may come much later. */
  readonly awaitsHeal?: boolean;
}

const NO_AFTERMATH: Aftermath = { lastUs: -1, isOngoing: false };

export function frameEpisode(
  episode: Episode,
  nowUs: number,
  { lastUs, isOngoing, awaitsHeal = false }: Aftermath = NO_AFTERMATH,
): TimeView {
  const originUs = originOf(episode);
  const isOpen = episode.endUs < 0;
  let spanUs = isOpen
    ? episode.startUs - originUs + openSpanUs(episode, nowUs)
    : Math.max(SPAN_MIN_US, episode.endUs - originUs);
  const isLimited = awaitsHeal && (!isOpen || episode.isReplaced);
  const limitUs = isLimited ? Math.max(spanUs * AFTERMATH_MAX.factor, AFTERMATH_MAX.us) : Infinity;
  if (!isOngoing) spanUs = Math.max(spanUs, lastUs - originUs);
  else while (originUs + spanUs < nowUs) spanUs *= GROWTH;
  spanUs = Math.min(spanUs, limitUs);
  const after = isOpen || isOngoing ? BEFORE : AFTER;
  return { fromUs: originUs - spanUs * BEFORE, toUs: originUs + spanUs * (1 + after) };
}

/**
 * Returns the time span to show for an ongoing failover. A wait that may never end does not make the
 * span grow by itself, because the finished phases would become too narrow to see.
 */
function openSpanUs({ startUs, expectedUs, phases, isReplaced }: Episode, nowUs: number): number {
  const reachedUs = Math.max(startUs, ...phases.flatMap((one) => [one.startUs, one.endUs]));
  const mayNeverEnd = isReplaced || phases.some(({ state }) => state === 'blocked');
  const neededUs = (mayNeverEnd ? reachedUs : nowUs) - startUs;
  let spanUs = Math.max(SPAN_MIN_US, expectedUs);
  while (spanUs < neededUs) spanUs *= GROWTH;
  return spanUs;
}

/**
 * Returns the most relevant failover at a given time, among those that were caused by the latest
 * fault. A blocked failover is preferred, then an ongoing one, then the one that ended last. A tie
 * goes to the last failover in the list, which matches the page's status headline.
 */
export function leadingEpisode(episodes: readonly Episode[], atUs: number): Episode | undefined {
  const all = episodes.filter(({ startUs }) => startUs <= atUs);
  const begun = all.filter((one) => !all.some((other) => isOvershadowed(one, other)));
  const latestUs = Math.max(...begun.map(({ startUs }) => startUs));
  const weight = ({ endUs, phases }: Episode): number => {
    if (endUs >= 0) return endUs;
    return phases.some(({ state }) => state === 'blocked') ? Infinity : Number.MAX_VALUE;
  };
  return begun
    .filter(({ startUs }) => startUs === latestUs)
    .reduce<Episode | undefined>((a, b) => (a && weight(a) > weight(b) ? a : b), undefined);
}

/**
 * Whether a master came back while an earlier failover was still waiting for its promotion. Only
 * that earlier failover explains the outage that went on.
 */
function isOvershadowed(one: Episode, earlier: Episode): boolean {
  if (one.isReplaced || earlier.startUs >= one.startUs) return false;
  const backUs = one.phases.find(({ state }) => state === 'abandoned')?.endUs ?? Infinity;
  return backUs < (earlier.endUs < 0 ? Infinity : earlier.endUs);
}

/** An earlier failover may make the range this many times as long, so that the phases stay readable. */
const WIDENING_MAX = 3;

/** Widens a failover's range to the faults of those that were still going on when it began. */
export function withEarlierEpisodes(
  view: TimeView,
  episode: Episode,
  all: readonly Episode[],
): TimeView {
  const limitUs = view.toUs - WIDENING_MAX * (view.toUs - view.fromUs);
  let firstUs = originOf(episode);
  for (const one of all.toReversed())
    if (originOf(one) >= limitUs && (one.endUs < 0 || one.endUs > firstUs))
      firstUs = Math.min(firstUs, originOf(one));
  if (firstUs === originOf(episode)) return view;
  const marginUs = ((view.toUs - firstUs) * BEFORE) / 2;
  return { ...view, fromUs: Math.min(view.fromUs, firstUs - marginUs) };
}

export function episodesIn(
  all: readonly Episode[],
  { fromUs, toUs }: TimeView,
): readonly Episode[] {
  return all.filter((one) => originOf(one) <= toUs && (one.endUs < 0 || one.endUs >= fromUs));
}

export function hasOtherShards({ shard: own }: Episode, episodes: readonly Episode[]): boolean {
  return episodes.some(({ shard }) => shard !== own);
}
