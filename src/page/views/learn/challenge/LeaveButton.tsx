import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { wouldRevealDiagnosis } from '../../../store/challenge/challengeRecords.ts';
import { canOpenStart, setPresenting } from '../../../store/layout.ts';
import { openLearn } from '../../../store/learn.ts';
import { lessonStore } from '../../../store/lesson/lesson.ts';
import { leaveLesson } from '../../../store/lesson/playLesson.ts';
import { Button } from '../../../ui/Button.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import { BackButton } from '../../shared/controls/BackButton.tsx';
import { useIsPresenting } from '../../shared/runData/useIsPresenting.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';
import styles from './Challenge.module.css';

/**
 * Ends the presentation, or else leaves the exercise. If the page would then show a challenge's
 * hidden cause, it asks the learner first.
 */
export function LeaveButton() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const [isAsking, setAsking] = useState(false);
  const isPresenting = useIsPresenting();
  const onLeave = (): void => {
    const { state } = lessonStore.get(workspace);
    if (state !== null && wouldRevealDiagnosis(state.lesson)) setAsking(true);
    else leaveLesson(workspace);
  };
  const onOther = (): void => {
    setAsking(false);
    openLearn('practice');
  };
  return (
    <>
      <BackButton onClick={isPresenting ? () => setPresenting(false) : onLeave} />
      <Modal
        open={isAsking}
        onClose={() => setAsking(false)}
        title={t('challenge.leaveTitle')}
        intro={t('challenge.leaveWarning')}
        closeLabel={t('app.close')}
      >
        <div className={styles.more}>
          <Button look="strong" data-autofocus onClick={() => setAsking(false)}>
            {t('challenge.stay')}
          </Button>
          {canOpenStart(session) && (
            <Button onClick={onOther}>{t('challenge.leaveForOther')}</Button>
          )}
          <Button onClick={() => leaveLesson(workspace)}>{t('challenge.leaveAnyway')}</Button>
        </div>
      </Modal>
    </>
  );
}
