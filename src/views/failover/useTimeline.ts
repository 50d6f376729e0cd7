import { useCallback } from 'react';
import { useT } from '../../i18n/useT.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { runStore } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { keepSummary, latestSummary } from '../runData/latestSummary.ts';
import { useSummarized } from '../runData/useSummarized.ts';
import { readTimeline, type TimelineData } from './readTimeline.ts';
import { AUTOMATIC, useTimelineChoice } from './timelineChoice.ts';

/** The time up to which the chart is drawn. */
export function knownUs(): number {
  const { summary } = runStore.getState();
  return Math.max(runClock().nowUs, summary === null ? 0 : latestSummary(summary).nowUs);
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
        if (isInLesson) keepSummary(summary);
        return readTimeline(latestSummary(summary), options);
      },
      [t, choice, isNarrow, isInLesson],
    ),
  );
}
