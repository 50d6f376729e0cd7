import { useCallback, useEffect, useMemo, useSyncExternalStore } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { spanUs } from '../../charts/time/TimeView.ts';
import { useT } from '../shared/language/useT.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { hidesRiskAt } from '../../../content/lessons/withheld.ts';
import { useLayout } from '../../store/layout.ts';
import { stepSubject, useLesson } from '../../store/lesson/lesson.ts';
import { useSelection } from '../../store/selection.ts';
import { futureStore } from '../../store/time/future.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { withStableLabels } from './failover/runningLabels.ts';
import { keepSummary, latestSummary } from '../shared/runData/latestSummary.ts';
import { useSummarized } from '../shared/runData/useSummarized.ts';
import { AUTOMATIC, rowsRange, useCamera, type Zoom } from './camera.ts';
import { readTimeline, type TimelineData, type TimelineLook } from './readTimeline.ts';
import { useRunWords } from './useRunWords.ts';
import { showsLoad } from '../../../analysis/runs/headline/showsLoad.ts';
import { useFailureSubject, useWantedSubject } from '../../store/subject.ts';
import { useScopedStore, useSession } from '../../store/session/context.ts';

const addedRows = lazyPart(() => import('./addedRows.ts').then((part) => part.withAddedRows));

export function useTimeline(look: TimelineLook): TimelineData | null {
  const session = useSession();
  const t = useT();
  const isNarrow = useIsNarrow();
  const words = useRunWords();
  const zoom = useSteppedZoom();
  const suspect = useFailureSubject();
  const preferred = useLesson((lesson) => (suspect < 0 ? stepSubject(lesson) : suspect));
  const hidesRisk = useLesson(({ state }) => state !== null && hidesRiskAt(state));
  const choice = useCamera((camera) => (look === 'lesson' ? AUTOMATIC : camera.choice));
  const tracks = useLayout((layout) => layout.tracks);
  const focus = useSelection((selection) => selection.node);
  const event = useSelection((selection) => selection.event);
  const future = useScopedStore(futureStore, ({ shown }) => shown);
  const subject = useWantedSubject();
  const hasAdded = tracks.length > 0 || event !== null || future !== null;
  const add = useAddedRows(look === 'full' && hasAdded);
  return useSummarized(
    useCallback(
      (summary: RunSummary) => {
        // A lesson never shows future events, because it may ask the learner to predict them.
        if (look === 'lesson') keepSummary(session, summary);
        const latest = latestSummary(session, summary);
        const data = readTimeline(session, hidesRisk ? withoutRisk(latest) : latest, {
          t,
          choice,
          preferred,
          isNarrow,
          cursorUs: summary.nowUs,
          look,
          zoom,
          hasLoad: showsLoad(summary, subject),
          tracks,
          ...(add && {
            add: (rows, facts) =>
              add(session, rows, facts, { tracks, words, focus, event, future }),
          }),
        });
        return data && withStableRows(data);
      },
      [
        session,
        t,
        choice,
        preferred,
        hidesRisk,
        isNarrow,
        look,
        zoom,
        focus,
        add,
        tracks,
        words,
        event,
        future,
        subject,
      ],
    ),
  );
}

function withStableRows(data: TimelineData): TimelineData {
  const { requests, added } = data;
  return { ...data, requests: requests.map(withStableLabels), added: added.map(withStableLabels) };
}

function useAddedRows(hasAdded: boolean) {
  const add = useSyncExternalStore(addedRows.listen, () => (hasAdded ? addedRows.now() : null));
  useEffect(() => {
    if (hasAdded) void addedRows.fetch();
  }, [hasAdded]);
  return add;
}

/** The writes at risk are then shown like any other accepted writes. */
function withoutRisk(summary: RunSummary): RunSummary {
  const periods = summary.unsafeTimes.periods.filter(({ status }) => status !== 'atRisk');
  return { ...summary, unsafeTimes: { ...summary.unsafeTimes, periods } };
}

/** Returns a range that covers the user's zoom, and that changes only in the steps of `rowsRange`. */
function useSteppedZoom(): Zoom | null {
  const [fromUs, lengthUs, isFollowing] = useCamera(
    useShallow(({ zoom }): readonly [number?, number?, boolean?] => {
      const range = zoom && rowsRange(zoom.view);
      return range ? [range.fromUs, spanUs(range) / 3, zoom.isFollowing] : [];
    }),
  );
  return useMemo(
    () =>
      fromUs === undefined || lengthUs === undefined
        ? null
        : { view: { fromUs, toUs: fromUs + lengthUs }, isFollowing: isFollowing === true },
    [fromUs, lengthUs, isFollowing],
  );
}
