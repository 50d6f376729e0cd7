import { GitBranch } from 'lucide-react';
import { useEffect, useRef, type CSSProperties, type KeyboardEvent, type RefObject } from 'react';
import { textEm } from '../../../model/base/textEm.ts';
import { formatDuration } from '../../../model/base/formatTime.ts';
import { useT } from '../shared/language/useT.ts';
import { useLayout } from '../../store/layout.ts';
import { useWithheld } from '../../store/lesson/useWithheld.ts';
import { futureStore } from '../../store/time/future.ts';
import { isPast } from '../../store/time/toNow.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { useMomentName } from './MomentMarks.tsx';
import { Plot } from './Plot.tsx';
import type { TimelineData, TimelineLook } from './readTimeline.ts';
import styles from './Timeline.module.css';
import { Legend, RolloutLegend, TimelineControls } from './TimelineControls.tsx';
import { neededRowsStore } from './timelineHeight.ts';
import { onTimelineKey } from './timelineKeys.ts';
import { useTimeline } from './useTimeline.ts';
import { useRun, useScopedStore, useSession, useWorkspace } from '../../store/session/context.ts';
import type { RunSession } from '../../store/session/session.ts';

const EventList = lazyComponent(() => import('./EventList.tsx').then((part) => part.EventList));
const Details = lazyComponent(() => import('./Details.tsx').then((part) => part.Details));

/** A strip grows by a row for each affected shard, and then scrolls. */
const STRIP_LANES_MAX = 4;

/** The width of the titles in the player, which grows for a long title. */
const TITLES_EM = { least: 5.6, most: 13, withValue: 11 };

/**
 * The page's timeline, whose tracks share one axis and one cursor. It scrolls with the current time
 * until a fault occurs, then shows the failover from the fault to the end of its consequences. It
 * frames a rollout as a whole.
 */
export function Timeline({ look = 'full' }: { readonly look?: TimelineLook }) {
  const t = useT();
  const data = useTimeline(look);
  const plot = useRef<HTMLDivElement>(null);
  const withheld = useWithheld();
  useReportedRows(look === 'full' ? data : null);
  if (data === null || (look === 'lesson' && data.framed === null && data.load.length === 0))
    return null;
  // A blocked phase says in advance that the failover will not happen, and what to do about it.
  const isBlocked = data.phaseTracks.some(({ state }) => state === 'blocked');
  if (withheld === 'charts' || (withheld === 'advice' && isBlocked)) return null;
  if (look === 'full' || look === 'lesson') return <TitledTimeline {...{ data, look, plot }} />;
  return (
    <section
      className={styles.plain}
      data-look={look}
      data-testid={look === 'bar' ? 'scrubber' : 'failover-timeline'}
      aria-label={t(look === 'bar' ? 'timeline.tab' : 'failover.title')}
      style={sizesOf(data)}
    >
      <Plot data={data} look={look} plot={plot} />
    </section>
  );
}

/** Tells the layout how many rows the expanded timeline needs. */
function useReportedRows(data: TimelineData | null): void {
  const workspace = useWorkspace();
  const rolloutRows = data?.mode === 'rollout' ? data.nodes.length + data.requests.length : 0;
  const extraRows = data?.extraRows;
  useEffect(() => {
    if (extraRows !== undefined) neededRowsStore.set(workspace, { rolloutRows, extraRows });
  }, [workspace, rolloutRows, extraRows]);
}

function sizesOf(data: TimelineData): CSSProperties {
  const { context, requests, nodes, load, extraRows, phasesTitle } = data;
  const titles = [...context, ...requests, ...nodes].map(({ title }) => title);
  const widths = [...titles, phasesTitle].map((title) => textEm(title) + 1);
  const least = load.length > 0 ? TITLES_EM.withValue : TITLES_EM.least;
  return {
    '--lanes': Math.min(STRIP_LANES_MAX, Math.max(1, context.length + requests.length)),
    '--extra-rows': extraRows,
    '--title-ems': Math.min(TITLES_EM.most, Math.max(least, ...widths)),
  } as CSSProperties;
}

interface TitledTimelineProps {
  readonly data: TimelineData;
  readonly look: 'full' | 'lesson';
  readonly plot: RefObject<HTMLDivElement | null>;
}

function TitledTimeline({ data, look, plot }: TitledTimelineProps) {
  const session = useSession();
  const t = useT();
  const isNarrow = useIsNarrow();
  const isFull = look === 'full';
  const added = useLayout((layout) => layout.tracks);
  const tracks = isFull ? added : [];
  const { mode, episode, episodes, rollouts, rolloutKind, newestUs } = data;
  const usual = data.load.length > 0 && episode === null ? 'timeline.loadTitle' : 'failover.title';
  const title = t(mode === 'rollout' ? `failover.title_${rolloutKind}` : usual);
  return (
    <section
      className={styles.timeline}
      data-testid="failover-timeline"
      data-look={look}
      data-tracks={tracks.length > 0 || undefined}
      data-rollout={mode === 'rollout' || undefined}
      aria-label={title}
      style={sizesOf(data)}
    >
      <header className={styles.head}>
        <h2>{title}</h2> <p>{isFull ? <Note text={data.note} /> : data.note}</p>
        {isFull && (
          <TimelineControls
            {...{ mode, episode, episodes, rollouts, rolloutKind, newestUs, plot }}
            hasLegend={data.load.length === 0}
          />
        )}
      </header>
      <div className={styles.body}>
        <Plot data={data} look={look} plot={plot} />
        {tracks.includes('events') && (
          <div
            role="presentation"
            className={styles.side}
            onKeyDown={(event) => onListKey(session, event)}
          >
            <EventList />
          </div>
        )}
        {tracks.includes('details') && (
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
      {isFull && isNarrow && data.load.length === 0 && <Legend />}
    </section>
  );
}

/** Names the what-if simulation or the moment that is shown or, after a rewind, says what an action would do. */
function Note({ text }: { readonly text: string }) {
  const t = useT();
  const whatIf = useScopedStore(futureStore, ({ shown }) => shown?.label);
  const isLive = useRun((run) => run.isLive);
  const ago = useRun((run) =>
    isPast(run) ? formatDuration(run.transport.headUs - run.transport.nowUs) : null,
  );
  const moment = useMomentName();
  if (whatIf === undefined && moment !== '')
    return <output className={styles.named}>{moment}</output>;
  if (whatIf !== undefined || ago === null) return whatIf ?? text;
  return (
    <output className={styles.past} aria-live="off">
      <GitBranch size={14} aria-hidden /> {t(isLive ? 'live.past' : 'timeline.past', { ago })}
    </output>
  );
}

/** Passes keys from the event list to the timeline, except typed text and Enter on a button. */
function onListKey(session: RunSession, event: KeyboardEvent): void {
  const { target, key } = event;
  const isOwn = target instanceof HTMLInputElement || key === 'Enter';
  if (event.ctrlKey || event.metaKey || event.altKey || isOwn || !onTimelineKey(session, event))
    return;
  event.preventDefault();
  event.stopPropagation();
}
