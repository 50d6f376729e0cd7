import {
  canStartWith,
  withStartupDirective,
} from '../../../../model/formats/setup/withStartupDirective.ts';
import { useT } from '../../shared/language/useT.ts';
import { openRun } from '../../../store/actions.ts';
import { canRepeat } from '../../../store/behaviourOf.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { Button } from '../../../ui/Button.tsx';
import type { ConfigChange } from './KeepChange.tsx';
import { useRun, useWorkspace } from '../../../store/session/context.ts';
import styles from './RowsTab.module.css';

/** Offers a new run with a value that CONFIG SET cannot change. */
export function StartupChange({ change: { name, value } }: { readonly change: ConfigChange }) {
  const workspace = useWorkspace();
  const t = useT();
  const setup = useRun((run) => (canRepeat(run) ? run.setup : null));
  const isInLesson = useLesson(isLessonOpen);
  return (
    <div className={styles.keep}>
      <output>{t('inspector.onlyAtStartup', { name })}</output>
      {setup !== null && !isInLesson && canStartWith(name) && (
        <Button onClick={() => void openRun(workspace, withStartupDirective(setup, name, value))}>
          {t('inspector.startWith', { value })}
        </Button>
      )}
    </div>
  );
}
