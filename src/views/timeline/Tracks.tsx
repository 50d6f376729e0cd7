import { memo, useEffect, useRef, type ReactNode } from 'react';
import { useT } from '../../i18n/useT.ts';
import { useLayout } from '../../store/layout.ts';
import { useSelection } from '../../store/selection.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import { scrollRowIntoView } from '../../ui/useFollowedRow.ts';
import type { LaneRow } from '../failover/laneRows.ts';
import { Lane } from '../failover/Rows.tsx';
import { useIsLargeCluster } from '../large/useIsLargeCluster.ts';
import { useSelectedBar } from './followCauses.ts';
import { PhaseTrack } from './PhaseTrack.tsx';
import type { TimelineData, TimelineLook } from './readTimeline.ts';
import { RequestsTrack } from './RequestsTrack.tsx';
import styles from './Timeline.module.css';

const LagTracks = lazyComponent(() => import('./LagTracks.tsx').then((part) => part.LagTracks));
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
  const [isLarge, isFull] = [useIsLargeCluster(), look === 'full'];
  const node = useSelection((selection) => selection.node);
  const hasFuture = data.requests.some(({ future }) => future !== undefined);
  useEffect(() => scrollTo(list.current, `[data-row-node="${node}"]`), [node]);
  useEffect(() => {
    if (hasFuture && data.nodes.length > 0)
      scrollTo(list.current, '[data-future]:not([data-row-node])');
  }, [hasFuture, data.nodes.length]);
  return (
    <ul
      ref={list}
      className={styles.rows}
      aria-label={t('timeline.tracks')}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll and holds no control
      tabIndex={isFull ? 0 : undefined}
    >
      {data.phaseTracks.map((row) => (
        <PhaseTrack key={row.name} row={row} data={data} widthEm={widthEm} />
      ))}
      {group(data.nodes)}
      {group(data.requests)}
      {data.drops !== null && <RequestsTrack drops={data.drops} />}
      {isFull && isLarge && tracks.includes('nodes') && <SiteTracks />}
      {isFull && tracks.includes('lag') && <LagTracks nodes={data.replicas} />}
      {group(data.added)}
    </ul>
  );
}

function scrollTo(list: HTMLElement | null, selector: string): void {
  const row = list?.querySelector<HTMLElement>(selector);
  if (row) scrollRowIntoView(list, row.offsetTop, row.offsetHeight);
}

function group(rows: readonly LaneRow[]): ReactNode {
  return rows.map((row, at) => <Track key={`${at} ${row.title}`} row={row} isFirst={at === 0} />);
}

/** A row keeps its identity while it is unchanged, so most tracks skip most renders. */
const Track = memo(OneTrack);

function OneTrack({ row, isFirst }: { readonly row: LaneRow; readonly isFirst: boolean }) {
  const selected = useSelectedBar();
  const hasNodes = useLayout((layout) => layout.tracks.includes('nodes'));
  const emphasis = useSelection(({ node, hoverNode }) =>
    hasNodes && row.node === node ? 'selected' : row.node === hoverNode ? 'hovered' : undefined,
  );
  return <Lane row={row} isFirst={isFirst} emphasis={emphasis} selected={selected} />;
}
