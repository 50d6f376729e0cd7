import { formatClock } from '../../../model/base/formatTime.ts';
import { useT } from '../shared/language/useT.ts';
import { FrameHeader } from '../../../model/protocol/Frame.ts';
import { isSlowerThanRealTime } from '../../store/time/isSlowerThanRealTime.ts';
import { isPast } from '../../store/time/toNow.ts';
import { LiveText } from '../shared/live/LiveText.tsx';
import styles from './Player.module.css';
import { useIsStepping } from '../../store/time/step.ts';
import { useRun, useSession } from '../../store/session/context.ts';

/**
 * The clock that shows simulated time. It normally shows tenths of a second. It shows milliseconds
 * when playback is slow enough to read them, and microseconds while the user steps through the run.
 */
export function Clock() {
  const session = useSession();
  const t = useT();
  const isBack = useRun(isPast);
  const isSlow = useRun(isSlowerThanRealTime);
  const isFine = useRun(
    ({ transport }) => !transport.playing || (transport.speed > 0 && transport.speed < 0.1),
  );
  const stepUs = useIsStepping() ? 1 : isFine ? 1_000 : 100_000;
  return (
    <span
      className={styles.clock}
      role="timer"
      aria-label={t('topbar.clock')}
      data-testid="clock"
      data-microseconds={stepUs === 1 || undefined}
    >
      <LiveText
        className={styles.time}
        everyMs={50}
        read={() => formatClock(session.frames.latest?.header[FrameHeader.nowUs] ?? 0, stepUs)}
      />
      {isBack && <span className={styles.caption}>{t('topbar.lookingBack')}</span>}
      {isSlow && !isBack && <span className={styles.caption}>{t('topbar.slow')}</span>}
    </span>
  );
}
