import { formatClock } from '../../../model/base/formatTime.ts';
import { useT } from '../../views/shared/language/useT.ts';
import { repeatedFailureStore } from '../../store/failedRuns.ts';
import { Button } from '../../ui/Button.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { pushEmptyEntry } from '../navigation/historyEntry.ts';
import { useRun, useScopedStore } from '../../store/session/context.ts';
import styles from './Screens.module.css';

const CopyReport = lazyComponent(() => import('./CopyReport.tsx').then((part) => part.CopyReport));

/**
 * Shown when the engine has stopped or its worker has died. It explains what happened and offers to
 * return to the run. A new run is the way out if the failure keeps recurring.
 */
export function CrashScreen({ onRestart }: { readonly onRestart: () => void }) {
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  const crash = useRun((run) => (run.phase === 'crashed' ? run.crash : null));
  const isRepeated = useScopedStore(repeatedFailureStore);
  const canReturn = !isLive && (location.hash !== '' || history.state !== null);
  const startNewRun = (): void => {
    pushEmptyEntry();
    onRestart();
  };
  return (
    <div className={styles.screen} role="alert">
      <h2 className={styles.title}>{t(crash ? 'app.crashTitle' : 'app.lostTitle')}</h2>
      <p className={styles.text}>
        {t(crash ? 'app.crashText' : isLive ? 'live.lostText' : 'app.lostText')}
      </p>
      {crash && (
        <dl className={styles.facts}>
          <dt>{t('app.crashClaim')}</dt>
          <dd>
            <code>{crash.claim}</code>
          </dd>
          <dt>{t('app.crashTime')}</dt>
          <dd>{formatClock(crash.atUs, 1)}</dd>
          <dt>{t('app.crashSeed')}</dt>
          <dd>{crash.setup.seed}</dd>
        </dl>
      )}
      {crash && <CopyReport crash={crash} />}
      {canReturn && (
        <p className={styles.text}>{t(isRepeated ? 'app.reopensEarlier' : 'app.reopens')}</p>
      )}
      <div className={styles.actions}>
        {canReturn && <Button onClick={startNewRun}>{t('app.newRun')}</Button>}
        <Button look="strong" onClick={onRestart}>
          {t(canReturn ? 'app.reopen' : 'app.startAgain')}
        </Button>
      </div>
    </div>
  );
}
