import { deleteAttempt, otherAttempts } from '../../store/challenge/challengeRecords.ts';
import { switchAttempt, useAttempt } from '../../store/challenge/playChallenge.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { useWorkRevision } from '../../store/work/workStatus.ts';
import { Button } from '../../ui/Button.tsx';
import styles from '../../ui/NoticeBar.module.css';
import { useT } from '../../views/shared/language/useT.ts';
import { useWorkspace } from '../../store/session/context.ts';

/** Offers the open exercise's other attempts, the oldest first, so that switching visits them all. */
export function AttemptNotice() {
  const workspace = useWorkspace();
  const t = useT();
  const open = useLesson(({ state, isComing }) => (isComing ? null : state));
  const isRestoring = useAttempt((attempt) => attempt.isRestoring);
  useWorkRevision();
  const others = open === null ? [] : otherAttempts(open.lesson, open.seed);
  const oldest = others.at(-1);
  if (open === null || oldest === undefined) return null;
  return (
    <div className={styles.notice} data-wraps>
      <output>{t('app.otherAttempts', { count: others.length })}</output>
      <span className={styles.buttons}>
        <Button disabled={isRestoring} onClick={() => switchAttempt(workspace, oldest)}>
          {t('app.openAttempt')}
        </Button>
        <Button onClick={() => deleteAttempt(open.lesson, open.seed, oldest)}>
          {t('app.deleteAttempt')}
        </Button>
      </span>
    </div>
  );
}
