import { useEffect, useRef, type ReactNode } from 'react';
import { Group, Panel, Separator, useDefaultLayout, usePanelRef } from 'react-resizable-panels';
import { useT } from '../../views/shared/language/useT.ts';
import { setTimelineExpanded, useLayout } from '../../store/layout.ts';
import { Player } from '../../views/player/Player.tsx';
import {
  defaultHeightPx,
  neededRowsStore,
  wantedHeightPx,
} from '../../views/timeline/timelineHeight.ts';
import { Boundary } from '../notices/Boundary.tsx';
import { Centre } from './Centre.tsx';
import styles from './DesktopLayout.module.css';
import { WithSidePanel } from '../panels/Docks.tsx';
import { panelStorage } from '../panels/panelStorage.ts';
import { useMedia } from '../../ui/useMedia.ts';
import { WithWorkbench } from '../panels/WithWorkbench.tsx';
import { useScopedStore } from '../../store/session/context.ts';

/**
 * The desktop layout, with the selected view above the player. The player has a constant height, unless
 * the user expands it or a covering panel draws its what-if simulations on it.
 */
export function DesktopLayout() {
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const lacksRoom = useMedia('(max-height: 700px)');
  const isForced = useHasWhatIfs() && !lacksRoom;
  const isExpanded = useLayout((layout) => layout.isTimelineExpanded) || isForced;
  const player = (
    <Boundary>
      <Player
        look={isExpanded ? 'full' : 'player'}
        onToggle={isForced ? undefined : () => setTimelineExpanded(!isExpanded)}
      />
    </Boundary>
  );
  return (
    <WithWorkbench>
      <WithSidePanel>
        {isPresenting ? (
          <div className={styles.room} data-room data-expanded={isExpanded || undefined}>
            <Centre />
            {player}
          </div>
        ) : (
          <div className={styles.centre}>
            <Rows>{isExpanded && player}</Rows>
            {!isExpanded && player}
          </div>
        )}
      </WithSidePanel>
    </WithWorkbench>
  );
}

/** Whether the covering panel draws on the timeline. *What would have helped?* opens Compare instead. */
function useHasWhatIfs(): boolean {
  return useLayout(({ cover }) => cover !== null && cover !== 'helped');
}

function useIsShort(): boolean {
  return useMedia('(max-height: 800px)');
}

/** The selected view above the timeline, if any. Double-clicking the separator resets its position. */
function Rows({ children }: { readonly children: ReactNode }) {
  const { rolloutRows, extraRows } = useScopedStore(neededRowsStore);
  const t = useT();
  const rows = useDefaultLayout({
    id: children ? 'rows' : 'rows-alone',
    storage: panelStorage,
    onlySaveAfterUserInteractions: true,
  });
  const isShort = useIsShort();
  const tracks = useLayout((layout) => layout.tracks);
  const hasWhatIfs = useHasWhatIfs();
  const heightPx = wantedHeightPx(
    { isShort, tracks, rolloutRows, extraRows, hasWhatIfs },
    innerHeight,
  );
  const lower = useWantedHeight(heightPx);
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
          defaultSize={heightPx}
          minSize={defaultHeightPx(isShort)}
          groupResizeBehavior="preserve-pixel-size"
          collapsible
        >
          {children}
        </Panel>
      )}
    </Group>
  );
}

/** Resizes the timeline when it needs another height. A height that the user chose is never reduced. */
function useWantedHeight(heightPx: number): ReturnType<typeof usePanelRef> {
  const lower = usePanelRef();
  const before = useRef(heightPx);
  useEffect(() => {
    const previousPx = before.current;
    if (heightPx === previousPx) return undefined;
    // A panel that has just been added has no size until its group has rendered again.
    const frame = requestAnimationFrame(() => {
      before.current = heightPx;
      const sizePx = lower.current?.getSize().inPixels ?? Infinity;
      const isUntouched = sizePx > 0 && sizePx < previousPx + 2;
      if (isUntouched || (heightPx > previousPx && sizePx < heightPx))
        lower.current?.resize(heightPx);
    });
    return () => cancelAnimationFrame(frame);
  }, [lower, heightPx]);
  return lower;
}
