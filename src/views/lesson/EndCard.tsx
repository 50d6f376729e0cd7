import { useT } from '../../i18n/useT.ts';
import { hasFailed, isAtEnd } from '../../lessons/LessonState.ts';
import { reviewPredictions } from '../../lessons/secondRound.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { HandInButton } from '../handIn/HandInButton.tsx';
import { useLocalized } from '../labels/useLocalized.ts';
import styles from './SideCard.module.css';
import { Verdict } from './Verdict.tsx';

/**
 * The card at the end of a lesson. It shows the learner's predictions next to the actual results,
 * and the lesson's main conclusion.
 */
export function EndCard() {
  const t = useT();
  const localize = useLocalized();
  const state = useLesson(({ state: now, own }) => (own === null ? now : null));
  // Hide the card after a failed attempt, because the lesson's conclusion would give away the
  // solution.
  if (state === null || !isAtEnd(state) || hasFailed(state)) return null;
  const { knows } = state.lesson;
  const answers = reviewPredictions(state);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll
    <aside className={styles.card} aria-label={t('lesson.nowYouKnow')} tabIndex={0}>
      {answers.length > 0 && <h2>{t('lesson.beforeYouSaid')}</h2>}
      {answers.map(({ place, about, predicted, correct }) => (
        <p key={place} className={styles.answer}>
          {localize(about)} <Verdict isCorrect={predicted === correct} />{' '}
          {predicted === correct ? (
            <b>{localize(predicted.text)}</b>
          ) : (
            <>
              <s>{localize(predicted.text)}</s>{' '}
              <b>{t('lesson.itWas', { result: localize(correct.text) })}</b>
              {predicted.feedback && (
                <span className={styles.feedback} data-feedback>
                  {localize(predicted.feedback)}
                </span>
              )}
            </>
          )}
        </p>
      ))}
      {knows !== undefined && (
        <>
          <h2>{t('lesson.nowYouKnow')}</h2>
          <p className={styles.knows}>{localize(knows)}</p>
        </>
      )}
      <div className={styles.handIn}>
        <HandInButton lesson={state.lesson} />
      </div>
    </aside>
  );
}
