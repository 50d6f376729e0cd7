import type { Step } from '../../../model/formats/lessons/Lesson.ts';
import { hasPart } from '../../../model/formats/lessons/stepParts.ts';
import { useT } from '../../views/shared/language/useT.ts';
import { shownParts, useLesson } from '../../store/lesson/lesson.ts';
import { useWithheld } from '../../store/lesson/useWithheld.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import { Invitation } from '../../views/learn/lesson/Invitation.tsx';
import { TimeoutSlider } from '../../views/learn/lesson/TimeoutSlider.tsx';
import { LessonCommand } from '../../views/operations/LessonCommand.tsx';
import { LessonPicture } from '../../views/picture/cards/LessonPicture.tsx';
import { Timeline } from '../../views/timeline/panel.tsx';
import { Boundary } from '../notices/Boundary.tsx';
import styles from './LessonLayout.module.css';
import { StepDrawing } from './StepDrawing.tsx';
import { PanelPane } from '../panels/PanelPane.tsx';
import { PANELS } from '../panels/panels.ts';
import { BusFigures } from '../../views/learn/lesson/BusFigures.tsx';
import { useIsLargeCluster } from '../../views/shared/largeCluster/useIsLargeCluster.ts';
import { useRun } from '../../store/session/context.ts';

const LessonProgram = lazyComponent(() =>
  import('../../views/learn/lesson/LessonProgram.tsx').then((part) => part.LessonProgram),
);
const StepCurve = lazyComponent(() =>
  import('../../views/tabs/gossip/StepCurve.tsx').then((part) => part.StepCurve),
);
const ViolationList = lazyComponent(() =>
  import('../../views/shared/requests/ViolationList.tsx').then((part) => part.ViolationList),
);

/** What a lesson's step shows below its caption: the picture, a side panel and the timeline. */
export function LessonStage({ hasControls = true }: { readonly hasControls?: boolean }) {
  const withheld = useWithheld();
  const hasApplication = useRun(({ summary }) => summary?.application !== undefined);
  const shown = useLesson(shownParts);
  const isLarge = useIsLargeCluster();
  const look = useLesson(({ state }) => state?.lesson.steps[state.at]?.look);
  const requests = hasApplication && withheld === 'nothing' && (
    <div className={styles.requests}>
      <Boundary>
        <ViolationList />
      </Boundary>
    </div>
  );
  return (
    <>
      <div className={styles.middle}>
        <div className={styles.stage}>
          <Boundary>
            <LessonPicture shown={shown} drawing={<StepDrawing shown={shown} />} />
          </Boundary>
        </div>
        {(hasControls || look !== 'timeout') && (
          <Side look={look} hasBus={isLarge && hasPart(shown, 'mesh')} />
        )}
        {look === undefined && requests}
      </div>
      {look !== undefined && requests}
      <Boundary>{hasPart(shown, 'add') && <LessonCommand />}</Boundary>
      {hasPart(shown, 'timeline') && (
        <div className={styles.timeline}>
          <Boundary>
            <Timeline look="lesson" />
          </Boundary>
        </div>
      )}
    </>
  );
}

interface SideProps {
  readonly look: Step['look'];
  /** Whether the step asks for the mesh of a cluster that is too large for it. */
  readonly hasBus: boolean;
}

/** The panel that the step shows beside the picture. */
function Side({ look, hasBus }: SideProps) {
  const t = useT();
  const withheld = useWithheld();
  const panel = PANELS.find(({ name }) => name === look);
  // The Persistence panel consists of forecasts: the writes that a kill or a power cut would lose.
  const isPanelHidden =
    look === 'disk' ? withheld !== 'nothing' : withheld === 'charts' && look !== 'console';
  if (panel === undefined && look !== 'program' && !hasBus)
    return (
      <Boundary>
        <Invitation />
        <TimeoutSlider />
      </Boundary>
    );
  return (
    <aside className={styles.side} data-program={look === 'program' || undefined}>
      <Boundary>
        <Invitation />
        {look === 'program' && <LessonProgram />}
        {hasBus && look === undefined && (
          <BusFigures>
            <StepCurve />
          </BusFigures>
        )}
      </Boundary>
      {panel && isPanelHidden && <p className={styles.withheld}>{t('lesson.withheld')}</p>}
      {panel && !isPanelHidden && <PanelPane panel={panel} />}
    </aside>
  );
}
