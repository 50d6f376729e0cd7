import { useT } from '../i18n/useT.ts';
import { showSheetTab, useLayout } from '../store/layout.ts';
import { later } from '../ui/later.tsx';
import { TabPanes } from '../ui/TabPanes.tsx';
import { FaultPalette } from '../views/faults/FaultPalette.tsx';
import { StoryLine } from '../views/story/StoryLine.tsx';
import { panel as stage } from '../views/stage/panel.tsx';
import { Boundary } from './Boundary.tsx';
import styles from './PhoneLayout.module.css';
import { asTab, PanelPane } from './PanelPane.tsx';
import { PANELS } from './panels.ts';
import { useIsShown } from './shownPanels.ts';

const TimelineMinimap = later(() =>
  import('../views/timeline/TimelineMinimap.tsx').then((part) => part.TimelineMinimap),
);

/**
 * One column: Stage, the thin timeline, faults, and a sheet with everything else as tabs. A tall panel has the column to
 * itself, and a tab that leads back to the Stage.
 */
export function PhoneLayout() {
  const t = useT();
  const wanted = useLayout((layout) => layout.sheetTab);
  const isThere = useIsShown();
  const panels = PANELS.filter((panel) => panel !== stage && isThere(panel));
  const shown = panels.find((panel) => panel.name === wanted);
  const tab = shown?.name ?? 'shards';
  const isTall = shown?.isTall === true;
  return (
    <div className={styles.phone}>
      <Boundary>
        <StoryLine />
      </Boundary>
      {!isTall && (
        <div className={styles.stage}>
          <PanelPane panel={stage} />
        </div>
      )}
      {tab !== 'timeline' && (
        <div className={styles.strip}>
          <Boundary>
            <TimelineMinimap />
          </Boundary>
        </div>
      )}
      {!isTall && (
        <Boundary>
          <FaultPalette />
        </Boundary>
      )}
      <div className={styles.sheet}>
        <TabPanes
          label={t('app.sheet')}
          size="touch"
          value={tab}
          onChange={showSheetTab}
          panes={(isTall ? [stage, ...panels] : panels).map((panel) => asTab(panel, t))}
        />
      </div>
    </div>
  );
}
