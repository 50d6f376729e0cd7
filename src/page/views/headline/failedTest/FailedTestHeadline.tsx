import type { ReactNode } from 'react';
import { togglePlaying } from '../../../store/actions.ts';
import { EMBEDDING } from '../../../store/embedding.ts';
import { goToFault, isAtFault, setTestNoteOpen } from '../../../store/failedTest.ts';
import { Action } from '../Action.ts';
import { HeadlineRow } from '../HeadlineRow.tsx';
import { useT } from '../../shared/language/useT.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** The headline of a failed test's replay at the strike, and whenever the servers have nothing to report. */
export function FailedTestHeadline(): ReactNode {
  const session = useSession();
  const t = useT();
  const isWaiting = useRun(isAtFault);
  return (
    <HeadlineRow
      lead={t('failedTest.lead')}
      text={t(isWaiting ? 'failedTest.atStrike' : 'failedTest.elsewhere')}
    >
      {/* An embedded run has its own button to start it. */}
      {isWaiting && EMBEDDING === null && (
        <Action
          rank="main"
          look="strong"
          label={t('failedTest.play')}
          onSelect={() => togglePlaying(session)}
        />
      )}
      <FailedTestActions />
    </HeadlineRow>
  );
}

/** Follows a headline about the servers, whose recovery does not mean that the test passed. */
export function FailedTestReminder(): ReactNode {
  const t = useT();
  return <span>{t('failedTest.reminder')}</span>;
}

export function FailedTestActions(): ReactNode {
  const session = useSession();
  const t = useT();
  const isWaiting = useRun(isAtFault);
  const isNoteOpen = useRun((run) => run.isTestNoteOpen);
  return (
    <>
      {!isWaiting && (
        <Action
          rank="extra"
          label={t('failedTest.goToFault')}
          onSelect={() => goToFault(session)}
        />
      )}
      {!isNoteOpen && (
        <Action
          rank="extra"
          label={t('failedTest.showNote')}
          onSelect={() => setTestNoteOpen(session, true)}
        />
      )}
    </>
  );
}
