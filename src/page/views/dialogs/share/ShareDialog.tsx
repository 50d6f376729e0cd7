import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { canOpenStart, openDialog, useLayout } from '../../../store/layout.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { editedLessonStore } from '../../../store/lessonEditor/editedLesson.ts';
import { notify } from '../../../store/notices.ts';
import { Button } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { Modal } from '../../../ui/Modal.tsx';
import { PresentOffer } from './PresentOffer.tsx';
import styles from './ShareDialog.module.css';
import { ShareRun } from './ShareRun.tsx';
import { useScopedStore, useSession, useWorkspace } from '../../../store/session/context.ts';

const ShareLesson = lazyComponent(() =>
  import('./ShareLesson.tsx').then((part) => part.ShareLesson),
);

/** The dialog for sharing the lesson that is being edited or played, or the run. */
export function ShareDialog() {
  const t = useT();
  const isOpen = useLayout((layout) => layout.dialog === 'share');
  const edited = useScopedStore(editedLessonStore, ({ lesson }) => lesson);
  const played = useLesson(({ state }) => state?.lesson ?? null);
  const isBuiltIn = useLesson(({ isUserSupplied }) => !isUserSupplied) && edited === null;
  const [wantsOther, setWantsOther] = useState(false);
  const open = edited ?? played;
  // In a challenge, the run is the learner's own work.
  const prefersRun = edited === null && played?.challenge !== undefined;
  const lesson = prefersRun === wantsOther ? open : null;
  const lessonIntro = isBuiltIn ? 'share.builtInIntro' : 'share.lessonIntro';
  return (
    <Modal
      open={isOpen}
      onClose={() => {
        setWantsOther(false);
        openDialog(null);
      }}
      title={t(lesson ? 'share.lessonTitle' : 'share.title')}
      intro={t(lesson ? lessonIntro : 'share.intro')}
      closeLabel={t('app.close')}
    >
      {lesson ? <ShareLesson lesson={lesson} isBuiltIn={isBuiltIn} /> : <ShareRun />}
      <PresentOffer />
      {open === null ? (
        <MakeLesson />
      ) : (
        <p className={styles.other}>
          <Button look="quiet" onClick={() => setWantsOther(!wantsOther)}>
            {t(lesson ? 'share.onlyRun' : 'share.lessonTitle')}
          </Button>
        </p>
      )}
    </Modal>
  );
}

function MakeLesson() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const isExercise = useLesson(isLessonOpen);
  const make = async (): Promise<void> => {
    const { makeLesson } = await import('../../../store/lessonEditor/openEditor.ts');
    openDialog(null);
    await makeLesson(workspace);
  };
  if (isExercise || !canOpenStart(session)) return null;
  return (
    <div className={`${styles.foot} ${styles.other}`}>
      <span className={styles.quiet}>{t('share.makeNote')}</span>
      <Button onClick={() => void make().catch(() => notify('notLoaded', 'bad'))}>
        {t('share.make')}
      </Button>
    </div>
  );
}
