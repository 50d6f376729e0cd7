import { useStore } from 'zustand';
import { formatClock } from '../../../model/base/formatTime.ts';
import { useT } from '../../views/shared/language/useT.ts';
import { useLayout } from '../../store/layout.ts';
import { canCancelSeek, cancelSeek } from '../../store/time/seek.ts';
import { Button } from '../../ui/Button.tsx';
import { Kbd } from '../../ui/Kbd.tsx';
import { useRun, useSession } from '../../store/session/context.ts';
import styles from './SeekProgress.module.css';

const TENTH_US = 100_000;

/** Shows the progress of a long seek, with a button that cancels it. */
export function SeekProgress() {
  const session = useSession();
  const t = useT();
  const transport = useRun((run) =>
    run.phase === 'running' && run.transport.seeking ? run.transport : null,
  );
  // While another run opens, the clock of the run on the screen stands still.
  const reachedUs = useStore(session.workspace.workersRun.store, (run) =>
    run.transport.seeking ? run.transport.nowUs : 0,
  );
  const hasDialog = useLayout((layout) => layout.dialog !== null);
  if (transport?.seek === undefined || hasDialog) return null;
  const { fromUs, toUs } = transport.seek;
  const text = t('topbar.seeking', { time: formatClock(toUs, TENTH_US) });
  return (
    <div className={styles.seek} data-testid="seek">
      <span aria-live="polite">{text}</span>
      <progress
        aria-label={text}
        {...(fromUs < toUs && { max: toUs - fromUs, value: reachedUs - fromUs })}
      />
      {canCancelSeek(session) && (
        <Button onClick={() => cancelSeek(session)}>
          {t('topbar.cancelSeek')} <Kbd keys="Esc" />
        </Button>
      )}
    </div>
  );
}
