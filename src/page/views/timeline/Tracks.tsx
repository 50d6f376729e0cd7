import { memo, useEffect, useRef, type ReactNode } from 'react';
import type { TimeView } from '../../charts/time/TimeView.ts';
import { useT } from '../shared/language/useT.ts';
import { useLayout } from '../../store/layout.ts';
import { useSelection } from '../../store/selection.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import { scrollRowIntoView } from '../../ui/useFollowedRow.ts';
import type { LaneRow } from './failover/laneRows.ts';
import { PhaseLane } from './failover/PhaseLane.tsx';
import { Lane } from './failover/Rows.tsx';
import { useIsLargeCluster } from '../shared/largeCluster/useIsLargeCluster.ts';
import { currentView, knownUs } from './camera.ts';
import { Corner } from './Corner.tsx';
import { useSelectedBar } from './followCauses.ts';
import { PhaseTrack } from './PhaseTrack.tsx';
import type { TimelineData, TimelineLook } from './readTimeline.ts';
import { RequestsTrack } from './RequestsTrack.tsx';
import styles from './Timeline.module.css';
import { useRowsBelow } from './useRowsBelow.ts';
import { WorstLag } from './WorstLag.tsx';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { hasReplicas } from '../shared/runData/hasReplicas.ts';
import { useSummarized } from '../shared/runData/useSummarized.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useSession } from '../../store/session/context.ts';

const LagTracks = lazyComponent(() => import('./LagTracks.tsx').then((part) => part.LagTracks));
const LoadTracks = lazyComponent(() => import('./LoadTracks.tsx').then((part) => part.LoadTracks));
const SiteTracks = lazyComponent(() => import('./SiteTracks.tsx').then((part) => part.SiteTracks));

interface TracksProps {
  readonly data: TimelineData;
  readonly look: TimelineLook;
  /** The width of the visible time range. */
  readonly widthEm: number;
}

/** The timeline's rows. The tracks that the user has added follow the default ones. */
export function Tracks({ data, look, widthEm }: TracksProps) {
  const t = useT();
  const list = useRef<HTMLUListElement>(null);
  const tracks = useLayout((layout) => layout.tracks);
  const isLarge = useIsLargeCluster();
  const isFull = look === 'full';
  const node = useSelection((selection) => selection.node);
  const below = useRowsBelow(list);
  const hasFuture = data.requests.some(({ future }) => future !== undefined);
  useEffect(() => scrollTo(list.current, `[data-row-node="${node}"]`), [node]);
  useEffect(() => {
    if (hasFuture && data.nodes.length > 0)
      scrollTo(list.current, '[data-future]:not([data-row-node])');
  }, [hasFuture, data.nodes.length]);
  return (
    <>
      {look !== 'bar' && <Corner rowsBelow={below} isBrief={look === 'player'} />}
      <ul
        ref={list}
        className={styles.rows}
        aria-label={t('timeline.tracks')}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll and holds no control
        tabIndex={isFull || below > 0 ? 0 : undefined}
      >
        {isFull && tracks.includes('phases')
          ? data.phaseTracks.map((row) => <PhaseTrack key={row.name} row={row} widthEm={widthEm} />)
          : look !== 'strip' &&
            look !== 'bar' && <Phases data={data} isBrief={look === 'player'} />}
        {data.load.length > 0 && <LoadTracks tracks={data.load} />}
        {look !== 'player' && group(data.context)}
        {group(data.nodes)}
        {group(data.requests)}
        {look === 'player' && group(data.context)}
        {data.drops !== null && <RequestsTrack drops={data.drops} />}
        {isFull && isLarge && tracks.includes('nodes') && <SiteTracks />}
        {isFull && tracks.includes('lag') && <LagTracks nodes={data.replicas} />}
        {group(data.added)}
      </ul>
    </>
  );
}

/** The phases in one row. Without a failover the row has the lag, unless other rows need its place. */
function Phases({ data, isBrief }: { readonly data: TimelineData; readonly isBrief: boolean }) {
  const session = useSession();
  const hasLag = useSummarized(hasReplicas) === true;
  const isLarge = useIsLargeCluster();
  const canChange = !useLesson(isLessonOpen);
  const selected = useSelectedBar();
  const { phaseTracks, timeout, nodes, requests, mode, phasesTitle: title } = data;
  if (phaseTracks.length > 0)
    return (
      <PhaseLane
        {...{ title, readRange: () => readRange(session), selected, isBrief }}
        phases={phaseTracks}
        timeout={canChange ? timeout : null}
      />
    );
  const isFree = data.load.length === 0 && mode !== 'rollout' && nodes.length + requests.length < 3;
  // The samples of hundreds of replicas would be too costly to compare in every frame.
  return isFree && hasLag && !isLarge && <WorstLag />;
}

function readRange(session: RunSession): readonly [TimeView, number] {
  return [currentView(session), knownUs(session)];
}

function scrollTo(list: HTMLElement | null, selector: string): void {
  const row = list?.querySelector<HTMLElement>(selector);
  if (row) scrollRowIntoView(list, row.offsetTop, row.offsetHeight);
}

function group(rows: readonly LaneRow[]): ReactNode {
  return rows.map((row, at) => <Track key={`${at} ${row.title}`} row={row} />);
}

/** A row keeps its identity while it is unchanged, so most tracks skip most renders. */
const Track = memo(OneTrack);

function OneTrack({ row }: { readonly row: LaneRow }) {
  const selected = useSelectedBar();
  const hasNodes = useLayout((layout) => layout.tracks.includes('nodes'));
  const emphasis = useSelection(({ node, hoverNode }) =>
    hasNodes && row.node === node ? 'selected' : row.node === hoverNode ? 'hovered' : undefined,
  );
  return <Lane row={row} emphasis={emphasis} selected={selected} />;
}
