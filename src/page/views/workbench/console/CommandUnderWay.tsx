import { useT } from '../../shared/language/useT.ts';
import { togglePlaying } from '../../../store/actions.ts';
import { useConsole } from '../../../store/console/consoleLog.ts';
import { interruptConsole } from '../../../store/console/interruptConsole.ts';
import { Button } from '../../../ui/Button.tsx';
import { Kbd } from '../../../ui/Kbd.tsx';
import { useLasts } from '../../../ui/useLasts.ts';
import styles from './CommandUnderWay.module.css';
import { isPast } from '../../../store/time/toNow.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** Delay before showing the waiting notice, because most replies arrive before it could be read. */
const NOTICE_DELAY_MS = 1_000;

const WORDS = {
  answer: 'console.unanswered',
  messages: 'console.listening',
  program: 'console.working',
} as const;

/**
 * Explains why a command has no reply yet and what to do. For example, a paused run sends no
 * replies, and BLPOP may block forever.
 */
export function CommandUnderWay() {
  const session = useSession();
  const t = useT();
  const underWay = useConsole((log) => log.underWay);
  const isPlaying = useRun((run) => run.transport.playing);
  const isLate = useLasts(underWay === 'answer', NOTICE_DELAY_MS);
  if (useRun(isPast) || underWay === 'nothing') return null;
  if (!isPlaying)
    return (
      <output className={styles.note}>
        {t(underWay === 'program' ? 'console.stillWorking' : 'console.still')}
        <Button onClick={() => togglePlaying(session)}>{t('topbar.play')}</Button>
      </output>
    );
  if (underWay === 'answer' && !isLate) return null;
  return (
    <output className={styles.note}>
      {t(WORDS[underWay])}
      <Button onClick={() => interruptConsole(session)}>
        {t('console.interrupt')}
        <Kbd keys="Ctrl C" />
      </Button>
    </output>
  );
}
