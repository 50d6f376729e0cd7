import { useEffect, useRef, type ReactNode } from 'react';
import { Group, Panel, Separator, useDefaultLayout, usePanelRef } from 'react-resizable-panels';
import { useT } from '../i18n/useT.ts';
import { setDockOpen, useLayout } from '../store/layout.ts';
import { onNodeClick } from '../store/selection.ts';
import { Timeline } from '../views/timeline/panel.tsx';
import { Boundary } from './Boundary.tsx';
import { Centre, useCentreTab } from './Centre.tsx';
import styles from './DesktopLayout.module.css';
import { WithCover } from './Docks.tsx';
import { panelStorage } from './panelStorage.ts';
import { challengeOf, useLesson } from '../store/lesson/lesson.ts';
import { useMedia } from '../ui/useMedia.ts';

/** The timeline's share of the height in percent, by default and after the user has added a track. */
const TIMELINE_SHARE = 35;
const TRACKS_SHARE = 50;

/**
 * The desktop layout, with the selected view above the timeline. Outside the Overview the timeline
 * is a strip, unless the user expands it or a covering panel draws its what-if simulations on it.
 * In a short window, a challenge's bar needs that room on the Overview too.
 */
export function DesktopLayout() {
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const isExpanded = useLayout((layout) => layout.isTimelineExpanded);
  const isCovered = useLayout((layout) => layout.cover !== null);
  const isShort = useMedia('(max-height: 800px)');
  const isCrowded = useLesson(challengeOf) !== undefined && isShort;
  const canCollapse = (useCentreTab() !== 'overview' || isCrowded) && !isCovered;
  const isStrip = canCollapse && !isExpanded;
  useEffect(
    () => (isPresenting ? undefined : onNodeClick(() => setDockOpen('nodes', true))),
    [isPresenting],
  );
  const timeline = (
    <Boundary>
      <Timeline look={isStrip ? 'strip' : 'full'} canCollapse={canCollapse} />
    </Boundary>
  );
  return (
    <WithCover>
      {isPresenting ? (
        <div className={styles.room} data-room data-strip={isStrip || undefined}>
          <Centre />
          {timeline}
        </div>
      ) : (
        <div className={styles.centre}>
          <Rows>{!isStrip && timeline}</Rows>
          {isStrip && timeline}
        </div>
      )}
    </WithCover>
  );
}

/** The selected view above the timeline, if any. Double-clicking the separator resets its position. */
function Rows({ children }: { readonly children: ReactNode }) {
  const t = useT();
  const rows = useDefaultLayout({
    id: children ? 'rows' : 'rows-alone',
    storage: panelStorage,
    onlySaveAfterUserInteractions: true,
  });
  const lower = useRoomForTracks();
  return (
    <Group {...rows} orientation="vertical" className={styles.columns}>
      <Panel id="upper" minSize={240}>
        <Centre />
      </Panel>
      {children && <Separator className={styles.level} aria-label={t('app.resizeTimeline')} />}
      {children && (
        <Panel
          id="lower"
          panelRef={lower}
          defaultSize={`${TIMELINE_SHARE}%`}
          minSize={224}
          collapsible
        >
          {children}
        </Panel>
      )}
    </Group>
  );
}

/** Enlarges the timeline when the user adds rows to it, and shrinks it after the last has gone. */
function useRoomForTracks(): ReturnType<typeof usePanelRef> {
  const lower = usePanelRef();
  const count = useLayout(({ tracks }) => tracks.filter((track) => track !== 'details').length);
  const before = useRef(count);
  useEffect(() => {
    const share = Math.round(lower.current?.getSize().asPercentage ?? 0);
    if (count > before.current && share < TRACKS_SHARE) lower.current?.resize(`${TRACKS_SHARE}%`);
    if (count === 0 && share === TRACKS_SHARE && before.current > 0)
      lower.current?.resize(`${TIMELINE_SHARE}%`);
    before.current = count;
  }, [lower, count]);
  return lower;
}
