import { Tabs } from 'radix-ui';
import { useT } from '../../views/shared/language/useT.ts';
import { showCentreTab, useLayout } from '../../store/layout.ts';
import { challengeOf, useLesson } from '../../store/lesson/lesson.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import { panel as overview } from '../../views/tabs/overview/panel.tsx';
import type { PanelName } from '../../views/shared/panels/Panel.ts';
import { Boundary } from '../notices/Boundary.tsx';
import styles from './DesktopLayout.module.css';
import { ActionRow } from './ActionRow.tsx';
import { PanelPane } from '../panels/PanelPane.tsx';
import { CENTRE_PANELS } from '../panels/panels.ts';
import { useIsShown } from '../panels/shownPanels.ts';
import { StatusBar } from './StatusBar.tsx';
import { UnderSidePanel } from '../panels/Docks.tsx';
import { useReplayedPhase } from '../../store/time/replayPhase.ts';
import { useMedia } from '../../ui/useMedia.ts';
import { useSession } from '../../store/session/context.ts';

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

/** The centre of the page, beside the side panel: the headline, the selected view and the row of actions. */
export function Centre() {
  const session = useSession();
  const t = useT();
  const isThere = useIsShown();
  const views = CENTRE_PANELS.map(({ panel }) => panel).filter(isThere);
  const tab = useCentreTab();
  const current = views.find(({ name }) => name === tab) ?? overview;
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const isInChallenge = useLesson(challengeOf) !== undefined;
  const phase = useReplayedPhase();
  const isTall = useMedia(`(min-height: ${TALL_WINDOW_PX}px)`);
  return (
    <Tabs.Root
      className={styles.centre}
      value={tab}
      onValueChange={(centreTab) => showCentreTab(session, centreTab)}
    >
      <div className={styles.status}>
        <div>
          <Boundary>
            <StatusBar />
          </Boundary>
        </div>
        {isPresenting && (
          <div className={styles.presenter} data-menu-only={isInChallenge || undefined}>
            <Boundary>
              <PresenterControls views={views} tab={tab} />
            </Boundary>
          </div>
        )}
      </div>
      <UnderSidePanel>
        {/* A presentation has no tabs and some views are in a menu, so the view has its own label. */}
        <Tabs.Content
          key={tab}
          value={tab}
          className={styles.pane}
          aria-label={t(`${tab}.tab`)}
          aria-labelledby={undefined}
          data-view={tab}
          tabIndex={current.hasControls ? -1 : 0}
        >
          <PanelPane panel={current} />
        </Tabs.Content>
        {phase !== null && isTall && tab !== 'messages' && (
          <Boundary>
            <PhaseMessages key={`${phase.name}/${phase.startUs}`} phase={phase} />
          </Boundary>
        )}
      </UnderSidePanel>
      {!isPresenting && <ActionRow views={views} current={current} />}
    </Tabs.Root>
  );
}
