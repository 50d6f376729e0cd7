import { useT } from '../../i18n/useT.ts';
import { giveTogether } from '../../store/actions.ts';
import { coverSide } from '../../store/layout.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import { warningOf } from '../../analysis/story/findings.ts';
import { Button } from '../../ui/Button.tsx';
import { sayLoss, sayWarning } from '../surveyWords.ts';
import styles from './StoryLine.module.css';

/** Nothing has happened yet, and one loss would stop the writes: it was tried in a copy. */
export function Warning() {
  const t = useT();
  const survey = useRun((run) => run.survey);
  const risk = warningOf(survey);
  if (risk === null || survey === null || survey === 'asked') return null;
  return (
    <>
      <p className={styles.text} aria-live="polite" data-long>
        {sayWarning(risk, survey.masters, nameOf, t)}
      </p>
      <Button className={styles.offer} look="danger" onClick={() => void giveTogether(risk.inputs)}>
        {sayLoss(risk.place, nameOf, t)}
      </Button>
      <Button className={styles.offer} onClick={() => coverSide('safety')}>
        {t('safety.all')}
      </Button>
    </>
  );
}
