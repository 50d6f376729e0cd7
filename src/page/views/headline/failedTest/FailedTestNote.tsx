import type { ReactNode } from 'react';
import { bidiIsolate } from '../../../../model/base/bidiIsolate.ts';
import type { TestFailure } from '../../../../model/protocol/TestFailure.ts';
import { setTestNoteOpen } from '../../../store/failedTest.ts';
import { Button } from '../../../ui/Button.tsx';
import { useT } from '../../shared/language/useT.ts';
import { useIsPresenting } from '../../shared/runData/useIsPresenting.ts';
import { useSession } from '../../../store/session/context.ts';
import styles from './FailedTestNote.module.css';

/** Quotes what a replay link says about its failed test. The link's sender can write anything. */
export function FailedTestNote({ failure }: { readonly failure: TestFailure }): ReactNode {
  const session = useSession();
  const t = useT();
  const isPresenting = useIsPresenting();
  const close = (): void => {
    setTestNoteOpen(session, false);
    document.getElementById('main')?.focus();
  };
  return (
    <section
      className={styles.note}
      aria-label={t('failedTest.label')}
      data-room={isPresenting || undefined}
    >
      <header>
        <p>
          <b>{t('failedTest.title', { fault: bidiIsolate(failure.fault) })}</b>{' '}
          <span>{t('failedTest.origin')}</span>
        </p>
        <Button onClick={close}>{t('app.dismiss')}</Button>
      </header>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll and holds no control */}
      <dl tabIndex={0}>
        {(['command', 'error', 'cause'] as const).map(
          (field) =>
            failure[field] !== '' && (
              <div key={field} data-field={field}>
                <dt>{t(`failedTest.${field}`)}</dt>
                <dd lang="en">{bidiIsolate(failure[field].trim())}</dd>
              </div>
            ),
        )}
      </dl>
    </section>
  );
}
