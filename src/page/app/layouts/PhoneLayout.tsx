import { ChevronLeft } from 'lucide-react';
import { useState } from 'react';
import { useT } from '../../views/shared/language/useT.ts';
import { useBehaviour } from '../../store/behaviourOf.ts';
import { showSheetTab, useLayout } from '../../store/layout.ts';
import { layoutOf, challengeOf, useLesson } from '../../store/lesson/lesson.ts';
import { Button } from '../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../ui/DropMenu.tsx';
import { FaultPalette } from '../../views/picture/faults/FaultPalette.tsx';
import { DelaySlider } from '../../views/tabs/overview/lazyDelaySlider.ts';
import { panel as overview } from '../../views/tabs/overview/panel.tsx';
import type { Panel } from '../../views/shared/panels/Panel.ts';
import { RunPicture } from '../../views/picture/cards/Picture.tsx';
import { ActionsSlot } from '../../views/headline/HeadlineRow.tsx';
import { Player } from '../../views/player/Player.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { hasReplicas } from '../../views/shared/runData/hasReplicas.ts';
import { useSummarized } from '../../views/shared/runData/useSummarized.ts';
import { Boundary } from '../notices/Boundary.tsx';
import { PanelPane } from '../panels/PanelPane.tsx';
import { PANELS } from '../panels/panels.ts';
import styles from './PhoneLayout.module.css';
import { useIsShown } from '../panels/shownPanels.ts';
import { StatusBar } from './StatusBar.tsx';
import { showConsole } from '../../store/console/openConsole.ts';
import { useSession } from '../../store/session/context.ts';

const DisplayItems = lazyComponent(() =>
  import('./ViewItems.tsx').then((part) => part.DisplayItems),
);

/**
 * The phone layout. It is a single column with the headline, then the Overview or
 * another view. The headline's buttons and the row of Faults, Delay and Views are at the bottom.
 */
export function PhoneLayout() {
  const session = useSession();
  const t = useT();
  const [showsDelay, setShowsDelay] = useState(false);
  const isInChallenge = useLesson(challengeOf) !== undefined;
  const hasDelay = useSummarized(hasReplicas) === true && !isInChallenge;
  const hasSteps = useLesson(layoutOf) === 'workbench';
  const wanted = useLayout((layout) => layout.sheetTab);
  const isThere = useIsShown();
  const [slot, setSlot] = useState<HTMLElement | null>(null);
  const panels = PANELS.filter(isThere);
  const shown = panels.find((panel) => panel.name === wanted) ?? overview;
  return (
    <div className={styles.phone}>
      <ActionsSlot value={slot}>
        <Boundary>
          <StatusBar />
        </Boundary>
      </ActionsSlot>
      {shown === overview ? (
        <div className={styles.overview}>
          <div className={styles.view} data-view={overview.name}>
            <PanelPane panel={overview} />
          </div>
        </div>
      ) : (
        <OtherView panel={shown} />
      )}
      {hasDelay && showsDelay && (
        <div className={styles.delay}>
          <Boundary>
            <DelaySlider />
          </Boundary>
        </div>
      )}
      <div className={styles.foot}>
        <div ref={setSlot} className={styles.actions} />
        <div className={styles.menus}>
          <Boundary>{hasSteps ? <StepsSwitch shown={shown} /> : <FaultPalette />}</Boundary>
          {hasDelay && (
            <Button aria-pressed={showsDelay} onClick={() => setShowsDelay(!showsDelay)}>
              {t('app.delay')}
            </Button>
          )}
          <ViewsMenu panels={panels} shown={shown} />
        </div>
      </div>
      <Boundary>
        <Player
          look="bar"
          isExpanded={shown.name === 'timeline'}
          onToggle={() =>
            showSheetTab(session, shown.name === 'timeline' ? 'overview' : 'timeline')
          }
        />
      </Boundary>
    </div>
  );
}

/** A lab has no fault buttons, and its learner often changes between the terminal and the picture. */
function StepsSwitch({ shown }: { readonly shown: Panel }) {
  const session = useSession();
  const t = useT();
  const isTyping = shown.name === 'console';
  return (
    <Button onClick={() => showSheetTab(session, isTyping ? 'overview' : 'console')}>
      {t(isTyping ? 'overview.tab' : 'app.terminal')}
    </Button>
  );
}

function OtherView({ panel }: { readonly panel: Panel }) {
  const session = useSession();
  const t = useT();
  const title = t(panel.name === 'console' ? 'app.workbench' : `${panel.name}.tab`);
  return (
    <div className={styles.other}>
      {panel.isTall !== true && (
        <div className={styles.picture}>
          <Boundary>
            <RunPicture />
          </Boundary>
        </div>
      )}
      <div className={styles.head}>
        <Button look="quiet" onClick={() => showSheetTab(session, 'overview')}>
          <ChevronLeft size={16} aria-hidden />
          {t('overview.tab')}
        </Button>
        <h2>{title}</h2>
      </div>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll and hold no control */}
      <div className={styles.pane} data-view={panel.name} tabIndex={0}>
        <PanelPane panel={panel} />
      </div>
    </div>
  );
}

function ViewsMenu({
  panels,
  shown,
}: {
  readonly panels: readonly Panel[];
  readonly shown: Panel;
}) {
  const session = useSession();
  const t = useT();
  const { hasConsole } = useBehaviour();
  return (
    <DropMenu look="plain" trigger={t('app.centre')}>
      {panels.map((panel) => (
        <DropItem
          key={panel.name}
          isChosen={panel === shown}
          onSelect={
            panel.name === 'console'
              ? () => showConsole(session)
              : () => showSheetTab(session, panel.name)
          }
        >
          {t(!hasConsole && panel.name === 'console' ? 'app.terminal' : `${panel.name}.tab`)}
        </DropItem>
      ))}
      <DisplayItems />
    </DropMenu>
  );
}
