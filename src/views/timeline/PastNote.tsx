import { GitBranch } from 'lucide-react';
import { formatDuration } from '../../charts/time/formatTime.ts';
import { useT } from '../../i18n/useT.ts';
import { useRun } from '../../store/run.ts';
import { isPast } from '../../store/time/toNow.ts';
import styles from './PastNote.module.css';

/**
 * After a rewind, shows a note that explains what will happen if the user injects a fault or sends
 * a command in the past.
 */
export function PastNote() {
  const t = useT();
  const behindUs = useRun(({ transport }) => transport.headUs - transport.nowUs);
  const isLive = useRun((run) => run.isLive);
  if (!useRun(isPast)) return null;
  const ago = formatDuration(behindUs);
  return (
    <output className={styles.note}>
      <GitBranch size={14} aria-hidden />
      <span>{isLive ? t('live.past', { ago }) : t('timeline.past', { ago })}</span>
    </output>
  );
}
