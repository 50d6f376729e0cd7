/** Chooses which failover the timeline shows, and the time range around it. */
import type { TimeView } from '../time/TimeView.ts';
import type { Episode } from './Episode.ts';

/** The margins before and after a failover on the timeline, as fractions of its duration. */
const BEFORE = 0.1;
const AFTER = 0.26;
/**
 * If a failover takes longer than expected, its time range grows in steps of this factor, so that
 * its bars do not shrink continuously.
 */
const GROWTH = 1.5;
const SPAN_MIN_US = 1_000;

export function frameEpisode(episode: Episode, nowUs: number): TimeView {
  const { startUs, endUs } = episode;
  const spanUs = endUs < 0 ? openSpanUs(episode, nowUs) : Math.max(SPAN_MIN_US, endUs - startUs);
  const after = endUs < 0 ? BEFORE : AFTER;
  return { fromUs: startUs - spanUs * BEFORE, toUs: startUs + spanUs * (1 + after) };
}

/**
 * Returns the time span to show for an ongoing failover. The span does not grow during a wait that
 * may never end, because the finished phases would become too narrow to see.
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
  const begun = episodes.filter(({ startUs }) => startUs <= atUs);
  const latestUs = Math.max(...begun.map(({ startUs }) => startUs));
  const weight = ({ endUs, phases }: Episode): number => {
    if (endUs >= 0) return endUs;
    return phases.some(({ state }) => state === 'blocked') ? Infinity : Number.MAX_VALUE;
  };
  return begun
    .filter(({ startUs }) => startUs === latestUs)
    .reduce<Episode | undefined>((a, b) => (a && weight(a) > weight(b) ? a : b), undefined);
}
