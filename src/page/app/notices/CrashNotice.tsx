import { useState } from 'react';
import { useT } from '../../views/shared/language/useT.ts';
import type { ProcessCrashInput } from '../../../model/protocol/WorldInput.ts';
import { latestCrash } from '../../store/crashes.ts';
import { openDialog } from '../../store/layout.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { Button } from '../../ui/Button.tsx';
import { crashWords } from '../../views/shared/labels/crashWords.ts';
import { useRun } from '../../store/session/context.ts';
import styles from '../../ui/NoticeBar.module.css';

/**
 * A notice that a simulator bug crashed one process. It explains what happened, that the run
 * continues, and how to reproduce the crash.
 */
export function CrashNotice() {
  const t = useT();
  const crash = useRun(latestCrash);
  const isLive = useRun((run) => run.isLive);
  const name = useNameOf()(crash?.process ?? -1);
  const visitId = useRun((run) => run.visitId);
  const [read, setRead] = useState('');
  if (crash === null || read === keyOf(crash, visitId)) return null;
  return (
    <div className={styles.notice} role="alert">
      <span>
        {crashWords(crash, name, t)}.{' '}
        <span className={styles.detail}>{t(isLive ? 'app.othersGoOnLive' : 'app.othersGoOn')}</span>
      </span>
      <span className={styles.buttons}>
        {!isLive && <Button onClick={() => openDialog('share')}>{t('topbar.share')}</Button>}
        <Button onClick={() => setRead(keyOf(crash, visitId))}>{t('app.dismiss')}</Button>
      </span>
    </div>
  );
}

/** Returns a key that identifies a crash. The same crash in another run has another key. */
function keyOf({ process, events }: ProcessCrashInput, visitId: string): string {
  return `${visitId} ${process} ${events}`;
}
