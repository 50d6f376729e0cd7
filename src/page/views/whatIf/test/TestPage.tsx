import { useEffect, useLayoutEffect, useRef } from 'react';
import { contentsOfTestLink, linkOfTest, TEST_ADDRESS } from '../../../files/sharedTests.ts';
import { refreshCheck } from '../../../files/testedFiles.ts';
import { useT } from '../../shared/language/useT.ts';
import { hidesCause } from '../../../store/challenge/rules.ts';
import { openDialog, setDialogLink, useLayout } from '../../../store/layout.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { playTable } from '../../../store/test/table.ts';
import { deploymentOf, useTestState, type Test } from '../../../store/test/test.ts';
import {
  checkResilience,
  openDeployment,
  prepareTest,
  showDeployment,
} from '../../../store/test/testRun.ts';
import { Button } from '../../../ui/Button.tsx';
import { Sheet } from '../../../ui/Sheet.tsx';
import { BackButton } from '../../shared/controls/BackButton.tsx';
import { useIsPresenting } from '../../shared/runData/useIsPresenting.ts';
import { usePausedRun } from '../../shared/runData/usePausedRun.ts';
import { describeChangeAmounts } from './describeChangeVerdict.ts';
import { describeTest } from './describeTest.ts';
import { FailureTable } from './FailureTable.tsx';
import { FileFindings } from './FileFindings.tsx';
import { FurtherTests } from './FurtherTests.tsx';
import { NoEffectReason } from './NoEffectReason.tsx';
import { RunFindings } from './RunFindings.tsx';
import { costAt } from './tableRows.ts';
import styles from './Test.module.css';
import { TestBar } from './TestBar.tsx';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

const close = (): void => openDialog(null);

/** The page Test: what each common failure costs a deployment, and what is wrong with it. */
export function TestPage() {
  const isOpen = useLayout((layout) => layout.dialog === 'test');
  return isOpen && <OpenPage />;
}

function OpenPage() {
  const workspace = useWorkspace();
  const t = useT();
  const { test } = useTestState();
  const isHidden = useLesson(hidesCause);
  const isLive = useRun((run) => run.isLive);
  const shown = isHidden ? null : test;
  useLayoutEffect(() => void prepareTest(workspace), [workspace]);
  return (
    <Sheet label={t('topbar.place_test')} className="" isLarge={useIsPresenting()} onClose={close}>
      {!isLive && <PausedRun />}
      <div className={styles.bar}>
        {shown && <TestBar test={shown} />}
        <BackButton onClick={close} />
      </div>
      <div className={styles.page}>
        {isHidden && <h2 className={styles.headline}>{t('notices.challengeHidesCause')}</h2>}
        {!isHidden && test === null && (
          <h2 className={styles.headline} aria-busy>
            {t('test.reading')}
          </h2>
        )}
        {shown && <Results test={shown} />}
      </div>
    </Sheet>
  );
}

function PausedRun() {
  usePausedRun();
  return null;
}

function Results({ test }: { readonly test: Test }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const { columns, failures, source } = test;
  const { headline, basis } = describeTest(session, t, test);
  const untabled = columns.length === 0 ? deploymentOf(test) : null;
  const top = useRef<HTMLHeadingElement>(null);
  // A finding further down can fill the second column.
  useEffect(() => {
    top.current?.scrollIntoView({ block: 'nearest' });
  }, [columns]);
  useEffect(() => playTable(test), [test, columns, failures]);
  useEffect(() => checkResilience(workspace, test), [workspace, test]);
  // Opening the deployment takes a core, which the first result needs more.
  const hasResult = failures.length === 0 || costAt(test, failures[0]) !== null;
  useEffect(
    () => void (hasResult && openDeployment(workspace, test)),
    [workspace, test, hasResult],
  );
  useEffect(() => source && refreshCheck(source.files), [source, t]);
  useEffect(() => {
    const link = linkOfTest(test);
    setDialogLink('test', link ?? TEST_ADDRESS, link && contentsOfTestLink(test));
  }, [test, columns, failures]);
  const amounts = describeChangeAmounts(t, test);
  return (
    <>
      <h2 ref={top} className={styles.headline}>
        {headline}
      </h2>
      {amounts !== '' && <p data-testid="change-amounts">{amounts}</p>}
      <NoEffectReason test={test} />
      <p className={styles.basis}>{basis}</p>
      {untabled && (
        <p className={styles.openRun}>
          <Button look="strong" onClick={() => void showDeployment(workspace, test, untabled)}>
            {t('test.openRun')}
          </Button>
        </p>
      )}
      <div className={styles.both}>
        {failures.length > 0 && (
          <div>
            <FailureTable test={test} />
            <FurtherTests test={test} />
          </div>
        )}
        {source ? <FileFindings test={test} /> : <RunFindings test={test} />}
      </div>
    </>
  );
}
