import { useState, type ReactNode } from 'react';
import { formatDuration } from '../../../../../model/base/formatTime.ts';
import { isLessonOpen, useLesson } from '../../../../store/lesson/lesson.ts';
import { historyKeyOf } from '../../../../store/run.ts';
import { Button } from '../../../../ui/Button.tsx';
import { useT } from '../../../shared/language/useT.ts';
import { SEARCH_US, showNextNews } from './followMessage.ts';
import { useRun, useSession } from '../../../../store/session/context.ts';
import styles from './Panel.module.css';

/** The note that no news follows stays for this much simulated time. */
const NOTE_US = 3_000_000;

/** Whether the user may move the run's time, which a lesson's steps and a bridge's clients do themselves. */
export function useCanStep(): boolean {
  const isLive = useRun((run) => run.isLive);
  return !useLesson(isLessonOpen) && !isLive;
}

/** The button that steps to the next message which tells its receiver something new. */
export function NextNews(): ReactNode {
  const session = useSession();
  const t = useT();
  const [quietAt, setQuietAt] = useState<{ history: string; atUs: number } | null>(null);
  const isQuiet = useRun((run) => {
    const agoUs = run.transport.nowUs - (quietAt?.atUs ?? Infinity);
    return quietAt?.history === historyKeyOf(run) && agoUs >= 0 && agoUs < NOTE_US;
  });
  const step = async (): Promise<void> => {
    const run = session.state;
    const searched = { history: historyKeyOf(run), atUs: run.transport.nowUs };
    setQuietAt((await showNextNews(session)) ? null : searched);
    requestAnimationFrame(keepFocus);
  };
  if (!useCanStep()) return null;
  return (
    <>
      <Button data-next-news onClick={() => void step()}>
        {t('mesh.nextNews')}
      </Button>
      {isQuiet && (
        <output className={styles.note}>
          {t('mesh.noNews', { time: formatDuration(SEARCH_US) })}
        </output>
      )}
    </>
  );
}

/** The panel of the message has its own button, which replaces the one that was pressed. */
function keepFocus(): void {
  if (document.activeElement !== document.body) return;
  document.querySelector<HTMLElement>('[data-next-news]')?.focus({ preventScroll: true });
}
