import { Tabs } from 'radix-ui';
import { challengeOf, useLesson } from '../../store/lesson/lesson.ts';
import { DropMenu } from '../../ui/DropMenu.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { FaultPalette } from '../../views/picture/faults/FaultPalette.tsx';
import { useT } from '../../views/shared/language/useT.ts';
import type { Panel } from '../../views/shared/panels/Panel.ts';
import { DelaySlider } from '../../views/tabs/overview/lazyDelaySlider.ts';
import { Boundary } from '../notices/Boundary.tsx';
import { TerminalButton } from '../panels/DockButtons.tsx';
import styles from './ActionRow.module.css';

const ViewItems = lazyComponent(() => import('./ViewItems.tsx').then((part) => part.ViewItems));

interface ActionRowProps {
  /** The views that apply to the run. */
  readonly views: readonly Panel[];
  readonly current: Panel;
}

/** The row below the selected view: what the user can do on the left, and see on the right. */
export function ActionRow({ views, current }: ActionRowProps) {
  const t = useT();
  const isInChallenge = useLesson(challengeOf) !== undefined;
  const isMoreSelected = isInMenu(current);
  const name = t(`${current.name}.tab`);
  return (
    <div className={styles.frame} data-no-picture>
      <div className={styles.row}>
        <Boundary>
          <FaultPalette>
            {!isInChallenge && (
              <div className={styles.delay}>
                <DelaySlider />
              </div>
            )}
          </FaultPalette>
        </Boundary>
        <div className={styles.end}>
          <div className={styles.views} data-views>
            <Tabs.List className={styles.tabs} aria-label={t('app.centre')}>
              {views
                .filter((view) => !isInMenu(view))
                .map((view) => (
                  <Tabs.Trigger key={view.name} value={view.name} className={styles.view}>
                    <span data-name={t(`${view.name}.tab`)}>{t(`${view.name}.tab`)}</span>
                  </Tabs.Trigger>
                ))}
            </Tabs.List>
            <DropMenu
              className={isMoreSelected ? `${styles.view} ${styles.selected}` : styles.view}
              label={isMoreSelected ? t('app.moreViewsAt', { name }) : t('app.moreViews')}
              trigger={isMoreSelected ? name : t('topbar.more')}
              hasChevron
            >
              <ViewItems views={views.filter(isInMenu)} current={current} />
            </DropMenu>
          </div>
          <TerminalButton />
        </div>
      </div>
    </div>
  );
}

function isInMenu({ place }: Panel): boolean {
  return place.at === 'centre' && place.isInMenu === true;
}
