import { useCallback } from 'react';
import { useT } from '../../i18n/useT.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { runStore } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import { branchKeyOf } from '../../store/time/slowMotion.ts';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { useSummarized } from '../runData/useSummarized.ts';
import { readTimeline, type TimelineData } from './readTimeline.ts';
import { AUTOMATIC, useTimelineChoice } from './timelineChoice.ts';

/**
 * The status summary with the latest simulated time that has been displayed on the run's current
 * branch. The failover timeline is drawn from this summary, so that a rewind moves only the cursor
 * and does not erase later events.
 */
let latest: { readonly place: string; readonly summary: RunSummary } | null = null;

/** The time up to which the chart is drawn. */
export function knownUs(): number {
  return Math.max(runClock().nowUs, latest?.summary.nowUs ?? 0);
}

/**
 * @param isInLesson if true, the chart never shows future events, because the lesson may ask the
 *   learner to predict them
 */
export function useTimeline(isInLesson: boolean): TimelineData | null {
  const [t, isNarrow, chosen] = [useT(), useIsNarrow(), useTimelineChoice()];
  const choice = isInLesson ? AUTOMATIC : chosen;
  return useSummarized(
    useCallback(
      (summary: RunSummary) => {
        const options = { t, choice, isNarrow, cursorUs: summary.nowUs };
        return readTimeline(latestSummary(summary, isInLesson), options);
      },
      [t, choice, isNarrow, isInLesson],
    ),
  );
}

function latestSummary(summary: RunSummary, forgetsFuture: boolean): RunSummary {
  const place = branchKeyOf(runStore.getState());
  if (forgetsFuture || latest?.place !== place || summary.nowUs >= latest.summary.nowUs)
    latest = { place, summary };
  return latest.summary;
}
