import { useLayout } from '../store/layout.ts';
import { useLesson } from '../store/lesson/lesson.ts';
import { EndCard } from '../views/lesson/EndCard.tsx';
import { Invitation } from '../views/lesson/Invitation.tsx';
import { LessonBar } from '../views/lesson/LessonBar.tsx';
import { OtherRuns } from '../views/lesson/OtherRuns.tsx';
import { PhaseStrip } from '../views/lesson/PhaseStrip.tsx';
import { Ruler } from '../views/lesson/Ruler.tsx';
import { Tally } from '../views/lesson/Tally.tsx';
import { TimeoutSlider } from '../views/lesson/TimeoutSlider.tsx';
import { panel as stage } from '../views/stage/panel.tsx';
import { StoryLine } from '../views/story/StoryLine.tsx';
import { Boundary } from './Boundary.tsx';
import styles from './LessonLayout.module.css';
import { PanelPane } from './PanelPane.tsx';
import { PANELS } from './panels.ts';

/** The Stage has the page, the lesson's bar leads, and at most one panel stands beside them. */
export function LessonLayout() {
  const isRoom = useLayout((layout) => layout.isPresenting);
  const isDark = useLesson((lesson) => lesson.isDark);
  const look = useLesson(({ state }) => state?.lesson.steps[state.at]?.look);
  const panel = PANELS.find(({ name }) => name === look);
  return (
    <div className={styles.lesson} data-room={isRoom || undefined}>
      <Boundary>
        <LessonBar
          story={
            <Boundary>
              <StoryLine />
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
          <PanelPane panel={stage} />
          <Boundary>
            <Invitation />
          </Boundary>
        </div>
        <Boundary>
          <TimeoutSlider />
        </Boundary>
        <Boundary>
          <EndCard />
        </Boundary>
        {panel !== undefined && (
          <aside className={styles.side}>
            <PanelPane panel={panel} />
          </aside>
        )}
      </div>
      <Boundary>
        <Tally />
      </Boundary>
      <Boundary>
        <PhaseStrip />
      </Boundary>
      {isDark && <div className={styles.dark} />}
    </div>
  );
}
