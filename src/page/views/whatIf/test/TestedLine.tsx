import { useT } from '../../shared/language/useT.ts';
import { openDialog } from '../../../store/layout.ts';
import { findingsOf, useTestState } from '../../../store/test/test.ts';
import { testOfVisit } from '../../../store/test/testRun.ts';
import { Button } from '../../../ui/Button.tsx';
import { describeSubject } from './describeTest.ts';
import { useRun } from '../../../store/session/context.ts';
import styles from './Test.module.css';

/** In a run that Test has opened, names the deployment and leads back to its results. */
export function TestedLine() {
  const t = useT();
  useTestState();
  const test = testOfVisit(useRun((run) => run.visitId));
  if (test === undefined) return null;
  const count = findingsOf(test)?.length ?? 0;
  return (
    <section className={styles.line} aria-label={t('topbar.place_test')}>
      <span className={styles.subject}>{describeSubject(t, test, t('test.testedRun'))}</span>
      {test.columns[0]?.run.isBroken && <span data-bad>{t('test.brokenRun')}</span>}
      <Button onClick={() => openDialog('test')}>{t('test.backToTest', { count })}</Button>
    </section>
  );
}
