import { ChevronLeft, SlidersHorizontal } from 'lucide-react';
import { useState } from 'react';
import { useT } from '../../views/shared/language/useT.ts';
import { useBehaviour } from '../../store/behaviourOf.ts';
import { showSheetTab, useLayout } from '../../store/layout.ts';
import { layoutOf, challengeOf, useLesson } from '../../store/lesson/lesson.ts';
import { Button } from '../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../ui/DropMenu.tsx';
import { FaultPalette } from '../../views/picture/faults/FaultPalette.tsx';
import { Sliders } from '../../views/tabs/overview/lazySliders.ts';
import { panel as overview } from '../../views/tabs/overview/panel.tsx';
import type { Panel } from '../../views/shared/panels/Panel.ts';
import { RunPicture } from '../../views/picture/cards/Picture.tsx';
import { ActionsSlot } from '../../views/headline/HeadlineRow.tsx';
import { Player } from '../../views/player/Player.tsx';
import { Boundary } from '../notices/Boundary.tsx';
import { PanelPane } from '../panels/PanelPane.tsx';
import { PANELS } from '../panels/panels.ts';
import styles from './PhoneLayout.module.css';
import { useIsShown } from '../panels/shownPanels.ts';
import { StatusBar } from './StatusBar.tsx';
import { showConsole } from '../../store/console/openConsole.ts';

/**
 * The phone layout. It is a single column with the headline, then the Overview or
 * another view. All action buttons are at the bottom, and one of them shows the sliders.
 */
export function PhoneLayout() {
  const t = useT();
  const [showsSliders, setShowsSliders] = useState(false);
  const hasSliders = useLesson(challengeOf) === undefined;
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
      {hasSliders && showsSliders && (
        <div className={styles.sliders}>
          <Boundary>
            <Sliders />
          </Boundary>
        </div>
      )}
      <div className={styles.foot}>
        <div ref={setSlot} className={styles.actions} />
        <div className={styles.menus}>
          <Boundary>{hasSteps ? <StepsSwitch shown={shown} /> : <FaultPalette />}</Boundary>
          <ViewsMenu panels={panels} shown={shown} />
          {hasSliders && (
            <Button
              className={styles.toggle}
              aria-label={t('overview.sliders')}
              aria-pressed={showsSliders}
              onClick={() => setShowsSliders(!showsSliders)}
            >
              <SlidersHorizontal size={16} aria-hidden />
            </Button>
          )}
        </div>
      </div>
      <Boundary>
        <Player
          look="bar"
          isExpanded={shown.name === 'timeline'}
          onToggle={() => showSheetTab(shown.name === 'timeline' ? 'overview' : 'timeline')}
        />
      </Boundary>
    </div>
  );
}

/** A lab has no fault buttons, and its learner often changes between the terminal and the picture. */
function StepsSwitch({ shown }: { readonly shown: Panel }) {
  const t = useT();
  const isTyping = shown.name === 'console';
  return (
    <Button
      className={styles.views}
      onClick={() => showSheetTab(isTyping ? 'overview' : 'console')}
    >
      {t(isTyping ? 'overview.tab' : 'app.terminal')}
    </Button>
  );
}

function OtherView({ panel }: { readonly panel: Panel }) {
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
        <Button look="quiet" onClick={() => showSheetTab('overview')}>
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
  const t = useT();
  const { hasConsole } = useBehaviour();
  return (
    <DropMenu look="plain" className={styles.views} trigger={t('app.centre')} hasChevron>
      {panels.map((panel) => (
        <DropItem
          key={panel.name}
          isChosen={panel === shown}
          onSelect={panel.name === 'console' ? showConsole : () => showSheetTab(panel.name)}
        >
          {t(!hasConsole && panel.name === 'console' ? 'app.terminal' : `${panel.name}.tab`)}
        </DropItem>
      ))}
    </DropMenu>
  );
}
