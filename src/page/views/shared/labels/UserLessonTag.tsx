import { useLesson } from '../../../store/lesson/lesson.ts';
import { useT } from '../language/useT.ts';
import styles from './UserLessonTag.module.css';

/** Says that the text of a lesson from a link, a file or a draft is not Slotscope's own. */
export function UserLessonTag() {
  const t = useT();
  const isUserSupplied = useLesson((open) => open.isUserSupplied);
  if (!isUserSupplied) return null;
  return (
    <span className={styles.tag} title={t('lesson.authorsTextNote')}>
      {t('lesson.authorsText')}
    </span>
  );
}
