import type { ReactNode } from 'react';
import { useT } from '../../views/shared/language/useT.ts';
import { showCentreTab, useLayout } from '../../store/layout.ts';
import { challengeOf, useLesson } from '../../store/lesson/lesson.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import { TabPanes } from '../../ui/TabPanes.tsx';
import { FaultPalette } from '../../views/picture/faults/FaultPalette.tsx';
import type { PanelName } from '../../views/shared/panels/Panel.ts';
import { Boundary } from '../notices/Boundary.tsx';
import styles from './DesktopLayout.module.css';
import { DockButtons } from '../panels/DockButtons.tsx';
import { asTab } from '../panels/PanelPane.tsx';
import { CENTRE_PANELS } from '../panels/panels.ts';
import { useIsShown } from '../panels/shownPanels.ts';
import { StatusBar } from './StatusBar.tsx';
import { UnderSidePanel } from '../panels/Docks.tsx';
import { useReplayedPhase } from '../../store/time/replayPhase.ts';
import { useMedia } from '../../ui/useMedia.ts';

const PresenterControls = lazyComponent(() =>
  import('./PresenterControls.tsx').then((part) => part.PresenterControls),
);

const PhaseMessages = lazyComponent(() =>
  import('../../views/tabs/messages/PhaseMessages.tsx').then((part) => part.PhaseMessages),
);

/** From this height on, a replayed phase has its sequence diagram below the picture. */
const TALL_WINDOW_PX = 950;

/** Returns the name of the selected view. One that does not apply to the run gives way to the Overview. */
function useCentreTab(): PanelName {
  const wanted = useLayout((layout) => layout.centreTab);
  const isThere = useIsShown();
  return (
    CENTRE_PANELS.find(({ panel }) => panel.name === wanted && isThere(panel))?.panel.name ??
    'overview'
  );
}

/**
 * The centre of the page, beside the side panel: the tabs, the status headline and the selected
 * view.
 */
export function Centre() {
  const t = useT();
  const isThere = useIsShown();
  const panes = CENTRE_PANELS.flatMap(({ panel }) => (isThere(panel) ? [asTab(panel, t)] : []));
  const tab = useCentreTab();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const isInChallenge = useLesson(challengeOf) !== undefined;
  const phase = useReplayedPhase();
  const isTall = useMedia(`(min-height: ${TALL_WINDOW_PX}px)`);
  const around = (pane: ReactNode): ReactNode => (
    <UnderSidePanel>
      {pane}
      {phase !== null && isTall && tab !== 'messages' && (
        <Boundary>
          <PhaseMessages key={`${phase.name}/${phase.startUs}`} phase={phase} />
        </Boundary>
      )}
      {/* Omit the fault toolbar on the Overview, which has its own toolbar below the picture. */}
      {tab !== 'overview' && !isPresenting && (
        <div className={styles.faults}>
          <Boundary>
            <FaultPalette />
          </Boundary>
        </div>
      )}
    </UnderSidePanel>
  );
  return (
    <TabPanes
      label={t('app.centre')}
      value={tab}
      onChange={showCentreTab}
      panes={panes}
      extra={<DockButtons />}
      top={
        <div className={styles.status}>
          <div>
            <Boundary>
              <StatusBar />
            </Boundary>
          </div>
          {isPresenting && (
            <div className={styles.presenter} data-menu-only={isInChallenge || undefined}>
              <Boundary>
                <PresenterControls panes={panes} tab={tab} />
              </Boundary>
            </div>
          )}
        </div>
      }
      around={around}
    />
  );
}
