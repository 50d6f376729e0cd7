import { useT } from '../i18n/useT.ts';
import { useLayout } from '../store/layout.ts';
import { useLesson } from '../store/lesson/lesson.ts';
import { useWithheld } from '../store/lesson/useWithheld.ts';
import { EndCard } from '../views/lesson/EndCard.tsx';
import { Invitation } from '../views/lesson/Invitation.tsx';
import { LessonBar } from '../views/lesson/LessonBar.tsx';
import { OtherRuns } from '../views/lesson/OtherRuns.tsx';
import { Ruler } from '../views/lesson/Ruler.tsx';
import { Tally } from '../views/lesson/Tally.tsx';
import { TimeoutSlider } from '../views/lesson/TimeoutSlider.tsx';
import { RunPicture } from '../views/cards/Picture.tsx';
import { HeadlineBar } from '../views/headline/HeadlineBar.tsx';
import { Timeline } from '../views/timeline/panel.tsx';
import { Boundary } from './Boundary.tsx';
import styles from './LessonLayout.module.css';
import { PanelPane } from './PanelPane.tsx';
import { PANELS } from './panels.ts';

/**
 * The page layout during a lesson: the lesson bar above the picture, with the step's panel beside
 * it.
 */
export function LessonLayout() {
  const t = useT();
  const withheld = useWithheld();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const isDark = useLesson((lesson) => lesson.isDark);
  const look = useLesson(({ state }) => state?.lesson.steps[state.at]?.look);
  const panel = PANELS.find(({ name }) => name === look);
  // The Persistence panel consists of forecasts: the writes that a kill or a power cut would lose.
  const isPanelHidden =
    look === 'disk' ? withheld !== 'nothing' : withheld === 'charts' && look !== 'console';
  const invitation = (
    <Boundary>
      <Invitation />
    </Boundary>
  );
  return (
    <div className={styles.lesson} data-room={isPresenting || undefined}>
      <Boundary>
        <LessonBar
          headline={
            <Boundary>
              <HeadlineBar />
            </Boundary>
          }
        />
      </Boundary>
      <Boundary>
        <Ruler />
      </Boundary>
      <Boundary>
        <OtherRuns />
      </Boundary>
      <div className={styles.middle}>
        <div className={styles.stage}>
          <Boundary>
            <RunPicture />
          </Boundary>
        </div>
        {panel === undefined && invitation}
        <Boundary>
          <TimeoutSlider />
        </Boundary>
        <Boundary>
          <EndCard />
        </Boundary>
        {panel !== undefined && (
          <aside className={styles.side}>
            {invitation}
            {isPanelHidden ? (
              <p className={styles.withheld}>{t('lesson.withheld')}</p>
            ) : (
              <PanelPane panel={panel} />
            )}
          </aside>
        )}
      </div>
      <Boundary>
        <Tally />
      </Boundary>
      <div className={styles.timeline}>
        <Boundary>
          <Timeline look="lesson" />
        </Boundary>
      </div>
      {isDark && <div className={styles.dark} />}
    </div>
  );
}
