import { useT } from '../../shared/language/useT.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { goToStep } from '../../../store/lesson/playLesson.ts';
import { claimsOf, useVerdicts } from './tallyVerdicts.ts';
import styles from './Tally.module.css';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { useWorkspace } from '../../../store/session/context.ts';

/**
 * In a lesson that tests many statements, shows which of them have turned out true or false so far.
 */
export function Tally() {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const state = useLesson((lesson) => lesson.state);
  const verdicts = useVerdicts();
  const claims = state === null ? [] : claimsOf(state.lesson);
  if (state === null || claims.length === 0) return null;
  return (
    <ol className={styles.tally} aria-label={t('lesson.tally')}>
      {claims.map((place) => {
        // A statement that is being asked again loses its verdict until it has been answered.
        const isOpen = state.round?.includes(place) && state.predictions[place] === undefined;
        const verdict = isOpen ? undefined : verdicts[place];
        const text = localize(state.lesson.steps[place]?.text ?? { en: '', zh: '' });
        return (
          <li key={place}>
            <button
              type="button"
              className={styles.claim}
              data-verdict={verdict}
              aria-current={place === state.at ? 'step' : undefined}
              disabled={place >= state.at}
              onClick={() => void goToStep(workspace, place)}
            >
              <span aria-hidden>
                {verdict === undefined ? '·' : verdict === 'true' ? '✓' : '✗'}
              </span>
              {verdict === 'false' ? <s>{text}</s> : text}
              {verdict !== undefined && (
                <span className={styles.spoken}>{t(`lesson.tally_${verdict}`)}</span>
              )}
            </button>
          </li>
        );
      })}
    </ol>
  );
}
