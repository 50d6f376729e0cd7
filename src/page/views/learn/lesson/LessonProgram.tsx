import { useT } from '../../shared/language/useT.ts';
import { programExcerpt } from '../../../../content/lessons/programExcerpt.ts';
import { describeProgramError } from '../../../../text/sentences/application/applicationWords.ts';
import { useViolation } from '../../../store/application/violations.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { useWithheld } from '../../../store/lesson/useWithheld.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './LessonProgram.module.css';

/** The text of the running application, with the line that caused the selected violation. */
export function LessonProgram() {
  const session = useSession();
  const t = useT();
  const source = useRun(() => presentWorkload(session)?.application?.source);
  const error = useRun(({ summary }) => summary?.application?.error);
  const excerpt = useLesson(({ state }) => state?.lesson.steps[state.at]?.excerpt);
  const { violation } = useViolation();
  const shown = useWithheld() === 'nothing' ? violation : undefined;
  if (source === undefined) return null;
  const note = error ? describeProgramError(t, error) : shown?.message;
  const lines = programExcerpt(source, excerpt);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll and holds no control
    <section className={styles.program} aria-label={t('lesson.program')} tabIndex={0}>
      {note && <p dir="auto">{note}</p>}
      <pre>
        {lines.map(({ text, number }) =>
          number === (error ?? shown)?.line ? <mark key={number}>{`${text}\n`}</mark> : `${text}\n`,
        )}
      </pre>
    </section>
  );
}
