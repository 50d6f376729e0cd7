import { formatClock } from '../../../model/base/formatTime.ts';
import { useT } from '../../views/shared/language/useT.ts';
import { useRun } from '../../store/session/context.ts';
import styles from './Screens.module.css';

export function LoadingScreen() {
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  return (
    <output className={styles.screen}>
      <div className={styles.ring} aria-hidden />
      <p>{t('app.loading')}</p>
      <p className={styles.quiet}>{t(isLive ? 'live.loadingNote' : 'app.loadingNote')}</p>
      <Progress />
    </output>
  );
}

/** Shows progress when a run that opens at a later time takes a while to compute. */
function Progress() {
  const t = useT();
  const { seek, nowUs } = useRun((run) => run.transport);
  return (
    <p className={styles.progress} aria-hidden>
      {seek &&
        t('app.loadingAt', {
          time: formatClock(nowUs, TENTH_US),
          end: formatClock(seek.toUs, TENTH_US),
        })}
    </p>
  );
}

const TENTH_US = 100_000;
