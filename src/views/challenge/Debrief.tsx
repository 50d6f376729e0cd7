import type { Challenge } from '../../formats/lessons/Challenge.ts';
import type { Lesson } from '../../formats/lessons/Lesson.ts';
import { translateCode, useT } from '../../i18n/useT.ts';
import { PLAYING_S_MAX, type Verdict } from '../../lessons/challenges/judge.ts';
import { formatStep } from '../../lessons/formatStep.ts';
import {
  replaySolution,
  restartChallenge,
  setDebriefOpen,
  useAttempt,
  type Checked,
} from '../../store/challenge/playChallenge.ts';
import { useLayout } from '../../store/layout.ts';
import { LESSON_SEED, useLesson } from '../../store/lesson/lesson.ts';
import { openNext } from '../../store/lesson/playLesson.ts';
import { Button } from '../../ui/Button.tsx';
import { Modal } from '../../ui/Modal.tsx';
import { HandInButton } from '../handIn/HandInButton.tsx';
import { useNextExercise } from '../handIn/useNextExercise.ts';
import { describeInputError } from '../labels/describeInputError.ts';
import { formatMetric, useLanguage } from '../labels/useLocalized.ts';
import styles from './Challenge.module.css';
import { DesignResults } from './DesignResults.tsx';
import { RunResults } from './RunResults.tsx';

interface DebriefProps {
  readonly lesson: Lesson;
  readonly challenge: Challenge;
}

/** The result of a check: which goals were met, and what happened in the learner's own run. */
export function Debrief({ lesson, challenge }: DebriefProps) {
  const t = useT();
  const checked = useAttempt((attempt) => (attempt.isDebriefOpen ? attempt.checked : null));
  // The debrief would cover an assignment or the class table, which it can open.
  const isCovered = useLayout(({ dialog }) => dialog !== null);
  if (checked === null || isCovered) return null;
  const { solution, verdict } = checked;
  const isSolved = verdict.ok && verdict.value.isSolved;
  const unsolved = verdict.ok ? 'challenge.unsolved' : 'challenge.unchecked';
  return (
    <Modal
      open
      onClose={() => setDebriefOpen(false)}
      title={t(isSolved ? 'challenge.solved' : unsolved)}
      closeLabel={t('app.close')}
      width={680}
    >
      <div className={styles.debrief} data-testid="debrief">
        {verdict.ok ? (
          <>
            {isSolved && <Takeaway {...{ lesson, challenge }} verdict={verdict.value} />}
            {'many' in verdict.value && (
              <DesignResults challenge={challenge} many={verdict.value.many} />
            )}
            {'facts' in verdict.value && 'inputs' in solution && challenge.level !== 'design' && (
              <RunResults {...{ challenge, solution }} {...verdict.value} />
            )}
          </>
        ) : (
          <p>
            {translateCode(
              `challenge.refused_${verdict.error.code}`,
              { seconds: PLAYING_S_MAX },
              describeInputError(verdict.error),
            )}
          </p>
        )}
        <NextSteps lesson={lesson} checked={checked} />
      </div>
    </Modal>
  );
}

function Takeaway({ lesson, challenge, verdict }: DebriefProps & { readonly verdict: Verdict }) {
  const t = useT();
  const language = useLanguage();
  const { knows } = lesson;
  const count = { used: verdict.actions, par: challenge.par };
  return (
    <>
      <p>
        <b>{t(challenge.level === 'design' ? 'challenge.changes' : 'challenge.actions', count)}</b>{' '}
        {t(count.used > count.par ? 'challenge.overPar' : 'challenge.atPar')}
      </p>
      {knows !== undefined && (
        <p className={styles.knows}>
          {'facts' in verdict
            ? formatStep(knows, language, verdict.facts, formatMetric)
            : knows[language]}
        </p>
      )}
    </>
  );
}

function NextSteps({ lesson, checked }: { readonly lesson: Lesson; readonly checked: Checked }) {
  const t = useT();
  const seed = useLesson(({ state }) => state?.seed ?? LESSON_SEED);
  const { solution, verdict } = checked;
  const isSolved = verdict.ok && verdict.value.isSolved;
  const next = useNextExercise({ lesson, seed });
  return (
    <div className={styles.next}>
      <Button onClick={() => void restartChallenge()}>{t('challenge.restart')}</Button>
      {isSolved && 'inputs' in solution && (
        <Button onClick={() => void replaySolution(solution)}>{t('challenge.replay')}</Button>
      )}
      {verdict.ok && <HandInButton lesson={lesson} />}
      {!isSolved && (
        <Button look="strong" onClick={() => setDebriefOpen(false)}>
          {t('challenge.goOn')}
        </Button>
      )}
      {isSolved && next !== null && (
        <Button look="strong" onClick={() => void openNext({ lesson, seed })}>
          {next.title === undefined ? next.label : t('lesson.nextCourse', { title: next.title })}
        </Button>
      )}
    </div>
  );
}
