import { ChevronUp, GitBranch } from 'lucide-react';
import { useRef, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { formatDuration } from '../../charts/time/formatTime.ts';
import { useT } from '../../i18n/useT.ts';
import { setTimelineExpanded, useLayout } from '../../store/layout.ts';
import { useWithheld } from '../../store/lesson/useWithheld.ts';
import { useRun } from '../../store/run.ts';
import { futureStore } from '../../store/time/future.ts';
import { isPast } from '../../store/time/toNow.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { Chart } from '../chart/Chart.tsx';
import { Plot } from './Plot.tsx';
import type { TimelineLook } from './readTimeline.ts';
import styles from './Timeline.module.css';
import { Legend, RolloutLegend, TimelineControls } from './TimelineControls.tsx';
import { onTimelineKey } from './timelineKeys.ts';
import { useTimeline } from './useTimeline.ts';

const EventList = lazyComponent(() => import('./EventList.tsx').then((part) => part.EventList));
const Details = lazyComponent(() => import('./Details.tsx').then((part) => part.Details));

interface TimelineProps {
  readonly look?: TimelineLook;
  /** Whether the user can collapse the timeline to a strip. */
  readonly canCollapse?: boolean;
}

/**
 * The page's timeline, whose tracks share one axis and one cursor. It scrolls with the current time
 * until a fault occurs, then shows the failover from the fault to the end of its consequences. It
 * frames a rollout as a whole.
 */
export function Timeline({ look = 'full', canCollapse = false }: TimelineProps) {
  const [t, isNarrow] = [useT(), useIsNarrow()];
  const data = useTimeline(look);
  const tracks = useLayout((layout) => layout.tracks);
  const plot = useRef<HTMLDivElement>(null);
  const withheld = useWithheld();
  if (data === null || (look === 'lesson' && data.framed === null)) return null;
  // A blocked phase says in advance that the failover will not happen, and what to do about it.
  const isBlocked = data.phaseTracks.some(({ state }) => state === 'blocked');
  if (withheld === 'charts' || (withheld === 'advice' && isBlocked)) return null;
  if (look === 'strip')
    return (
      <section
        className={styles.strip}
        data-testid="failover-timeline"
        aria-label={t('failover.title')}
      >
        <Plot data={data} look={look} plot={plot} />
        <IconButton
          icon={<ChevronUp size={16} />}
          label={t('timeline.expand')}
          onClick={() => setTimelineExpanded(true)}
        />
      </section>
    );
  const { mode, episode, episodes, rollouts, rolloutKind, newestUs } = data;
  const isFull = look === 'full';
  return (
    <Chart
      testId="failover-timeline"
      title={t(mode === 'rollout' ? `failover.title_${rolloutKind}` : 'failover.title')}
      note={isFull ? <Note text={data.note} /> : data.note}
      controls={
        isFull && (
          <TimelineControls
            {...{ mode, episode, episodes, rollouts, rolloutKind, newestUs }}
            plot={plot}
            canCollapse={canCollapse}
          />
        )
      }
    >
      <div
        className={styles.body}
        data-look={look}
        data-rollout={mode === 'rollout' ? tracks.length : undefined}
      >
        <Plot data={data} look={look} plot={plot} />
        {isFull && tracks.includes('events') && (
          <div role="presentation" className={styles.side} onKeyDown={onListKey}>
            <EventList />
          </div>
        )}
        {isFull && tracks.includes('details') && (
          <div className={styles.side}>
            <Details data={data} />
          </div>
        )}
      </div>
      {mode === 'rollout' && (
        <RolloutLegend
          hasOutage={isFull && data.requests.some(({ spans }) => spans.some((one) => one.episode))}
        />
      )}
      {isFull && isNarrow && <Legend />}
    </Chart>
  );
}

/** Names the what-if simulation that is shown or, after a rewind, says what an action would do. */
function Note({ text }: { readonly text: string }) {
  const t = useT();
  const whatIf = useStore(futureStore, ({ shown }) => shown?.label);
  const isLive = useRun((run) => run.isLive);
  const ago = useRun((run) =>
    isPast(run) ? formatDuration(run.transport.headUs - run.transport.nowUs) : null,
  );
  if (whatIf !== undefined || ago === null) return whatIf ?? text;
  return (
    <output className={styles.past} aria-live="off">
      <GitBranch size={14} aria-hidden /> {t(isLive ? 'live.past' : 'timeline.past', { ago })}
    </output>
  );
}

/** Passes keys from the event list to the timeline, except typed text and Enter on a button. */
function onListKey(event: KeyboardEvent): void {
  const { target, key } = event;
  const isOwn = target instanceof HTMLInputElement || key === 'Enter';
  if (event.ctrlKey || event.metaKey || event.altKey || isOwn || !onTimelineKey(event)) return;
  event.preventDefault();
  event.stopPropagation();
}
