import { ChartScatter } from 'lucide-react';
import { useT } from '../../i18n/useT.ts';
import { runCount } from '../../formats/questions/Question.ts';
import { openDialog } from '../../store/layout.ts';
import { useRun } from '../../store/run.ts';
import { useManyRuns } from '../../store/runs/manyRuns.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './Runs.module.css';

/**
 * The "Many runs" button in the top bar. It shows the progress of a background experiment while the
 * user is viewing a single run.
 */
export function RunsButton() {
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  const percent = useManyRuns(({ experiment, isPlaying }) => {
    const runs = isPlaying && experiment !== null ? runCount(experiment.many.question) : 0;
    return runs === 0 ? null : Math.floor((100 * (experiment?.many.done ?? 0)) / runs);
  });
  if (isLive) return null;
  return (
    <Button
      look="quiet"
      title={t('runs.title')}
      aria-label={t('runs.title')}
      aria-haspopup="dialog"
      onClick={() => openDialog('runs')}
    >
      <ChartScatter size={16} aria-hidden />
      <span className={styles.wide}>{t('runs.title')}</span>
      {percent !== null && <span className={styles.quiet}>{percent} %</span>}
    </Button>
  );
}
