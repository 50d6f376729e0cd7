import { useT } from '../../shared/language/useT.ts';
import {
  canRepeat,
  failedOverSince,
  type LessonState,
} from '../../../../content/lessons/LessonState.ts';
import { repeatStep, replayFailover } from '../../../store/lesson/playLesson.ts';
import { Button } from '../../../ui/Button.tsx';
import { Kbd } from '../../../ui/Kbd.tsx';
import styles from './LessonBar.module.css';
import { compareOpenRun } from '../../../store/compare/compareOpenRun.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

/** A step's secondary buttons: compare, repeat with another seed, or replay at real speed. */
export function Extras({ state }: { readonly state: LessonState }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const compare = state.lesson.steps[state.at]?.compare;
  return (
    <>
      {compare !== undefined && (
        <Button className={styles.option} onClick={() => compareOpenRun(session, compare)}>
          {t('topbar.compare')}
        </Button>
      )}
      {canRepeat(state) && (
        <Button className={styles.option} onClick={() => void repeatStep(workspace)}>
          {t(state.first === null ? 'lesson.alwaysSo' : 'lesson.onceMore')}
          <Kbd keys="A" />
        </Button>
      )}
      {failedOverSince(state) !== null && (
        <Button className={styles.option} onClick={() => void replayFailover(workspace)}>
          {t('lesson.asItWas')}
          <Kbd keys="R" />
        </Button>
      )}
    </>
  );
}
